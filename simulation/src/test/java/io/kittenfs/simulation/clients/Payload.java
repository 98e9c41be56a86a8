package io.kittenfs.simulation.clients;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Bodies that contain their own name: the name, a line feed, and bytes derived from the name, so
 * that damage can be detected.
 */
public final class Payload {
  private Payload() {}

  /**
   * Creates the body with this name.
   *
   * @param name without a line feed
   * @param size number of bytes after the line feed
   */
  public static byte[] of(String name, int size) {
    byte[] head = (name + "/" + size + "\n").getBytes(StandardCharsets.UTF_8);
    byte[] body = Arrays.copyOf(head, head.length + size);
    System.arraycopy(Bytes.of(name.hashCode(), size), 0, body, head.length, size);
    return body;
  }

  /** Returns the name in a body, or a description of the body if it is damaged. */
  public static String nameOf(byte[] body) {
    String text = new String(body, StandardCharsets.ISO_8859_1);
    int slash = text.indexOf('/');
    int end = text.indexOf('\n');
    if (slash >= 0 && end > slash && text.substring(slash + 1, end).matches("[0-9]{1,9}")) {
      String name = text.substring(0, slash);
      if (Arrays.equals(of(name, Integer.parseInt(text.substring(slash + 1, end))), body)) {
        return name;
      }
    }
    return "damaged body of " + body.length + " bytes: " + text.substring(0, Math.min(80, end + 1));
  }
}
