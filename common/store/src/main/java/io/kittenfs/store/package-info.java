/**
 * The key-value store as others see it, and what it does by itself: reads, moves, snapshots, and
 * the jobs that remove expired keys ({@code Janitor}), remove and fetch files ({@code BlobReaper},
 * {@code BlobKeeper}) and verify the disk. Uses its subpackages, {@code log} (its interfaces only),
 * {@code leveldb}, {@code files}, {@code model}, {@code tasks} and {@code error}; knows no HTTP and
 * not which log feeds it.
 */
package io.kittenfs.store;
