/**
 * The commands that change a store, with their encoding.
 *
 * <h2>Buckets</h2>
 *
 * <p>The master keeps one {@code BucketSettings} for each bucket, and every node gets them with its
 * view. A view may be late, so what a write must obey ({@code WriteRules}: quotas, versions and
 * locks) is also state of each store. A leader puts them into its log, a slot takes them along
 * before it is owned elsewhere, and the master confirms a change only when the owners of all slots
 * have it. {@code UsageChanges} counts, and {@code QuotaGuard} asks the other groups. {@code
 * History} keeps versions, and {@code LockGuard} refuses any command that breaks a lock. {@code
 * GapRecorder} notes where a command removes a part of a history; a slot takes these gaps along,
 * too.
 */
package io.kittenfs.store.command;
