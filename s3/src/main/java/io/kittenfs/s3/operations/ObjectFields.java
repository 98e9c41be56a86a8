package io.kittenfs.s3.operations;

import com.google.common.base.Splitter;
import com.google.common.base.Strings;
import com.google.common.collect.Lists;
import com.google.common.io.BaseEncoding;
import com.google.common.net.PercentEscaper;
import io.kittenfs.api.ListingEntry;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.PercentDecoding;
import io.kittenfs.http.RequestHeaders;
import io.kittenfs.http.request.ByteRange;
import io.kittenfs.http.request.Conditions;
import io.kittenfs.http.request.MediaTypes;
import io.kittenfs.http.server.S3Settings;
import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.keys.PutOptions;
import io.kittenfs.keys.ReadOptions;
import io.kittenfs.keys.Validators;
import io.kittenfs.keys.ValueHeaders;
import io.kittenfs.keys.ValueInfo;
import io.kittenfs.keys.ValueTags;
import io.kittenfs.keys.WriteResult;
import io.kittenfs.model.IdempotencyKey;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.s3.protocol.Parameters;
import io.kittenfs.s3.protocol.Signer;
import io.kittenfs.s3.protocol.Tags;
import io.kittenfs.s3.protocol.Target;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Translates header fields between S3 and the cluster. Clients take an ETag without a hyphen for
 * the MD5 of the value. If that is not known, the ETag is that of the cluster with {@code -1} at
 * its end.
 */
public final class ObjectFields {
  private static final String META = "x-amz-meta-";
  private static final String ENCODING = "Content-Encoding";
  private static final PercentEscaper ESCAPER = new PercentEscaper("-._~/:@ ", false);
  private static final Pattern TOKEN = Pattern.compile("[A-Za-z0-9!#$%&'*+.^_`|~-]+");

  /** Fields with entity tags. */
  private static final Set<String> WITH_TAGS = Set.of("If-Match", "If-None-Match", "If-Range");

  /** Fields that a URL can change for its answer. */
  private static final List<String> REPLACEABLE =
      List.of(
          "Content-Type",
          ENCODING,
          "Content-Language",
          "Content-Disposition",
          "Cache-Control",
          "Expires");

  /** Fields of a value that S3 has in another form. */
  private static final Set<String> TRANSLATED =
      Set.of(
          "ETag",
          ValueHeaders.DIGEST,
          ValueHeaders.STORED,
          RepresentationFields.CACHE_CONTROL,
          RepresentationFields.MD5,
          RepresentationFields.PARTS_MD5,
          RepresentationFields.METADATA,
          RepresentationFields.TAGS);

  private ObjectFields() {}

  /**
   * The ETag of a value for S3.
   *
   * @param md5 in hex, or null
   * @param etag that of the cluster, or null
   */
  public static String etag(String md5, String etag) {
    if (md5 != null) {
      return '"' + md5 + '"';
    }
    return etag == null ? "" : etag.substring(0, etag.length() - 1) + "-1\"";
  }

  public static String etag(ListingEntry value) {
    return etag(value.md5() == null ? value.partsMd5() : value.md5(), value.etag());
  }

  public static String etag(Validators value) {
    return etag(value.md5().orElse(null), value.etag());
  }

  public static String etag(WriteResult value) {
    return etag(value.tags());
  }

  public static String etag(ValueTags value) {
    return etag(value.md5().orElse(null), value.etag());
  }

  /** Whether the ETag of a value has a hyphen, so that clients ask for its parts. */
  static boolean isOnePart(ValueInfo value) {
    return value.fields().md5().isEmpty();
  }

  /** The ETags of the cluster in a condition of S3; clients may leave out the quotes. */
  private static String ofCluster(String etags) {
    return Splitter.on(',')
        .trimResults()
        .splitToStream(etags)
        .map(etag -> etag.matches("[^\"*]+") ? "\"" + etag + "\"" : etag)
        .map(etag -> etag.replaceFirst("(\"[0-9a-f]{1,16})-1\"$", "$1\""))
        .collect(Collectors.joining(", "));
  }

  /** The header fields of a request, with the cluster's ETags in its conditions. */
  static RequestHeaders conditions(RequestHeaders request) {
    return name ->
        WITH_TAGS.contains(name)
            ? Lists.transform(request.headers(name), ObjectFields::ofCluster)
            : request.headers(name);
  }

  /** The conditions on the object that a request copies. */
  public static ReadOptions conditionsOnSource(Exchange exchange) {
    return ReadOptions.of(conditions(name -> exchange.headers(ObjectRoutes.SOURCE + "-" + name)));
  }

  /** The condition and the idempotency key of a request that stores an object. */
  public static ChangeOptions ofPut(Exchange exchange, Signer signer) {
    return new ChangeOptions(
        Conditions.ofPut(conditions(exchange)), idempotencyKey(exchange), signer.holds());
  }

  /** The same for a copy. */
  static ChangeOptions ofCopy(Exchange exchange, Signer signer, Target source) {
    Map<String, String> stored = storedFields(exchange);
    // These two are part of the fingerprint in all releases.
    stored.put(RepresentationFields.MD5, "wanted");
    List<Object> fields = new ArrayList<>(stored.entrySet());
    fields.add("Kitten-Body=raw");
    return new ChangeOptions(
        Conditions.ofPut(conditions(exchange)),
        idempotencyKey(exchange).map(key -> key.forCopy(List.of(source.text(), fields))),
        signer.holds());
  }

  /** The fields of a request that are stored with the value. */
  public static PutOptions stored(Exchange exchange) {
    Map<String, String> fields = storedFields(exchange);
    fields.remove(RepresentationFields.MD5);
    fields.putIfAbsent(RepresentationFields.CONTENT_TYPE, MediaTypes.BYTES);
    return PutOptions.of(new RepresentationFields(fields)).withMd5(true);
  }

  private static Map<String, String> storedFields(Exchange exchange) {
    Map<String, String> fields = new TreeMap<>();
    for (String name : RepresentationFields.NAMES) {
      String value = String.join(",", exchange.headers(name));
      if (!value.isBlank()) {
        fields.put(name, value);
      }
    }
    fields.computeIfPresent(
        ENCODING, (name, encodings) -> Strings.emptyToNull(withoutChunks(encodings)));
    put(fields, RepresentationFields.METADATA, metadata(exchange));
    put(fields, RepresentationFields.TAGS, Tags.of(exchange).text());
    fields.remove(RepresentationFields.PARTS_MD5);
    return fields;
  }

  /** By this the owner of the key recognises a repeated request: SDKs send it with each attempt. */
  static Optional<IdempotencyKey> idempotencyKey(Exchange exchange) {
    return IdempotencyKey.parse(exchange.headers("amz-sdk-invocation-id"));
  }

  /** Chunks are a matter of the transfer. */
  private static String withoutChunks(String encodings) {
    return Splitter.on(',')
        .trimResults()
        .omitEmptyStrings()
        .splitToStream(encodings)
        .filter(it -> !it.equalsIgnoreCase("aws-chunked"))
        .collect(Collectors.joining(", "));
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

  /** Describes a value, or a part of it, to an S3 client. */
  static void answer(
      Exchange exchange, ValueInfo value, Optional<ByteRange.Part> asked, S3Settings settings) {
    Parameters parameters = Parameters.of(exchange);
    Optional<ByteRange.Part> range =
        asked.isEmpty() && parameters.has("partNumber") && value.size() > 0
            ? Optional.of(new ByteRange.Part(0, value.size()))
            : asked;
    exchange.status(range.isPresent() ? 206 : 200);
    ValueHeaders.write(value, range, untranslated(exchange));
    translate(exchange, value.validators(), parameters, settings);
    if (value.fields().tags().isPresent()) {
      exchange.header("x-amz-tagging-count", Integer.toString(Tags.of(value).values().size()));
    }
    if (parameters.has("partNumber") && isOnePart(value)) {
      exchange.header("x-amz-mp-parts-count", "1");
    }
    if (exchange.header("x-amz-checksum-mode").isPresent() && asked.isEmpty()) {
      sha256(value).ifPresent(it -> exchange.header("x-amz-checksum-sha256", it));
    }
    String metadata = value.fields().values().get(RepresentationFields.METADATA);
    if (metadata != null) {
      Splitter.on('&').split(metadata).forEach(field -> describe(exchange, field));
    }
  }

  /** Answers a client that has the value. */
  static void answerNotModified(Exchange exchange, Validators value, S3Settings settings) {
    exchange.status(304);
    ValueHeaders.write(value, untranslated(exchange));
    translate(exchange, value, Parameters.of(exchange), settings);
  }

  private static void translate(
      Exchange exchange, Validators value, Parameters parameters, S3Settings settings) {
    exchange.header("ETag", etag(value));
    // Without the field, browsers guess a lifetime and show replaced values. MinIO sends none.
    value
        .cacheControl()
        .or(
            () ->
                settings.likeMinio()
                    ? Optional.empty()
                    : Optional.of(ValueHeaders.DEFAULT_CACHE_CONTROL))
        .ifPresent(it -> exchange.header(RepresentationFields.CACHE_CONTROL, it));
    replaceAsAsked(exchange, parameters);
  }

  private static BiConsumer<String, String> untranslated(Exchange exchange) {
    return (name, text) -> {
      if (!TRANSLATED.contains(name)) {
        exchange.header(name, text);
      }
    };
  }

  private static void replaceAsAsked(Exchange exchange, Parameters parameters) {
    if (!parameters.values().isEmpty()) {
      for (String name : REPLACEABLE) {
        replacement(parameters, name).ifPresent(it -> exchange.header(name, asBytes(it)));
      }
    }
  }

  /** Whether a URL chooses header fields of its answer. */
  static boolean areReplacedBy(Parameters parameters) {
    return REPLACEABLE.stream().anyMatch(name -> replacement(parameters, name).isPresent());
  }

  private static Optional<String> replacement(Parameters parameters, String field) {
    return parameters.get("response-" + field.toLowerCase(Locale.ROOT));
  }

  /** The server takes each character of a header field for a byte. */
  public static String asBytes(String text) {
    return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
  }

  /** The SHA-256 of a value, in Base64. */
  static Optional<String> sha256(ValueInfo value) {
    return value.digest().map(digest -> BaseEncoding.base64().encode(digest.asBytes()));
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
    } catch (KittenException e) {
      // Not from an S3 client.
    }
  }
}
