package io.kittenfs.model;

import com.google.common.base.Strings;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The key of a part of an upload: {@code .s3/ID/00001-N} for the first one. N is chosen so that the
 * key falls into the slot of the upload's target.
 *
 * @param upload the prefix of all its parts, {@code .s3/ID/}
 * @param number from 1
 */
public record PartKey(String upload, int number) {
  /** The prefix of all keys of uploads. */
  public static final String PREFIX = ".s3/";

  private static final String QUOTA_CREDIT_PREFIX = "replaces=";
  private static final String CONTENT_TYPE_PREFIX = "application/octet-stream; bucket=";

  private static final Pattern KEY_PATTERN =
      Pattern.compile("(\\.s3/[0-9a-f]{32}/)([0-9]{5})(-[0-9]+)?");

  /** Parses the key of a part; empty for any other key. The numeric suffix is optional. */
  public static Optional<PartKey> of(Key key) {
    Matcher form = KEY_PATTERN.matcher(key.text());
    return form.matches()
        ? Optional.of(new PartKey(form.group(1), Integer.parseInt(form.group(2))))
        : Optional.empty();
  }

  /**
   * The content type of a part. It names the bucket that the part counts towards, because the key
   * does not.
   */
  public static String contentTypeFor(String bucket) {
    return CONTENT_TYPE_PREFIX + bucket;
  }

  /** The bucket in a content type from {@link #contentTypeFor}. Empty if it names none. */
  public static Optional<String> bucketIn(String contentType) {
    return contentType.startsWith(CONTENT_TYPE_PREFIX)
        ? Optional.of(contentType.substring(CONTENT_TYPE_PREFIX.length()))
            .filter(BucketName::isValid)
        : Optional.empty();
  }

  /**
   * Adds a quota credit to the fields of a part: the size of the object that the upload will
   * replace. The bucket may exceed its quota by that much until the upload completes.
   */
  public static RepresentationFields withQuotaCredit(RepresentationFields fields, long bytes) {
    return bytes == 0
        ? fields
        : fields.with(RepresentationFields.METADATA, QUOTA_CREDIT_PREFIX + bytes);
  }

  /**
   * The quota credit in bytes that {@link #withQuotaCredit} has stored with a part; 0 for any value
   * that is not a part.
   */
  public static long quotaCreditOf(Key key, RepresentationFields fields) {
    String note =
        key.text().startsWith(PREFIX) && of(key).isPresent()
            ? fields.values().get(RepresentationFields.METADATA)
            : null;
    return note != null && note.matches(QUOTA_CREDIT_PREFIX + "[0-9]{1,18}")
        ? Long.parseLong(note.substring(QUOTA_CREDIT_PREFIX.length()))
        : 0;
  }

  /** The key of this part without the numeric suffix that selects its slot. */
  public String prefix() {
    return upload + Strings.padStart(Integer.toString(number), 5, '0') + "-";
  }

  /** The place in a list between the keys of this part and those of the next. */
  public Key keyAfterPart() {
    return Key.of(prefix() + "~");
  }

  /**
   * The key of this part with the first numeric suffix that makes it hash to the given slot. The
   * search takes about a thousand attempts, or a millisecond.
   */
  public Key keyInSlot(int slot) {
    String prefix = prefix();
    return IntStream.iterate(0, i -> i + 1)
        .mapToObj(i -> Key.of(prefix + i))
        .filter(key -> key.slot() == slot)
        .findFirst()
        .orElseThrow();
  }
}
