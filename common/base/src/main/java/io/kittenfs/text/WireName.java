package io.kittenfs.text;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** An enum whose constants are written in lower case in JSON and in messages. */
public interface WireName {

  /** The name in lower case. */
  @JsonValue
  default String wireName() {
    return of((Enum<?>) this);
  }

  /** The name of any enum constant in lower case. */
  static String of(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }
}
