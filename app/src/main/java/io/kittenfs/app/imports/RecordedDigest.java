package io.kittenfs.app.imports;

import com.google.common.hash.HashCode;
import com.google.common.io.BaseEncoding;
import io.kittenfs.model.Checksum;
import java.io.OutputStream;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An ETag or a checksum that S3 defines for the whole of an object.
 *
 * @param algorithm the name of the algorithm, such as {@code md5} or {@code crc32}; see {@link
 *     Checksum#of}
 * @param parts 0 for a digest of the bytes; otherwise the number of parts, over whose digests it
 *     was computed
 */
public record RecordedDigest(String algorithm, HashCode value, int parts) {
  private static final Pattern ETAG = Pattern.compile("([0-9a-f]{32})(?:-([1-9][0-9]{0,4}))?");
  private static final Pattern CHECKSUM =
      Pattern.compile(
          "(crc32c?|crc64nvme|sha1|sha256)=((?:[\\w+/]{4})*[\\w+/]{2}[\\w+/=]{2})(?:-([1-9][0-9]{0,4}))?");

  /** Empty for an ETag that does not look like an MD5. */
  public static Optional<RecordedDigest> ofEtag(String etag) {
    return Optional.of(ETAG.matcher(etag))
        .filter(Matcher::matches)
        .map(it ->
            new RecordedDigest(
                "md5", HashCode.fromString(it.group(1)), parsePartCount(it.group(2))));
  }

  /** Reads text such as {@code crc32=NhCmhg==-3}. Empty for any other. */
  public static Optional<RecordedDigest> ofChecksum(String text) {
    return Optional.of(CHECKSUM.matcher(text))
        .filter(it -> it.matches() && BaseEncoding.base64().canDecode(it.group(2)))
        .map(it ->
            new RecordedDigest(
                it.group(1),
                HashCode.fromBytes(BaseEncoding.base64().decode(it.group(2))),
                parsePartCount(it.group(3))));
  }

  private static int parsePartCount(String digits) {
    return digits == null ? 0 : Integer.parseInt(digits);
  }

  /** Starts to compare this digest with the bytes of an object whose parts have these sizes. */
  public Comparison compare(Collection<Long> partSizes) {
    return new Comparison(this, partSizes.iterator());
  }

  /** Returns a stream that passes all bytes written to it to each of these comparisons. */
  public static OutputStream streamInto(List<Comparison> comparisons) {
    OutputStream all = OutputStream.nullOutputStream();
    for (Comparison comparison : comparisons) {
      all = comparison.watching(all);
    }
    return all;
  }

  /** Receives all bytes of one object. Not thread-safe. */
  public static final class Comparison implements Checksum.Sink {
    private final RecordedDigest expected;
    private final Iterator<Long> partSizes;
    private final Checksum wholeChecksum;
    private Optional<Checksum> partChecksum = Optional.empty();
    private long bytesLeftInPart;

    private Comparison(RecordedDigest expected, Iterator<Long> partSizes) {
      this.expected = expected;
      this.partSizes = partSizes;
      this.wholeChecksum = Checksum.of(expected.algorithm);
      if (expected.parts > 0) {
        endFullParts();
      }
    }

    @Override
    public void update(byte[] bytes, int offset, int length) {
      if (expected.parts == 0) {
        wholeChecksum.sink().update(bytes, offset, length);
        return;
      }
      for (int done = 0; done < length; ) {
        int count = (int) Math.min(bytesLeftInPart, length - done);
        partChecksum.orElseThrow().sink().update(bytes, offset + done, count);
        done += count;
        bytesLeftInPart -= count;
        endFullParts();
      }
    }

    /**
     * Adds the digest of a finished part, and begins the next part. Loops because a part may be
     * empty.
     */
    private void endFullParts() {
      while (bytesLeftInPart == 0) {
        partChecksum
            .map(sum -> sum.result().get())
            .ifPresent(digest -> wholeChecksum.sink().update(digest, 0, digest.length));
        if (!partSizes.hasNext()) {
          partChecksum = Optional.empty();
          return;
        }
        partChecksum = Optional.of(Checksum.of(expected.algorithm));
        bytesLeftInPart = partSizes.next();
      }
    }

    /** Whether the bytes have the expected digest. Call it once, after the last bytes. */
    public boolean matches() {
      return HashCode.fromBytes(wholeChecksum.result().get()).equals(expected.value);
    }
  }
}
