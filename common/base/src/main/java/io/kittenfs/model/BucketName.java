package io.kittenfs.model;

import com.google.common.base.CharMatcher;
import io.kittenfs.error.KittenException;
import java.util.Optional;
import java.util.regex.Pattern;

/** The names that the buckets of S3 can have. */
public final class BucketName {
  /** The rule, for messages. */
  public static final String NAMING_RULE_MESSAGE =
      "A bucket has 3 to 63 lower-case letters, digits, dots and hyphens";

  private static final int MIN_LENGTH = 3;
  private static final int MAX_LENGTH = 63;
  private static final CharMatcher EDGE_CHARACTERS =
      CharMatcher.inRange('a', 'z').or(CharMatcher.inRange('0', '9')).precomputed();
  private static final CharMatcher INNER_CHARACTERS =
      EDGE_CHARACTERS.or(CharMatcher.anyOf(".-")).precomputed();

  /**
   * Names that a new bucket cannot have: two dots in a row, a dot beside a hyphen, or an IP
   * address.
   */
  private static final Pattern FORBIDDEN_FOR_NEW_BUCKETS =
      Pattern.compile(".*(\\.[.-]|-\\.).*|\\d+(\\.\\d+){3}");

  private BucketName() {}

  /** Whether a bucket can have this name. */
  public static boolean isValid(String name) {
    return name.length() >= MIN_LENGTH
        && name.length() <= MAX_LENGTH
        && INNER_CHARACTERS.matchesAllOf(name)
        && EDGE_CHARACTERS.matches(name.charAt(0))
        && EDGE_CHARACTERS.matches(name.charAt(name.length() - 1));
  }

  /**
   * Whether a bucket with this name can be created, by the stricter rules of other S3 servers.
   * Objects can be stored under any valid name.
   */
  public static boolean canBeCreated(String name) {
    return isValid(name) && !FORBIDDEN_FOR_NEW_BUCKETS.matcher(name).matches();
  }

  /** Returns a valid name, and refuses any other with INVALID_REQUEST. */
  public static String require(String name) {
    if (!isValid(name)) {
      throw KittenException.invalid(NAMING_RULE_MESSAGE + ". Nothing was changed.");
    }
    return name;
  }

  /** The bucket of a key: its first segment, if a bucket can have that name. */
  public static Optional<String> of(Key key) {
    int slash = key.text().indexOf('/');
    return slash < 0
        ? Optional.empty()
        : Optional.of(key.text().substring(0, slash)).filter(BucketName::isValid);
  }
}
