package io.kittenfs.s3.protocol;

import com.google.common.base.Ascii;
import com.google.common.base.Utf8;
import com.google.common.collect.Iterables;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.RequestHeaders;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The fields of a request, wherever they have travelled: as headers, or as parameters of a signed
 * URL. Those of a form have become headers before. Names have any case, and each character of a
 * value is a byte.
 */
public final class RequestFields implements RequestHeaders {
  /** Beside those that begin with {@code x-amz-}. */
  private static final Set<String> IN_URLS =
      Set.of(
          "content-type",
          "content-encoding",
          "content-language",
          "content-disposition",
          "cache-control",
          "content-md5",
          "expires");

  private final Exchange exchange;
  private final Map<String, String> inUrl = new HashMap<>();

  /** Null until it is needed. */
  private Set<String> names;

  RequestFields(Exchange exchange, Parameters parameters) {
    this.exchange = exchange;
    exchange
        .query()
        .forEach(
            (name, value) -> {
              if (mayBeInUrl(name)) {
                inUrl.put(Ascii.toLowerCase(name), asBytes(value));
              }
            });
    if ((inUrl.containsKey("content-type") || inUrl.containsKey("expires"))
        && parameters.isSignedWithV2(exchange)) {
      // Version 2 signs the header, and not the parameter.
      inUrl.remove("content-type");
      // This is the end of its signature.
      inUrl.remove("expires");
    }
  }

  static boolean mayBeInUrl(String name) {
    return Parameters.isOfAws(name) || IN_URLS.contains(Ascii.toLowerCase(name));
  }

  /** The URL wins, since it is signed and a header may not be. */
  @Override
  public List<String> headers(String name) {
    return inUrl(name).map(List::of).orElseGet(() -> exchange.headers(name));
  }

  /** A value that asks for something: clients send an empty one for a setting that is not set. */
  public Optional<String> nonEmpty(String name) {
    return inUrl(name)
        .filter(value -> !value.isBlank())
        .or(
            () ->
                Iterables.tryFind(exchange.headers(name), value -> !value.isBlank()).toJavaUtil());
  }

  /** The value in the URL alone. */
  public Optional<String> inUrl(String name) {
    return inUrl.isEmpty()
        ? Optional.empty()
        : Optional.ofNullable(inUrl.get(Ascii.toLowerCase(name)));
  }

  /** All names, in lower case. */
  public Set<String> names() {
    if (names != null) {
      return names;
    }
    names = new LinkedHashSet<>();
    for (String name : exchange.headerNames()) {
      names.add(Ascii.toLowerCase(name));
    }
    names.addAll(inUrl.keySet());
    return names;
  }

  /** A value that is text in UTF-8. */
  public Optional<String> text(String name) {
    return header(name)
        .map(
            value -> {
              byte[] bytes = value.getBytes(StandardCharsets.ISO_8859_1);
              return Utf8.isWellFormed(bytes) ? new String(bytes, StandardCharsets.UTF_8) : value;
            });
  }

  /** Text as the value of a header. */
  public static String asBytes(String text) {
    return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
  }
}
