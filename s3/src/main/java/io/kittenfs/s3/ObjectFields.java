package io.kittenfs.s3;

import com.google.common.base.Splitter;
import com.google.common.collect.Lists;
import com.google.common.net.PercentEscaper;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.PercentDecoding;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.RequestId;
import io.kittenfs.wire.KvProtocol;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Translates header fields between S3 and the cluster. Clients take an ETag without a hyphen for
 * the MD5 of the value. If that is not known, the ETag is that of the cluster with {@code -1} at
 * its end.
 */
final class ObjectFields {
  private static final String META = "x-amz-meta-";
  private static final String ENCODING = "Content-Encoding";
  private static final PercentEscaper ESCAPER = new PercentEscaper("-._~/:@ ", false);
  private static final Pattern TOKEN = Pattern.compile("[A-Za-z0-9!#$%&'*+.^_`|~-]+");
  private static final Pattern SHA256 = Pattern.compile("sha-256=:(.*):");
  private static final List<String> CONDITIONS =
      List.of("If-Match", "If-None-Match", "If-Modified-Since", "If-Unmodified-Since", "If-Range");

  /** Fields that a URL can change for its answer. */
  private static final List<String> REPLACEABLE =
      List.of("Content-Type", ENCODING, "Content-Language", "Content-Disposition", "Cache-Control");

  private static final List<String> OF_ANSWERS =
      List.of(
          "Content-Length",
          "Content-Range",
          "Accept-Ranges",
          "Last-Modified",
          "Expires",
          "X-Content-Type-Options",
          "Content-Security-Policy");

  private ObjectFields() {}

  /**
   * The ETag of a value for S3.
   *
   * @param md5 in hex, or null
   * @param etag that of the cluster, or null
   */
  static String etag(String md5, String etag) {
    if (md5 != null) {
      return '"' + md5 + '"';
    }
    return etag == null ? "" : etag.replaceFirst("\"$", "-1\"");
  }

  /**
   * The ETag for S3 in a response of a key's owner.
   *
   * @param header returns a header field of the response, or null
   */
  static String etag(UnaryOperator<String> header) {
    return etag(header.apply(RepresentationFields.MD5), header.apply("ETag"));
  }

  /** Whether the ETag of a value ends in {@code -1}, which clients take for its number of parts. */
  static boolean isOnePart(UnaryOperator<String> header) {
    return header.apply(RepresentationFields.MD5) == null;
  }

  /** The ETags of the cluster in a condition of S3; clients may leave out the quotes. */
  static String ofCluster(String etags) {
    return Splitter.on(',')
        .trimResults()
        .splitToStream(etags)
        .map(etag -> etag.matches("[^\"*]+") ? "\"" + etag + "\"" : etag)
        .map(etag -> etag.replaceFirst("-1\"$", "\""))
        .collect(Collectors.joining(", "));
  }

  /** The conditions of a request, and its range. */
  static List<Map.Entry<String, String>> conditions(Exchange exchange) {
    List<Map.Entry<String, String>> headers = new ArrayList<>();
    headers.add(Map.entry(RequestId.HEADER, exchange.requestId()));
    for (String name : CONDITIONS) {
      headers.addAll(condition(exchange, name, name));
    }
    exchange.headers("Range").forEach(range -> headers.add(Map.entry("Range", range)));
    return headers;
  }

  /** The conditions on the object that a request copies. */
  static List<Map.Entry<String, String>> conditionsOnSource(Exchange exchange) {
    return CONDITIONS.stream()
        .flatMap(name -> condition(exchange, ObjectRoutes.SOURCE + "-" + name, name).stream())
        .toList();
  }

  /** The lines of a field, for the owner of the key, who knows it by this name. */
  private static List<Map.Entry<String, String>> condition(
      Exchange exchange, String field, String name) {
    return Lists.transform(
        exchange.headers(field),
        value -> Map.entry(name, name.endsWith("Since") ? value : ofCluster(value)));
  }

  /** The fields of a request that are stored with the value. */
  static List<Map.Entry<String, String>> stored(Exchange exchange) {
    Map<String, String> fields = new TreeMap<>();
    for (String name : RepresentationFields.NAMES) {
      String value = String.join(",", exchange.headers(name));
      if (!value.isBlank()) {
        fields.put(name, value);
      }
    }
    // Chunks are a matter of the transfer.
    String encoding =
        Splitter.on(',')
            .trimResults()
            .omitEmptyStrings()
            .splitToStream(fields.getOrDefault(ENCODING, ""))
            .filter(it -> !it.equalsIgnoreCase("aws-chunked"))
            .collect(Collectors.joining(", "));
    put(fields, ENCODING, encoding);
    put(fields, RepresentationFields.METADATA, metadata(exchange));
    fields.put(RepresentationFields.MD5, "wanted");
    return withRawBody(fields);
  }

  /** By this the owner of the key recognises a repeated request: SDKs send it with each attempt. */
  static List<Map.Entry<String, String>> once(Exchange exchange) {
    return exchange.headers("amz-sdk-invocation-id").stream()
        .map(id -> Map.entry(KvProtocol.ONCE, id))
        .toList();
  }

  private static void put(Map<String, String> fields, String name, String value) {
    if (value.isEmpty()) {
      fields.remove(name);
    } else {
      fields.put(name, value);
    }
  }

  /** The metadata of a request; signed URLs have them as parameters. */
  private static String metadata(Exchange exchange) {
    Map<String, String> metadata = new TreeMap<>();
    Map<String, String> parameters = Parameters.of(exchange).values();
    Stream.concat(exchange.headerNames().stream(), parameters.keySet().stream())
        .filter(name -> name.toLowerCase(Locale.ROOT).startsWith(META))
        .forEach(
            name ->
                metadata.put(
                    name.substring(META.length()).toLowerCase(Locale.ROOT),
                    parameters.getOrDefault(name, String.join(",", exchange.headers(name)))));
    return metadata.entrySet().stream()
        .map(it -> ESCAPER.escape(it.getKey()) + "=" + ESCAPER.escape(it.getValue()))
        .collect(Collectors.joining("&"));
  }

  /**
   * The fields that are stored with another value.
   *
   * @param header returns a header field of that value, or null
   */
  static List<Map.Entry<String, String>> stored(UnaryOperator<String> header) {
    Map<String, String> fields = new TreeMap<>();
    for (String name : RepresentationFields.NAMES) {
      Optional.ofNullable(header.apply(name)).ifPresent(it -> fields.put(name, it));
    }
    // What every value without the field has.
    fields.remove("Cache-Control", "no-cache");
    return withRawBody(fields);
  }

  private static List<Map.Entry<String, String>> withRawBody(Map<String, String> fields) {
    List<Map.Entry<String, String>> headers = new ArrayList<>(fields.entrySet());
    headers.add(Map.entry(KvProtocol.RAW_BODY, "raw"));
    return headers;
  }

  /**
   * Describes a value to an S3 client.
   *
   * @param header returns a header field of the value, or null
   */
  static void answer(Exchange exchange, UnaryOperator<String> header) {
    Parameters parameters = Parameters.of(exchange);
    for (String name : REPLACEABLE) {
      Optional.ofNullable(header.apply(name)).ifPresent(it -> exchange.header(name, it));
      if (!parameters.values().isEmpty()) {
        parameters
            .get("response-" + name.toLowerCase(Locale.ROOT))
            .ifPresent(it -> exchange.header(name, it));
      }
    }
    for (String name : OF_ANSWERS) {
      Optional.ofNullable(header.apply(name)).ifPresent(it -> exchange.header(name, it));
    }
    exchange.header("ETag", etag(header));
    if (parameters.has("partNumber") && isOnePart(header)) {
      exchange.header("x-amz-mp-parts-count", "1");
    }
    if (exchange.header("x-amz-checksum-mode").isPresent()
        && header.apply("Content-Range") == null) {
      sha256(header).ifPresent(it -> exchange.header("x-amz-checksum-sha256", it));
    }
    String metadata = header.apply(RepresentationFields.METADATA);
    if (metadata != null) {
      Splitter.on('&').split(metadata).forEach(field -> describe(exchange, field));
    }
  }

  /**
   * The SHA-256 of a value, in Base64.
   *
   * @param header returns a header field of the value, or null
   */
  static Optional<String> sha256(UnaryOperator<String> header) {
    return Optional.ofNullable(header.apply("Repr-Digest"))
        .map(SHA256::matcher)
        .filter(Matcher::matches)
        .map(digest -> digest.group(1));
  }

  /** Fields of other clients that are not part of S3 are left out. */
  private static void describe(Exchange exchange, String field) {
    int equals = field.indexOf('=');
    try {
      String name = PercentDecoding.decode(field.substring(0, Math.max(0, equals)), "metadata");
      String value = PercentDecoding.decode(field.substring(equals + 1), "metadata");
      if (TOKEN.matcher(name).matches() && value.chars().noneMatch(it -> it < ' ' || it == 0x7f)) {
        exchange.header(META + name, value);
      }
    } catch (KittenException malformed) {
      // Not from an S3 client.
    }
  }
}
