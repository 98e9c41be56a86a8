package io.kittenfs.keys;

import java.util.Optional;

/**
 * What identifies a stored value.
 *
 * @param etag with its quotes
 * @param md5 as {@link io.kittenfs.model.RepresentationFields#anyMd5}
 */
public record ValueTags(String etag, Optional<String> md5) {}
