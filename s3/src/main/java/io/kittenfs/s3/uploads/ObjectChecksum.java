package io.kittenfs.s3.uploads;

import com.google.common.io.BaseEncoding;
import io.kittenfs.api.ListingEntry;
import io.kittenfs.http.Exchange;
import io.kittenfs.s3.body.Checks;
import io.kittenfs.s3.body.Checksum;
import io.kittenfs.s3.body.Crc;
import io.kittenfs.s3.protocol.S3Error;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The checksum with which a client completes an upload. It covers either all bytes, or the
 * checksums of the parts (composite); then it may end in a hyphen and their number. Immutable.
 *
 * @param type {@code FULL_OBJECT}, {@code COMPOSITE}, or empty if the request does not say
 */
record ObjectChecksum(String algorithm, String expected, String type) {
  /** Those of a request. */
  static List<ObjectChecksum> of(Exchange exchange) {
    String type = exchange.header("x-amz-checksum-type").orElse("");
    return exchange.headerNames().stream()
        .flatMap(
            name ->
                Checks.algorithm(name).stream()
                    .map(
                        algorithm ->
                            new ObjectChecksum(
                                algorithm, exchange.header(name).orElseThrow().strip(), type)))
        .toList();
  }

  /**
   * Compares it with that of these parts.
   *
   * @throws S3Error when they have another checksum
   */
  void verify(List<ListingEntry> parts, PartChecksums checksums) throws IOException {
    Checksum composite = Checksum.of(algorithm);
    Optional<Crc> crc = Crc.of(algorithm);
    Optional<byte[]> whole = crc.map(Crc::empty);
    for (ListingEntry part : parts) {
      byte[] sum = checksums.of(part, algorithm);
      composite.sink().update(sum, 0, sum.length);
      whole = whole.map(before -> crc.orElseThrow().concat(before, sum, part.size()));
    }
    String ofParts = base64(composite.result().get());
    if (!type.equals("FULL_OBJECT")
        && (expected.equals(ofParts) || expected.equals(ofParts + "-" + parts.size()))) {
      return;
    }
    if (type.equals("COMPOSITE")
        || !expected.equals(
            base64(whole.isPresent() ? whole.get() : checksums.read(parts, algorithm)))) {
      throw new S3Error(
          400, "BadDigest", "The parts do not match their " + algorithm + ". Nothing was stored.");
    }
  }

  private static String base64(byte[] sum) {
    return BaseEncoding.base64().encode(sum);
  }
}
