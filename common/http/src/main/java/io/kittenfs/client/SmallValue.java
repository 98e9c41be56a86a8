package io.kittenfs.client;

import java.nio.ByteBuffer;
import org.eclipse.jetty.http.HttpFields;

/**
 * A whole response with the status 200.
 *
 * @param fields its header fields
 * @param body its body
 */
public record SmallValue(HttpFields fields, ByteBuffer body) {
  /** The longest body, in bytes. So much can be kept in memory for each slow client. */
  public static final int LONGEST = 8 << 10;
}
