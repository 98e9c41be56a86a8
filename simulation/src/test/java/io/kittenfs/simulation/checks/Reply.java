package io.kittenfs.simulation.checks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.UnaryOperator;

/**
 * A response.
 *
 * @param status 0 if none arrived
 */
public record Reply(int status, String text, UnaryOperator<String> headers) {
  /** No response arrived. */
  public static final Reply NONE = new Reply(0, "{}", name -> null);

  private static final ObjectMapper JSON = new ObjectMapper();

  /** Null if it is missing. */
  public String header(String name) {
    return headers.apply(name);
  }

  @Override
  public String toString() {
    return status + " " + text;
  }

  public JsonNode json() {
    try {
      return JSON.readTree(text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
