package io.kittenfs.keys;

import java.util.Optional;

/**
 * What identifies a stored value.
 *
 * @param etag with its quotes
 * @param md5 in hex, if it is stored with the value
 */
public record ValueTags(String etag, Optional<String> md5) {}
