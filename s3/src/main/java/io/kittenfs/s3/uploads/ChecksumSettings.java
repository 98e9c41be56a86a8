package io.kittenfs.s3.uploads;

import com.google.common.base.Ascii;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.s3.operations.StoredChecksum;
import io.kittenfs.s3.protocol.S3Error;
import io.kittenfs.s3.protocol.S3Request;
import io.kittenfs.s3.protocol.Xml;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The checksum that a client asks for when it begins an upload in parts. Immutable.
 *
 * @param algorithm in lower case; empty if the client names none
 * @param type {@code FULL_OBJECT} or {@code COMPOSITE}; empty text if the client names none
 */
record ChecksumSettings(Optional<String> algorithm, String type) {
  private static final String TYPE_HEADER = "x-amz-checksum-type";

  /**
   * The settings lie in the field for the checksum. Readers of checksums ignore this text there,
   * since it is neither a checksum nor the name of an algorithm.
   */
  private static final Pattern STORED = Pattern.compile("upload=([a-z0-9]*);(\\w*)");

  /** The settings in a request that begins an upload. */
  static ChecksumSettings of(S3Request request) {
    return new ChecksumSettings(StoredChecksum.requestedAlgorithm(request), typeIn(request));
  }

  /** The settings in the description of an upload. */
  static ChecksumSettings of(RepresentationFields upload) {
    Matcher stored =
        STORED.matcher(upload.values().getOrDefault(RepresentationFields.S3_CHECKSUM, ""));
    return stored.matches()
        ? new ChecksumSettings(
            Optional.of(stored.group(1)).filter(name -> !name.isEmpty()), stored.group(2))
        : new ChecksumSettings(Optional.empty(), "");
  }

  private static String typeIn(S3Request request) {
    String type = Ascii.toUpperCase(request.fields().nonEmpty(TYPE_HEADER).orElse("").strip());
    if (!type.matches("|FULL_OBJECT|COMPOSITE")) {
      throw new S3Error(
          400, "InvalidRequest", "The " + TYPE_HEADER + " must be FULL_OBJECT or COMPOSITE.");
    }
    return type;
  }

  /** Adds these settings to the description of an upload. */
  RepresentationFields addTo(RepresentationFields upload) {
    return algorithm.isEmpty() && type.isEmpty()
        ? upload
        : StoredChecksum.addIfItFits(upload, "upload=" + algorithm.orElse("") + ";" + type);
  }

  /** Adds these settings to a list of parts. */
  void addTo(Xml answer) {
    algorithm.ifPresent(name -> answer.add("ChecksumAlgorithm", Ascii.toUpperCase(name)));
    if (!type.isEmpty()) {
      answer.add("ChecksumType", type);
    }
  }

  /** The type of the object's checksum. The request that completes an upload may repeat it. */
  String typeAtCompletion(S3Request request) {
    String repeated = typeIn(request);
    if (!type.isEmpty() && !repeated.isEmpty() && !type.equals(repeated)) {
      throw new S3Error(
          400,
          "BadDigest",
          "This upload began with the checksum type "
              + type
              + ". Nothing was stored; send that type, or none.");
    }
    return type.isEmpty() ? repeated : type;
  }
}
