package io.kittenfs.s3.body;

import io.kittenfs.http.request.MultipartValue;
import io.kittenfs.s3.protocol.S3Error;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.MultiPart;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.util.BufferUtil;

/**
 * An HTML form that uploads a file: its fields, which come first, and then the file as a stream. A
 * second file is refused, and other fields after the file are ignored. Used by one thread.
 */
public final class Form {
  /** The field with the conditions that were signed. */
  public static final String POLICY_FIELD = "policy";

  private static final int BUFFER_BYTES = 32 << 10;

  /** The most bytes that a form may have before its file. */
  private static final int MAX_HEAD_BYTES = 64 << 10;

  private final InputStream body;
  private final MultiPart.Parser parser;
  private final byte[] buffer = new byte[BUFFER_BYTES];
  private final Map<String, String> fields = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
  private final ByteArrayOutputStream field = new ByteArrayOutputStream();

  /** The bytes of the file that were parsed and not yet read. */
  private final Deque<ByteBuffer> unreadFileChunks = new ArrayDeque<>();

  private ParsePosition position = ParsePosition.BEFORE_FILE;
  private String fileName = "";
  private boolean isMalformed;
  private boolean hasSecondFile;

  private enum ParsePosition {
    BEFORE_FILE,
    IN_FILE,
    AFTER_FILE
  }

  /**
   * @param contentType of the request, with its boundary
   */
  public Form(InputStream body, String contentType) {
    this.body = body;
    this.parser = MultipartValue.parser(contentType, new PartsListener());
  }

  /**
   * Reads the form up to its file.
   *
   * @throws S3Error when it is malformed, or has no file
   */
  public void readFields() throws IOException {
    for (int bytes = 0; position == ParsePosition.BEFORE_FILE; bytes += parseMore()) {
      if (bytes > MAX_HEAD_BYTES) {
        throw new S3Error(
            400,
            "MaxPostPreDataLengthExceededError",
            "The fields before the one named file are longer than " + MAX_HEAD_BYTES + " bytes.");
      }
    }
  }

  /** Reads and parses more of the body, and returns the number of bytes read. */
  private int parseMore() throws IOException {
    int read = body.read(buffer);
    parser.parse(
        read < 0 ? Content.Chunk.EOF : Content.Chunk.from(ByteBuffer.wrap(buffer, 0, read), false));
    if (position != ParsePosition.AFTER_FILE && (isMalformed || read < 0)) {
      throw new S3Error(
          400,
          "MalformedPOSTRequest",
          "The form is incomplete or has no field named file. Nothing was stored.");
    }
    return read;
  }

  /** The fields before the file, by name in any case. */
  public Map<String, String> fields() {
    return Collections.unmodifiableMap(fields);
  }

  public Optional<String> field(String name) {
    return Optional.ofNullable(fields.get(name));
  }

  /**
   * A field that the form must have.
   *
   * @throws S3Error when it is missing
   */
  public String requiredField(String name) {
    return field(name)
        .orElseThrow(
            () -> S3Error.invalid("The form needs a field named " + name + ", before the file."));
  }

  /** The name of the file without its folders; empty if it has none. */
  public String fileName() {
    return fileName.substring(Math.max(fileName.lastIndexOf('/'), fileName.lastIndexOf('\\')) + 1);
  }

  /**
   * Reads from the file, as {@link InputStream#read(byte[], int, int)} does.
   *
   * @throws S3Error when the form breaks off
   */
  public int readFile(byte[] bytes, int offset, int maxBytes) throws IOException {
    while (unreadFileChunks.isEmpty()) {
      if (position == ParsePosition.AFTER_FILE) {
        requireNoSecondFile();
        return -1;
      }
      parseMore();
    }
    ByteBuffer next = unreadFileChunks.getFirst();
    int count = Math.min(maxBytes, next.remaining());
    next.get(bytes, offset, count);
    if (!next.hasRemaining()) {
      unreadFileChunks.removeFirst();
    }
    return count;
  }

  /** Reads the rest of the form, before the file is stored. */
  private void requireNoSecondFile() throws IOException {
    for (int bytes = 0, read = 0; read >= 0 && !hasSecondFile; bytes += read) {
      if (bytes > MAX_HEAD_BYTES) {
        throw S3Error.invalid(
            "The fields after the file are longer than "
                + MAX_HEAD_BYTES
                + " bytes. Nothing was stored.");
      }
      read = parseMore();
    }
    if (hasSecondFile) {
      throw new S3Error(
          400,
          "IncorrectNumberOfFilesInPostRequest",
          "The form has more than one file. Post each in its own request. Nothing was stored.");
    }
  }

  private final class PartsListener extends MultiPart.AbstractPartsListener {
    @Override
    public void onPartHeaders() {
      hasSecondFile |= position == ParsePosition.AFTER_FILE && "file".equalsIgnoreCase(getName());
      if (position == ParsePosition.BEFORE_FILE && "file".equalsIgnoreCase(getName())) {
        position = ParsePosition.IN_FILE;
        fileName = Optional.ofNullable(getFileName()).orElse("");
      }
    }

    @Override
    public void onPartContent(Content.Chunk chunk) {
      byte[] bytes = BufferUtil.toArray(chunk.getByteBuffer().duplicate());
      if (position == ParsePosition.BEFORE_FILE) {
        field.writeBytes(bytes);
      } else if (position == ParsePosition.IN_FILE && bytes.length > 0) {
        unreadFileChunks.add(ByteBuffer.wrap(bytes));
      }
    }

    @Override
    public void onPart(String name, String unusedFileName, HttpFields headers) {
      if (position != ParsePosition.BEFORE_FILE) {
        position = ParsePosition.AFTER_FILE;
      } else if (name != null) {
        fields.merge(
            name, field.toString(StandardCharsets.UTF_8), (one, other) -> one + "," + other);
      }
      field.reset();
    }

    @Override
    public void onFailure(Throwable cause) {
      isMalformed = true;
    }
  }
}
