package io.kittenfs.s3.operations;

import com.google.common.base.Splitter;
import com.google.common.base.Strings;
import com.google.common.collect.Lists;
import com.google.common.net.PercentEscaper;
import io.kittenfs.access.http.VisibleFields;
import io.kittenfs.api.ListingEntry;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.PercentDecoding;
import io.kittenfs.http.RequestHeaders;
import io.kittenfs.http.request.ByteRange;
import io.kittenfs.http.request.Conditions;
import io.kittenfs.http.request.MediaTypes;
import io.kittenfs.http.settings.S3Settings;
import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.keys.PutOptions;
import io.kittenfs.keys.ReadOptions;
import io.kittenfs.keys.Validators;
import io.kittenfs.keys.ValueHeaders;
import io.kittenfs.keys.ValueInfo;
import io.kittenfs.keys.ValueTags;
import io.kittenfs.keys.WriteResult;
import io.kittenfs.model.IdempotencyKey;
import io.kittenfs.model.ObjectLock;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.event.EventType;
import io.kittenfs.s3.protocol.Parameters;
import io.kittenfs.s3.protocol.RequestFields;
import io.kittenfs.s3.protocol.S3Error;
import io.kittenfs.s3.protocol.S3Request;
import io.kittenfs.s3.protocol.Tags;
import io.kittenfs.s3.protocol.Target;
import io.kittenfs.wire.KvProtocol;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Translates header fields between S3 and the cluster. Clients assume that an ETag without a hyphen
 * is the MD5 of the value. So if the MD5 is not known, the S3 ETag is the cluster's ETag with
 * {@code -1} appended.
 */
public final class ObjectFields {
  private static final String METADATA_PREFIX = "x-amz-meta-";
  private static final String ENCODING = "Content-Encoding";
  private static final String EXPIRES = "Expires";
  private static final PercentEscaper ESCAPER = new PercentEscaper("-._~/:@ ", false);
  private static final Pattern VALID_HEADER_NAME = Pattern.compile("[A-Za-z0-9!#$%&'*+.^_`|~-]+");

  /** The most bytes of stored fields, less 32 for the MD5 that the store adds. */
  private static final int MAX_FIELD_BYTES = RepresentationFields.MAX_TOTAL_BYTES - 32;

  /** Fields with entity tags. */
  private static final Set<String> HEADERS_WITH_ETAGS =
      Set.of("If-Match", "If-None-Match", "If-Range");

  /** The response headers that a URL can override with the parameters {@code response-…}. */
  private static final List<String> OVERRIDABLE_HEADERS =
      List.of(
          "Content-Type",
          ENCODING,
          "Content-Language",
          "Content-Disposition",
          "Cache-Control",
          EXPIRES);

  /**
   * The cluster's header fields that are not passed to S3 clients as they are, because S3 has
   * another form for them.
   */
  private static final Set<String> TRANSLATED_HEADERS =
      Set.of(
          "ETag",
          ValueHeaders.DIGEST,
          ValueHeaders.STORED_HEADER,
          KvProtocol.VERSION_ID_HEADER,
          RepresentationFields.CACHE_CONTROL,
          RepresentationFields.MD5,
          RepresentationFields.PARTS_MD5,
          RepresentationFields.METADATA,
          RepresentationFields.TAGS,
          RepresentationFields.S3_EXPIRES,
          RepresentationFields.S3_CHECKSUM,
          RepresentationFields.LOCK);

  private ObjectFields() {}

  /**
   * The ETag of a value for S3.
   *
   * @param md5 in hex, or null
   * @param etag the ETag in the cluster, or null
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

  /**
   * Whether a value is shown as a multipart object with one part. Its ETag has a hyphen, so clients
   * ask for its parts.
   */
  static boolean isOnePart(ValueInfo value) {
    return value.fields().md5().isEmpty();
  }

  /**
   * Converts the ETags in a condition of S3 to those of the cluster. Clients may leave out the
   * quotes.
   */
  private static String toClusterEtags(String etags) {
    return Splitter.on(',')
        .trimResults()
        .splitToStream(etags)
        .map(etag -> etag.matches("[^\"*]+") ? "\"" + etag + "\"" : etag)
        .map(etag -> etag.replaceFirst("(\"[0-9a-f]{1,16})-1\"$", "$1\""))
        .collect(Collectors.joining(", "));
  }

  /**
   * The header fields of a request, with the cluster's ETags in its conditions. An empty condition
   * is ignored, except for If-Match: a client that has lost its ETag must not change the object
   * unconditionally.
   */
  static RequestHeaders conditions(RequestHeaders request) {
    return conditions(request, name -> !name.equals("If-Match"));
  }

  private static RequestHeaders conditions(
      RequestHeaders request, Predicate<String> isIgnoredIfBlank) {
    return name -> {
      List<String> values = request.headers(name);
      if (values.stream().allMatch(String::isBlank) && isIgnoredIfBlank.test(name)) {
        return List.of();
      }
      return HEADERS_WITH_ETAGS.contains(name)
          ? Lists.transform(values, ObjectFields::toClusterEtags)
          : values;
    };
  }

  /**
   * The conditions and the range of a read. An empty If-Range is not ignored: it matches no value,
   * so no range is sent.
   */
  static ReadOptions readOptions(S3Request request) {
    return ReadOptions.of(conditions(request, name -> !name.equals("If-Range")));
  }

  /** The conditions on the object that a request copies. */
  public static ReadOptions conditionsOnSource(S3Request request) {
    return ReadOptions.of(
        conditions(name -> request.headers(ObjectRoutes.COPY_SOURCE_HEADER + "-" + name)));
  }

  /** The condition and the idempotency key of a request that stores an object. */
  public static ChangeOptions changeOptionsOfPut(S3Request request, Target target) {
    return new ChangeOptions(
        Conditions.ofPut(conditions(request)),
        idempotencyKey(request),
        request.signer().mustHoldOldValueOf(target),
        request.signer().author());
  }

  /** The condition and the idempotency key of a request that copies an object. */
  static ChangeOptions changeOptionsOfCopy(S3Request request, CopySource source, Target target) {
    Map<String, String> stored = storedFields(request);
    // The fingerprint identifies a repeated request. It includes the MD5 marker and Kitten-Body
    // only so that it equals the fingerprints that stores remember.
    stored.put(RepresentationFields.MD5, "wanted");
    List<Object> fields = new ArrayList<>(stored.entrySet());
    fields.add("Kitten-Body=raw");
    return new ChangeOptions(
        Conditions.ofPut(conditions(request)),
        idempotencyKey(request).map(key -> key.forCopy(List.of(source.text(), fields))),
        request.signer().mustHoldOldValueOf(target),
        request.signer().author(),
        EventType.COPY);
  }

  /** The fields of a request that are stored with the value. */
  public static PutOptions putOptions(S3Request request) {
    Map<String, String> fields = storedFields(request);
    putOrRemove(
        fields, RepresentationFields.S3_EXPIRES, request.fields().header(EXPIRES).orElse(""));
    fields.remove(RepresentationFields.MD5);
    fields.putIfAbsent(RepresentationFields.CONTENT_TYPE, MediaTypes.BYTES);
    RepresentationFields all = new RepresentationFields(fields);
    if (all.withoutLock().without(RepresentationFields.TAGS).totalBytes() > MAX_FIELD_BYTES) {
      throw new S3Error(
          400,
          "MetadataTooLarge",
          "The metadata and headers of an object have at most 4,000 bytes together, percent-encoded.");
    }
    if (all.withoutLock().totalBytes() > MAX_FIELD_BYTES) {
      throw Tags.tooLarge();
    }
    return PutOptions.of(all).withWantsMd5(true);
  }

  private static Map<String, String> storedFields(S3Request request) {
    RequestFields sent = request.fields();
    Map<String, String> fields = new TreeMap<>();
    for (String name : RepresentationFields.STORED_FIELD_NAMES) {
      String value = String.join(",", sent.headers(name));
      if (!value.isBlank()) {
        fields.put(name, value);
      }
    }
    fields.computeIfPresent(
        ENCODING, (name, encodings) -> Strings.emptyToNull(withoutAwsChunked(encodings)));
    putOrRemove(
        fields,
        RepresentationFields.METADATA,
        encodeMetadata(sent.names(), name -> String.join(",", sent.headers(name))));
    putOrRemove(fields, RepresentationFields.TAGS, Tags.of(request).text());
    putOrRemove(fields, RepresentationFields.LOCK, LockFields.of(sent).text());
    fields.remove(RepresentationFields.PARTS_MD5);
    fields.remove(RepresentationFields.S3_EXPIRES);
    fields.remove(RepresentationFields.S3_CHECKSUM);
    return fields;
  }

  /**
   * The idempotency key, by which the owner recognises a repeated request. SDKs send the same
   * invocation id with each attempt.
   */
  static Optional<IdempotencyKey> idempotencyKey(S3Request request) {
    return IdempotencyKey.parse(request.headers("amz-sdk-invocation-id"));
  }

  /**
   * Removes {@code aws-chunked} from a Content-Encoding, since it describes the transfer and not
   * the value.
   */
  private static String withoutAwsChunked(String encodings) {
    return Splitter.on(',')
        .trimResults()
        .omitEmptyStrings()
        .splitToStream(encodings)
        .filter(it -> !it.equalsIgnoreCase("aws-chunked"))
        .collect(Collectors.joining(", "));
  }

  private static void putOrRemove(Map<String, String> fields, String name, String value) {
    if (value.isEmpty()) {
      fields.remove(name);
    } else {
      fields.put(name, value);
    }
  }

  /** The stored form of the metadata among some headers, whose names are in lower case. */
  public static String encodeMetadata(Collection<String> names, UnaryOperator<String> header) {
    return names.stream()
        .filter(name -> name.startsWith(METADATA_PREFIX))
        .sorted()
        .map(name -> {
          String value = header.apply(name);
          if (!isValidHeader(name, value)) {
            throw S3Error.invalid(
                "The metadata " + name + " has a character that no header can have.");
          }
          return ESCAPER.escape(name.substring(METADATA_PREFIX.length()))
              + "="
              + ESCAPER.escape(value);
        })
        .collect(Collectors.joining("&"));
  }

  private static boolean isValidHeader(String name, String value) {
    return VALID_HEADER_NAME.matcher(name).matches()
        && value.chars().noneMatch(it -> (it < ' ' && it != '\t') || it == 0x7f);
  }

  /** Describes a value, or a part of it, to an S3 client. */
  static void writeResponseHeaders(
      S3Request request,
      ValueInfo value,
      Optional<ByteRange.Part> requestedRange,
      VisibleFields visible,
      S3Settings settings) {
    Parameters parameters = request.parameters();
    Optional<ByteRange.Part> range =
        requestedRange.isEmpty() && parameters.has("partNumber") && value.size() > 0
            ? Optional.of(new ByteRange.Part(0, value.size()))
            : requestedRange;
    request.status(range.isPresent() ? 206 : 200);
    ValueHeaders.write(value, range, untranslatedHeaderWriter(request));
    writeTranslatedHeaders(request, value.validators(), parameters, settings);
    if (value.fields().tags().isPresent() && visible.showsTags()) {
      request.header("x-amz-tagging-count", Integer.toString(Tags.of(value).values().size()));
      // With this extension of MinIO, mc reads the tags of an object that it copies.
      if (request.header("x-amz-tagging-directive").filter("ACCESS"::equals).isPresent()) {
        request.header(Tags.HEADER, Tags.of(value).text());
      }
    }
    if (parameters.has("partNumber") && isOnePart(value)) {
      request.header("x-amz-mp-parts-count", "1");
    }
    if (request.header("x-amz-checksum-mode").filter(mode -> !mode.isBlank()).isPresent()
        && requestedRange.isEmpty()) {
      StoredChecksum.allOf(value).forEach(sum -> request.header(sum.header(), sum.text()));
    }
    LockFields.write(visible.of(ObjectLock.of(value.fields())), request::header);
    writeMetadata(value, request::header);
  }

  /** Passes on the headers {@code x-amz-meta-…} of a value. */
  static void writeMetadata(ValueInfo value, BiConsumer<String, String> header) {
    writeMetadata(value.fields().values(), header);
  }

  /** Passes on the headers {@code x-amz-meta-…} that are stored in these fields. */
  static void writeMetadata(Map<String, String> fields, BiConsumer<String, String> header) {
    String metadata = fields.get(RepresentationFields.METADATA);
    if (metadata != null) {
      Splitter.on('&').split(metadata).forEach(field -> writeMetadataPair(field, header));
    }
  }

  /** Answers with 304 a client that already has the value. */
  static void answerNotModified(S3Request request, Validators value, S3Settings settings) {
    request.status(304);
    ValueHeaders.write(value, untranslatedHeaderWriter(request));
    writeTranslatedHeaders(request, value, request.parameters(), settings);
  }

  private static void writeTranslatedHeaders(
      S3Request request, Validators value, Parameters parameters, S3Settings settings) {
    request.header("ETag", etag(value));
    // Without Cache-Control, browsers guess a lifetime and show replaced values. MinIO sends no
    // default, so neither does MinIO mode.
    value
        .cacheControl()
        .or(() ->
            settings.likeMinio()
                ? Optional.empty()
                : Optional.of(ValueHeaders.DEFAULT_CACHE_CONTROL))
        .ifPresent(it -> request.header(RepresentationFields.CACHE_CONTROL, it));
    value.s3Expires().ifPresent(it -> request.header(EXPIRES, it));
    applyResponseOverrides(request, parameters);
  }

  private static BiConsumer<String, String> untranslatedHeaderWriter(S3Request request) {
    return (name, text) -> {
      if (!TRANSLATED_HEADERS.contains(name)) {
        request.header(name, text);
      }
    };
  }

  private static void applyResponseOverrides(S3Request request, Parameters parameters) {
    if (!parameters.values().isEmpty()) {
      for (String name : OVERRIDABLE_HEADERS) {
        responseOverride(parameters, name)
            .ifPresent(it -> request.header(name, RequestFields.toHeaderEncoding(it)));
      }
    }
  }

  /** Whether a URL has {@code response-…} parameters, which override headers of the response. */
  public static boolean hasResponseOverrides(Parameters parameters) {
    return OVERRIDABLE_HEADERS.stream()
        .anyMatch(name -> responseOverride(parameters, name).isPresent());
  }

  private static Optional<String> responseOverride(Parameters parameters, String field) {
    return parameters.get("response-" + field.toLowerCase(Locale.ROOT));
  }

  /**
   * Passes on one stored pair of metadata as a header. A pair that is not valid in S3, as clients
   * of {@code /kv} may store, is left out.
   */
  private static void writeMetadataPair(String encodedPair, BiConsumer<String, String> header) {
    int equals = encodedPair.indexOf('=');
    try {
      String name =
          PercentDecoding.decode(encodedPair.substring(0, Math.max(0, equals)), "metadata");
      String value = PercentDecoding.decode(encodedPair.substring(equals + 1), "metadata");
      if (isValidHeader(name, value)) {
        // A stored value may be text from a URL, and not bytes.
        header.accept(
            METADATA_PREFIX + name,
            value.chars().anyMatch(it -> it > 0xff)
                ? RequestFields.toHeaderEncoding(value)
                : value);
      }
    } catch (KittenException e) {
      // The pair is malformed, so it is not from an S3 client and is left out.
    }
  }
}
