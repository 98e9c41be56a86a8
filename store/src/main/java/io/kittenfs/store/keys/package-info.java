/**
 * A store as {@link io.kittenfs.keys.KeyOperations}: reads the value in a body, checks it and
 * stores it.
 */
package io.kittenfs.store.keys;
