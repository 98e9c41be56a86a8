package io.kittenfs.transport;

import java.time.Duration;

/**
 * The time limits of one request, set by its sender, besides that for connecting.
 *
 * @param silence the longest time without a byte in either direction; zero for no limit
 * @param deadline from connecting to the last byte of the response; zero for no limit
 * @param head from connecting to the end of the response's head, or until the other node accepts
 *     the body; zero for no limit
 */
public record Timeouts(Duration silence, Duration deadline, Duration head) {
  /**
   * The idle timeout for transfers of any size; servers apply the same time to a silent client. The
   * receiver of a {@link StreamedBody} reports its progress, so a slow line is never silent.
   */
  public static final Timeouts TRANSFER = idle(Duration.ofSeconds(30));

  /** Timeouts that limit only the total duration of a request. */
  public static Timeouts within(Duration deadline) {
    return new Timeouts(deadline, deadline, Duration.ZERO);
  }

  /** Timeouts that limit only the time without any byte sent or received. */
  public static Timeouts idle(Duration idle) {
    return new Timeouts(idle, Duration.ZERO, Duration.ZERO);
  }

  /** These limits with a deadline. */
  public Timeouts withDeadline(Duration atMost) {
    return new Timeouts(silence, atMost, head);
  }

  /** These limits with a limit for the beginning of the response. */
  public Timeouts withResponseHeadTimeout(Duration timeout) {
    return new Timeouts(silence, deadline, timeout);
  }
}
