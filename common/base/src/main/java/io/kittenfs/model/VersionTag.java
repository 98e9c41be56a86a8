package io.kittenfs.model;

/**
 * The version that a request has read, stored or removed. Immutable.
 *
 * @param isMarker whether it is a delete marker
 */
public record VersionTag(VersionId id, boolean isMarker) {}
