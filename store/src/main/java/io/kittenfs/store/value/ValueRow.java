package io.kittenfs.store.value;

/**
 * A small value that has a row of its own in the database. Exactly one record names the row, and
 * its bytes never change.
 *
 * @param number identifies the row in its store, and is never used again
 * @param digest the SHA-256 of the bytes: 32 bytes, shared
 */
public record ValueRow(long number, long size, byte[] digest) implements StoredValue {}
