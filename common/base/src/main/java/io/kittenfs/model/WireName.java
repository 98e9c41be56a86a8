package io.kittenfs.model;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** An enum whose constants are written in lower case in JSON and in messages. */
public interface WireName {
  /** As {@link Enum#name}. */
  String name();

  /** The name in lower case. */
  @JsonValue
  default String wireName() {
    return name().toLowerCase(Locale.ROOT);
  }
}
