/**
 * Requests that wait for changes: {@code ?wait=} and {@code /kv:changes}; see the package
 * io.kittenfs.store.feed.
 */
package io.kittenfs.kv.watch;
