package io.kittenfs.model.event;

import io.kittenfs.model.Key;
import java.util.HexFormat;

/**
 * The events of one bucket that wait for one webhook.
 *
 * <p>Each event has a name, {@code TARGET/BUCKET/SEQUENCE-SLOT}. So the events of a queue lie
 * together in an index, the oldest first.
 */
public record EventQueue(String target, String bucket) implements Comparable<EventQueue> {
  private static final int SEQUENCE_DIGITS = 16;

  /** The queue that has the event with this name. */
  public static EventQueue of(String name) {
    int slash = name.indexOf('/');
    return new EventQueue(
        name.substring(0, slash), name.substring(slash + 1, name.lastIndexOf('/')));
  }

  /** The sequence in the name of an event. */
  public static long sequenceOf(String name) {
    int start = name.lastIndexOf('/') + 1;
    return HexFormat.fromHexDigitsToLong(name, start, start + SEQUENCE_DIGITS);
  }

  /** How the names of its events begin. */
  public String prefix() {
    return target + "/" + bucket + "/";
  }

  /**
   * The unique name of an event in this queue. It includes the slot, because two stores may assign
   * the same sequence number, but never for the same slot.
   */
  public Key nameOf(long sequence, int slot) {
    return Key.of(prefix() + HexFormat.of().toHexDigits(sequence) + "-" + slot);
  }

  @Override
  public int compareTo(EventQueue other) {
    return prefix().compareTo(other.prefix());
  }
}
