package io.kittenfs.model;

import java.util.regex.Pattern;

/** The names that the buckets of S3 can have. */
public final class BucketName {
  /** The rule, for messages. */
  public static final String RULE =
      "A bucket has 3 to 63 lower-case letters, digits, dots and hyphens";

  private static final Pattern VALID = Pattern.compile("[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]");

  private BucketName() {}

  /** Whether a bucket can have this name. */
  public static boolean isValid(String name) {
    return VALID.matcher(name).matches();
  }
}
