package io.kittenfs.model;

import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The id of a request, by which it is found in the logs of all nodes that handled it. The id that a
 * client gives appears in logs, so it is accepted only when it cannot be mistaken for anything
 * else.
 */
public final class RequestId {
  /** Header field of requests and of their answers. */
  public static final String HEADER = "X-Request-Id";

  private static final int MAX_LENGTH = 64;

  /**
   * The smallest number with ten digits in base 36. Generated ids start here, so that they all have
   * the same length, and the length of an error response does not vary with its id.
   */
  private static final long MIN_GENERATED_ID = Long.parseLong("1000000000", 36);

  private RequestId() {}

  /**
   * The id that a client gave.
   *
   * @return empty unless it consists of 1 to 64 visible ASCII characters
   */
  public static Optional<String> fromClient(String id) {
    boolean isUsable =
        !id.isEmpty()
            && id.length() <= MAX_LENGTH
            && id.chars().allMatch(character -> character > ' ' && character <= '~');
    return isUsable ? Optional.of(id) : Optional.empty();
  }

  /** A new id. Only logs depend on it, so no source of randomness is passed in. */
  public static String generate() {
    return Long.toString(
        ThreadLocalRandom.current().nextLong(MIN_GENERATED_ID, 36 * MIN_GENERATED_ID), 36);
  }
}
