package io.kittenfs.kv;

import static io.kittenfs.error.KittenException.invalid;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.common.base.Utf8;
import io.kittenfs.access.http.KeyActions;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.RequestHeaders;
import io.kittenfs.http.request.Conditions;
import io.kittenfs.http.request.MediaTypes;
import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.keys.KeyCall;
import io.kittenfs.kv.move.KeyMove;
import io.kittenfs.kv.request.TimeToLive;
import io.kittenfs.model.Key;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.VersionId;
import io.kittenfs.model.bucket.ClusterSettings;
import io.kittenfs.model.history.Removal;
import io.kittenfs.wire.KvProtocol;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * One parsed line of a batch, such as {@code {"put": "mood", "value": "happy", "ttl": "10m"}}.
 * Immutable; the bytes must not be changed.
 *
 * @param method the HTTP method of the equivalent request: GET, PUT, DELETE, or POST for an undo
 * @param key the key
 * @param ttl as in {@code ?ttl=}
 * @param headers header fields of the request; the case of their names does not matter
 * @param body the value of a PUT; empty otherwise
 * @param removal what a DELETE removes: chosen as by {@code ?forever=}, {@code ?held=} and {@code
 *     ?since=}, or one old version
 * @param holds whether the deleted value is held, as with {@code ?hold=}
 * @param version as in {@code ?version=}
 * @param move present for a move, whose method is DELETE because its key is the source
 */
record BatchLine(
    String method,
    Key key,
    Optional<String> ttl,
    Map<String, String> headers,
    byte[] body,
    Removal removal,
    boolean holds,
    Optional<VersionId> version,
    Optional<KeyMove> move) {
  /** The largest value that a line puts or gets. */
  static final int MAX_VALUE_BYTES = 1 << 20;

  /**
   * The most JSON tokens in a line, which is more than any valid line needs. It bounds memory,
   * because even tiny tokens each take some.
   */
  private static final int MAX_JSON_TOKENS = 64;

  private static final String NOT_ONE_OBJECT_MESSAGE =
      "Each line must be one JSON object, such as {\"get\": \"KEY\"}. With curl, use --data-binary"
          + " @FILE, which keeps the lines of a file.";

  private static final List<String> REQUEST_KINDS = List.of("get", "put", "delete", "undo", "move");

  /** Members of a line that become header fields of the request. */
  private static final Map<String, String> HEADERS_BY_MEMBER =
      Map.of(
          "content_type", "Content-Type", "if_match", "If-Match", "if_none_match", "If-None-Match");

  private static final Map<String, List<String>> ALLOWED_MEMBERS_BY_REQUEST =
      Map.of(
          "get",
          List.of(),
          "put",
          List.of("value", "base64", "content_type", "ttl", "if_match", "if_none_match"),
          "delete",
          List.of("if_match", "if_none_match", "forever", "held", "hold", "since", "version"),
          "undo",
          List.of("if_match", "if_none_match", "version"),
          "move",
          Stream.concat(Stream.of("if_match"), KeyMove.PARAMETERS.stream()).toList());

  /** Refuses duplicate members and a second object, which would be dropped silently. */
  private static final ObjectReader READER =
      JsonMapper.builder(
              JsonFactory.builder()
                  .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                  .streamReadConstraints(
                      StreamReadConstraints.builder().maxTokenCount(MAX_JSON_TOKENS).build())
                  .build())
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build()
          .readerFor(JsonNode.class);

  /**
   * Reads a line.
   *
   * @throws KittenException INVALID_REQUEST when the line is invalid, VALUE_TOO_LARGE
   */
  static BatchLine parse(byte[] json) {
    JsonNode line = parseObject(json);
    List<String> requests = REQUEST_KINDS.stream().filter(line::has).toList();
    if (requests.size() != 1) {
      throw invalid(
          "Name the key with exactly one of \"get\", \"put\", \"delete\", \"undo\" and \"move\".");
    }
    String request = requests.get(0);
    Key key = Key.of(textMember(line, request));
    Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    Optional<String> ttl = Optional.empty();
    for (String name : (Iterable<String>) line::fieldNames) {
      if (!name.equals(request) && !ALLOWED_MEMBERS_BY_REQUEST.get(request).contains(name)) {
        throw invalid(
            "A line with \""
                + request
                + "\" has no \""
                + name
                + "\"; allowed are "
                + ALLOWED_MEMBERS_BY_REQUEST.get(request)
                + ".");
      }
      if (HEADERS_BY_MEMBER.containsKey(name)) {
        headers.put(HEADERS_BY_MEMBER.get(name), headerValueMember(line, name));
      } else if (name.equals("ttl")) {
        boolean isSeconds = line.get(name).isIntegralNumber();
        ttl = Optional.of(isSeconds ? line.get(name).asText() : textMember(line, name));
      }
    }
    byte[] body = request.equals("put") ? value(line, headers) : new byte[0];
    String method =
        switch (request) {
          case "undo" -> "POST";
          case "move" -> "DELETE";
          default -> request.toUpperCase(Locale.ROOT);
        };
    Optional<VersionId> version =
        optionalTextMember(line, KvProtocol.VERSION_PARAMETER).map(VersionId::of);
    Removal removal = removal(line, version.filter(any -> request.equals("delete")));
    return new BatchLine(
        method,
        key,
        ttl,
        headers,
        body,
        removal,
        booleanMember(line, KvProtocol.HOLD_PARAMETER),
        version,
        request.equals("move") ? Optional.of(move(key, line)) : Optional.empty());
  }

  private static KeyMove move(Key from, JsonNode line) {
    return KvMove.parse(
        from,
        optionalTextMember(line, "if_match"),
        name -> optionalTextMember(line, name),
        name -> booleanMember(line, name));
  }

  private static Removal removal(JsonNode line, Optional<VersionId> oldVersion) {
    Removal removal =
        TimeParameters.removal(
            booleanMember(line, KvProtocol.DELETE_FOREVER_PARAMETER),
            booleanMember(line, KvProtocol.HELD_PARAMETER),
            optionalTextMember(line, PrefixOperations.SINCE_PARAMETER));
    if (oldVersion.isPresent()) {
      TimeParameters.requireOrdinaryDeletion(removal, KvProtocol.VERSION_PARAMETER);
      removal = Removal.ofOldVersion(oldVersion.get());
    }
    if (booleanMember(line, KvProtocol.HOLD_PARAMETER)) {
      TimeParameters.requireOrdinaryDeletion(removal, KvProtocol.HOLD_PARAMETER);
    }
    return removal;
  }

  KeyActions actions() {
    return ttl.isEmpty() && !holds && removal.equals(Removal.OF_PRESENT_VALUE)
        ? KeyActions.of(method)
        : KeyActions.WRITE;
  }

  /** Whether this line refers to a former value of its key. */
  boolean usesHistory() {
    return isUndo() || version.isPresent();
  }

  boolean isUndo() {
    return method.equals("POST");
  }

  /**
   * The call that runs this line.
   *
   * @param maxBytes the size of the largest value that a get returns
   * @throws KittenException the refusal that the line would get as a request of its own
   */
  KeyCall toKeyCall(ChangeOptions change, int maxBytes, ClusterSettings rules) {
    if (change.holds() && (!removal.equals(Removal.OF_PRESENT_VALUE) || isUndo() || holds)) {
      throw new KittenException(
          ErrorCode.FORBIDDEN,
          "The right safe_write allows neither \"undo\" nor \"forever\". Nothing was changed.");
    }
    RequestHeaders fields = name -> Stream.ofNullable(headers.get(name)).toList();
    return switch (method) {
      case "GET" -> new KeyCall.Read(key, maxBytes);
      case "PUT" ->
          new KeyCall.Put(
              key,
              change.when(Conditions.ofPut(fields)),
              RepresentationFields.checked(headers),
              TimeToLive.of(ttl),
              body);
      case "DELETE" ->
          new KeyCall.Delete(
              key,
              (holds ? StepCalls.optionsKeepingValue(change, key, rules) : change)
                  .when(
                      headers.containsKey("If-None-Match")
                          ? Conditions.ofPut(fields)
                          : Conditions.ofChange(fields)),
              removal);
      default -> new KeyCall.Undo(key, change.when(Conditions.ofPut(fields)), version);
    };
  }

  private static boolean booleanMember(JsonNode line, String name) {
    if (line.has(name) && !line.get(name).isBoolean()) {
      throw invalid("\"" + name + "\" must be true or false.");
    }
    return line.path(name).asBoolean();
  }

  private static JsonNode parseObject(byte[] json) {
    if (!Utf8.isWellFormed(json)) {
      throw invalid("The line is not UTF-8. Save the file as UTF-8.");
    }
    try {
      JsonNode line = READER.readValue(json);
      if (line.isObject()) {
        return line;
      }
    } catch (IOException e) {
      throw invalid(WireJson.explain(e, NOT_ONE_OBJECT_MESSAGE));
    }
    throw invalid(NOT_ONE_OBJECT_MESSAGE);
  }

  private static Optional<String> optionalTextMember(JsonNode line, String name) {
    return line.has(name) ? Optional.of(textMember(line, name)) : Optional.empty();
  }

  private static String textMember(JsonNode line, String name) {
    if (!line.get(name).isTextual()) {
      throw invalid("\"" + name + "\" must be a string.");
    }
    return line.get(name).textValue();
  }

  /**
   * Reads a member that becomes a header field. The field may be sent to another node, so it must
   * not contain a line end.
   */
  private static String headerValueMember(JsonNode line, String name) {
    String value = textMember(line, name).strip();
    if (value.isEmpty()
        || !value.chars().allMatch(character -> character >= ' ' && character <= '~')) {
      throw invalid("\"" + name + "\" may contain only visible ASCII characters and spaces.");
    }
    return value;
  }

  private static byte[] value(JsonNode line, Map<String, String> headers) {
    if (line.has("value") == line.has("base64")) {
      throw invalid("A put needs either \"value\", a string, or \"base64\".");
    }
    if (MediaTypes.isForm(headers.getOrDefault("Content-Type", ""))) {
      throw invalid("\"content_type\" must not be that of a form.");
    }
    byte[] value =
        line.has("value")
            ? utf8(textMember(line, "value"))
            : decodeBase64(textMember(line, "base64"));
    if (value.length > MAX_VALUE_BYTES) {
      throw new KittenException(
          ErrorCode.VALUE_TOO_LARGE,
          "A value in a batch has at most "
              + MAX_VALUE_BYTES
              + " bytes. Send larger ones with PUT /kv/KEY.");
    }
    if (line.has("value")) {
      headers.putIfAbsent("Content-Type", MediaTypes.TEXT);
    }

    return value;
  }

  private static byte[] utf8(String text) {
    try {
      ByteBuffer bytes = StandardCharsets.UTF_8.newEncoder().encode(CharBuffer.wrap(text));
      byte[] utf8 = new byte[bytes.remaining()];
      bytes.get(utf8);
      return utf8;
    } catch (CharacterCodingException e) {
      throw invalid("\"value\" contains half of a surrogate pair. Send its bytes as \"base64\".");
    }
  }

  private static byte[] decodeBase64(String base64) {
    try {
      return Base64.getDecoder().decode(base64);
    } catch (IllegalArgumentException e) {
      throw invalid("\"base64\" is not valid Base64.");
    }
  }
}
