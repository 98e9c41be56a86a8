/**
 * The key-value store as others see it: reads, writes and lists. Knows no HTTP, and not which log
 * feeds it.
 */
package io.kittenfs.store;
