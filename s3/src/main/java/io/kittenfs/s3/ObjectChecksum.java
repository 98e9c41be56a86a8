package io.kittenfs.s3;

import com.google.common.io.BaseEncoding;
import io.kittenfs.http.Exchange;
import io.kittenfs.keys.ReplayableBody;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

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
   * Reads the parts, because their checksums are not stored.
   *
   * @throws S3Error when they have another checksum
   */
  void verify(List<? extends ReplayableBody> parts) throws IOException {
    Checksum whole = Checksum.of(algorithm);
    Checksum composite = Checksum.of(algorithm);
    for (ReplayableBody part : parts) {
      Checksum one = Checksum.of(algorithm);
      part.writeTo(into(List.of(whole, one)));
      byte[] sum = one.result().get();
      composite.sink().update(sum, 0, sum.length);
    }
    String ofParts = base64(composite);
    boolean isWhole = !type.equals("COMPOSITE") && expected.equals(base64(whole));
    boolean isComposite =
        !type.equals("FULL_OBJECT")
            && (expected.equals(ofParts) || expected.equals(ofParts + "-" + parts.size()));
    if (!isWhole && !isComposite) {
      throw new S3Error(
          400, "BadDigest", "The parts do not match their " + algorithm + ". Nothing was stored.");
    }
  }

  private static String base64(Checksum sum) {
    return BaseEncoding.base64().encode(sum.result().get());
  }

  private static OutputStream into(List<Checksum> sums) {
    return new OutputStream() {
      @Override
      public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
      }

      @Override
      public void write(byte[] bytes, int offset, int length) {
        sums.forEach(sum -> sum.sink().update(bytes, offset, length));
      }
    };
  }
}
