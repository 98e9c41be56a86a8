package io.kittenfs.s3.operations;

import io.kittenfs.keys.CopiedValues;
import io.kittenfs.keys.CopySteps;
import io.kittenfs.keys.KeyOperations;
import io.kittenfs.keys.ValueInfo;
import io.kittenfs.model.VersionId;
import io.kittenfs.model.VersionTag;
import io.kittenfs.s3.protocol.S3Request;
import io.kittenfs.s3.protocol.Target;
import java.util.Optional;

/**
 * The object that a request copies.
 *
 * @param version the version to copy; empty for the present value
 */
public record CopySource(Target object, Optional<VersionId> version) {
  /**
   * Describes the source if it meets the conditions of the request, and names its version in the
   * response.
   */
  public ValueInfo describe(S3Request request, KeyOperations keys) {
    ValueInfo value =
        CopySteps.source(
            keys,
            object.key(),
            ObjectFields.conditionsOnSource(request).withSource(Versions.source(version)));
    value
        .version()
        .map(VersionTag::id)
        .or(() -> version)
        .ifPresent(id -> request.header("x-amz-copy-source-version-id", id.text()));
    return value;
  }

  /** An empty body for the copy, to which the caller adds the whole source or a part. */
  public CopiedValues body(KeyOperations keys) {
    return new CopiedValues(keys).readingFrom(Versions.source(version));
  }

  /** The text that identifies the source in the fingerprint of a request. */
  String text() {
    return object.text() + version.filter(id -> !id.isNull()).map(id -> "?" + id).orElse("");
  }
}
