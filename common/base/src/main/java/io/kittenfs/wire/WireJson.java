package io.kittenfs.wire;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.deser.std.StdDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.google.common.base.Utf8;
import io.kittenfs.api.internal.ApiJson;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.legacy.OldJson;
import io.kittenfs.model.Key;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/**
 * The JSON format between nodes, and between nodes and users: names in snake_case, timestamps as
 * ISO-8601 text. Unknown members are ignored, so that nodes of different versions understand each
 * other.
 */
public final class WireJson {
  /** Shared, because a mapper learns each type by reflection. */
  private static final ObjectMapper MAPPER =
      ApiJson.builder()
          // A generator writes many records to one stream.
          .disable(SerializationFeature.FLUSH_AFTER_WRITE_VALUE)
          .addModule(OldJson.module())
          .addModule(new SimpleModule().addDeserializer(ListedKey.class, new ListedKeyReader()))
          .build();

  private static final ObjectReader WITHOUT_TABLE_OF_NAMES =
      MAPPER
          .reader()
          .with(
              JsonFactory.builder().disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES).build());

  private WireJson() {}

  /** Writes a record as UTF-8. */
  public static byte[] write(Object value) {
    try {
      return MAPPER.writeValueAsBytes(value);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("no JSON can be made of a " + value.getClass(), e);
    }
  }

  /** Writes a record as one line of text. */
  public static String text(Object value) {
    return new String(write(value), StandardCharsets.UTF_8);
  }

  /**
   * Reads a record.
   *
   * @throws IOException when the bytes are not JSON, or not a record of this type
   */
  public static <T> T read(byte[] json, Class<T> type) throws IOException {
    return requireRecord(
        MAPPER
            .readerFor(type)
            .withAttribute(ListedKeyReader.SOURCE_BYTES_ATTRIBUTE, json)
            .readValue(json),
        type);
  }

  /**
   * Reads a small record in which ids are the names of members. For each such record, {@link #read}
   * would copy its table of all names that it has met.
   */
  static <T> T readWithIdsAsNames(String json, Class<T> type) throws IOException {
    return requireRecord(WITHOUT_TABLE_OF_NAMES.readValue(json, type), type);
  }

  private static <T> T requireRecord(T value, Class<T> type) throws IOException {
    if (value == null) {
      throw new IOException("null instead of a " + type.getSimpleName());
    }
    return value;
  }

  /**
   * Reads a record that a person or a script wrote. Duplicate members, anything after the record,
   * and bytes that are not UTF-8 are errors.
   *
   * @param formatDescription the expected format, in whole sentences
   * @throws KittenException INVALID_REQUEST with the cause and the expected format
   */
  public static <T> T parse(byte[] json, Class<T> type, String formatDescription) {
    try {
      return readStrictly(json, type);
    } catch (IOException e) {
      throw new KittenException(ErrorCode.INVALID_REQUEST, explain(e, formatDescription), e);
    }
  }

  private static <T> T readStrictly(byte[] json, Class<T> type) throws IOException {
    if (!Utf8.isWellFormed(json)) {
      throw new CharacterCodingException();
    }
    return requireRecord(
        MAPPER
            .readerFor(type)
            .with(JsonParser.Feature.STRICT_DUPLICATE_DETECTION)
            .with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .readValue(json),
        type);
  }

  /**
   * Explains to the sender why JSON could not be read.
   *
   * @param formatDescription the expected format, in whole sentences
   */
  public static String explain(IOException failure, String formatDescription) {
    if (failure instanceof CharacterCodingException) {
      return "This is not UTF-8. Save it as UTF-8. " + formatDescription;
    }
    return failure instanceof JsonParseException wrong
        ? "This is not valid JSON" + describe(wrong) + ". " + formatDescription
        : formatDescription;
  }

  /** Where a document is wrong, and why. */
  private static String describe(JsonParseException failure) {
    String cause = failure.getOriginalMessage();
    return (failure.getLocation() == null ? "" : " in line " + failure.getLocation().getLineNr())
        + ": "
        + (cause.matches("(?s)Unexpected character \\('[/#]'.*")
            ? "JSON has no comments, so remove them"
            : cause);
  }

  /**
   * Writes a document step by step. Closing the generator leaves the stream open.
   *
   * @param indented whether to write indented lines for human readers
   */
  public static JsonGenerator generator(OutputStream stream, boolean indented) throws IOException {
    JsonGenerator out = MAPPER.getFactory().createGenerator(stream);
    out.disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET);
    return indented ? out.setPrettyPrinter(printer()) : out;
  }

  /** Writes JSON as a part of a document, with the same indentation. */
  public static void copy(JsonGenerator out, String json) throws IOException {
    if (out.getPrettyPrinter() == null) {
      out.writeRawValue(json);
      return;
    }
    try (JsonParser in = MAPPER.createParser(json)) {
      in.nextToken();
      out.copyCurrentStructure(in);
    }
  }

  /** The same document in human-readable form, with a line for each member. */
  public static byte[] indented(byte[] document) {
    try {
      return MAPPER.writer(printer()).writeValueAsBytes(MAPPER.readTree(document));
    } catch (IOException e) {
      throw new IllegalArgumentException("not a JSON document", e);
    }
  }

  private static DefaultPrettyPrinter printer() {
    DefaultIndenter lines = new DefaultIndenter("  ", "\n");
    return new DefaultPrettyPrinter().withObjectIndenter(lines).withArrayIndenter(lines);
  }

  /** Reads only the key, and copies the whole entry unchanged from the source. */
  private static final class ListedKeyReader extends StdDeserializer<ListedKey> {
    private static final long serialVersionUID = 1L;

    /** The name of the attribute with the bytes that are being read. */
    static final String SOURCE_BYTES_ATTRIBUTE = "source";

    ListedKeyReader() {
      super(ListedKey.class);
    }

    @Override
    public ListedKey deserialize(JsonParser in, DeserializationContext context) throws IOException {
      int from = (int) in.currentTokenLocation().getByteOffset();
      String key = "";
      boolean isPrefix = false;
      while (in.nextToken() == JsonToken.FIELD_NAME) {
        String name = in.currentName();
        in.nextToken();
        if (name.equals("key") || name.equals("prefix")) {
          key = in.getText();
          isPrefix = name.equals("prefix");
        } else {
          in.skipChildren();
        }
      }
      int to = (int) in.currentLocation().getByteOffset();
      byte[] source = (byte[]) context.getAttribute(SOURCE_BYTES_ATTRIBUTE);
      return new ListedKey(
          Key.of(key), isPrefix, new String(source, from, to - from, StandardCharsets.UTF_8));
    }
  }
}
