package io.kittenfs.http;

import java.util.List;
import java.util.Optional;

/** The header fields of a request. */
@FunctionalInterface
public interface RequestHeaders {
  /** The values of every header field of this name, in their order; empty when there is none. */
  List<String> headers(String name);

  /** The value of the first header field of this name. */
  default Optional<String> header(String name) {
    List<String> values = headers(name);
    return values.isEmpty() ? Optional.empty() : Optional.of(values.get(0));
  }
}
