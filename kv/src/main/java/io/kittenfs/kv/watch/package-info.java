/**
 * Requests that wait for changes: {@code ?wait=} and {@code /kv:changes}; see
 * docs/design/changes.md.
 */
package io.kittenfs.kv.watch;
