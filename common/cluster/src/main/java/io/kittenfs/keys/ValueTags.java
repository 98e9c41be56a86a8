package io.kittenfs.keys;

import io.kittenfs.model.VersionTag;
import java.util.Optional;

/**
 * What identifies a stored value.
 *
 * @param etag with its quotes
 * @param md5 the MD5 of the value or of its parts, if known; see {@link
 *     io.kittenfs.model.RepresentationFields#md5OfValueOrParts}
 * @param version empty unless its bucket keeps versions
 */
public record ValueTags(String etag, Optional<String> md5, Optional<VersionTag> version) {}
