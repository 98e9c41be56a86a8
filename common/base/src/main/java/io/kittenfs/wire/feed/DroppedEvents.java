package io.kittenfs.wire.feed;

/**
 * The answer to {@code DELETE /bucket-events/NAME}.
 *
 * @param events how many were dropped
 * @param notices how many warnings about lost events were cleared
 * @param more whether the time of one request was too short, so that it must be repeated
 */
public record DroppedEvents(long events, int notices, boolean more) {
  /** The route, before the name of the bucket. */
  public static final String PATH = "/bucket-events/";
}
