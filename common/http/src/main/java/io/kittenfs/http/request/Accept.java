package io.kittenfs.http.request;

import com.google.common.base.Ascii;
import io.kittenfs.http.Exchange;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.QuotedQualityCSV;

/** The types that a client accepts, by its Accept fields (RFC 9110, section 12.5.1). Immutable. */
public final class Accept {
  /** The defaults of HttpURLConnection, which no browser sends. */
  private static final Set<String> JAVA_DEFAULTS =
      Set.of(
          "text/html, image/gif, image/jpeg, *; q=.2, */*; q=.2",
          "text/html, image/gif, image/jpeg, */*; q=0.2");

  /** Media ranges in lower case, without parameters, to their quality from 0 to 1. */
  private final Map<String, Double> qualities = new HashMap<>();

  private Accept(Exchange exchange) {
    for (QuotedQualityCSV.QualityValue range : ranges(exchange)) {
      String type = HttpField.getValueParameters(range.getValue(), null).strip();
      qualities.merge(type, range.getWeight(), Math::max);
    }
  }

  private static List<QuotedQualityCSV.QualityValue> ranges(Exchange exchange) {
    QuotedQualityCSV ranges = new QuotedQualityCSV();
    try {
      // In lower case, because Jetty understands q= but not Q=.
      exchange.headers("Accept").stream()
          .filter(field -> !JAVA_DEFAULTS.contains(field))
          .forEach(field -> ranges.addValue(Ascii.toLowerCase(field)));
      return ranges.getQualityValues();
    } catch (IllegalArgumentException e) {
      return List.of();
    }
  }

  /** Reads the Accept fields of a request; no types when they are malformed. */
  public static Accept of(Exchange exchange) {
    return new Accept(exchange);
  }

  /**
   * Whether the client names a type, without a wildcard, and does not prefer JSON, which is the
   * default.
   *
   * @param type in lower case, without parameters
   */
  public boolean asksFor(String type) {
    double quality = qualities.getOrDefault(type, 0.0);
    return quality > 0 && quality >= qualityOfJson();
  }

  private double qualityOfJson() {
    return Optional.ofNullable(qualities.get("application/json"))
        .or(() -> Optional.ofNullable(qualities.get("application/*")))
        .or(() -> Optional.ofNullable(qualities.get("*/*")))
        .orElse(0.0);
  }
}
