package io.kittenfs.model;

import com.google.common.base.CharMatcher;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The name of an unfinished upload in the index by target: the target, a mark, and the id. Names
 * are keys, so lists of them merge like any other.
 *
 * <p>The target is the key that the upload will write. It is truncated if it is too long for a key,
 * or at a character that sorts like the mark between target and id. Uploads whose targets are
 * truncated to the same text are adjacent and at the right place in the index, but are ordered by
 * their ids.
 *
 * @param head the target, or its start
 */
public record UploadName(String head, boolean isCut, String id) {

  private static final char WHOLE_TARGET_MARK = 0;
  private static final char TRUNCATED_TARGET_MARK = 1;

  /**
   * A target is truncated after the character that reaches this many bytes, which leaves room in
   * the key for the separator and the id.
   */
  private static final int TRUNCATE_TARGET_AT_BYTES = 1_000;

  private static final Pattern DESCRIPTION_KEY_PATTERN =
      Pattern.compile(Pattern.quote(PartKey.PREFIX) + "[0-9a-f]{32}");

  /**
   * The name of an upload. With an id that no upload has, the name is a position between two names.
   */
  public static UploadName of(String targetKey, String uploadId) {
    int end = 0;
    int bytes = 0;
    while (end < targetKey.length()
        && bytes < TRUNCATE_TARGET_AT_BYTES
        && targetKey.charAt(end) > TRUNCATED_TARGET_MARK) {
      int next = targetKey.offsetByCodePoints(end, 1);
      bytes += targetKey.substring(end, next).getBytes(StandardCharsets.UTF_8).length;
      end = next;
    }
    return new UploadName(targetKey.substring(0, end), end < targetKey.length(), uploadId);
  }

  /** The inverse of {@link #key}. */
  public static UploadName parse(Key name) {
    String text = name.text();
    int mark = endOfTargetKey(text);
    return new UploadName(
        text.substring(0, mark),
        text.charAt(mark) == TRUNCATED_TARGET_MARK,
        text.substring(mark + 1));
  }

  /**
   * The length of the (possibly truncated) target at the start of a name: the position of the
   * separator, or the whole length if there is none.
   */
  static int endOfTargetKey(String name) {
    int mark = CharMatcher.inRange(WHOLE_TARGET_MARK, TRUNCATED_TARGET_MARK).indexIn(name);
    return mark < 0 ? name.length() : mark;
  }

  /**
   * The id of the upload that a key describes, if it does. The value of such a key is the upload's
   * target.
   */
  public static Optional<String> uploadIdIn(Key key) {
    return InternalKeys.isInReservedFolder(key.text())
            && DESCRIPTION_KEY_PATTERN.matcher(key.text()).matches()
        ? Optional.of(key.text().substring(PartKey.PREFIX.length()))
        : Optional.empty();
  }

  /** This name encoded as a key, the form in which listings sort and return it. */
  public Key key() {
    return Key.of(head + (isCut ? TRUNCATED_TARGET_MARK : WHOLE_TARGET_MARK) + id);
  }

  /** The key that describes the upload. */
  public Key descriptionKey() {
    return Key.of(PartKey.PREFIX + id);
  }
}
