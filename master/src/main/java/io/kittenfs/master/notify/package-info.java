/**
 * Sends the events of buckets to webhooks.
 *
 * <p><b>The stores are the queue.</b> Each has the filters of all rules, and writes an event in the
 * same command as its change ({@code EventRecorder}). An event is a record in the slot of its
 * object, so it is copied, moved and recovered with that. It has no end date, and needs neither its
 * rule nor its bucket any more. The feed could not do this job, because it merges the changes of a
 * key, and does not know of copies or old versions.
 *
 * <p><b>The acting master sends.</b> {@link io.kittenfs.master.notify.Notifier} finds the queues,
 * and each webhook has an {@code EventSender}. An event is removed only after its receiver has
 * taken it, so a failure can repeat it, but not lose it. The events of one key are sent in order.
 *
 * <p><b>The backlog is limited</b>, since no quota counts it. {@code Backlog} drops the oldest
 * events of a store that has too many, after it has stored a notice of that loss.
 */
package io.kittenfs.master.notify;
