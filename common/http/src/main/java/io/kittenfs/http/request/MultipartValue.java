package io.kittenfs.http.request;

import static io.kittenfs.error.KittenException.invalid;

import com.google.common.base.Strings;
import com.google.common.base.Throwables;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.MultiPart;
import org.eclipse.jetty.io.Content;

/**
 * The value in a multipart form: the part named {@code file} or {@code value}. A second value or
 * file is refused, and other fields are read and dropped. Streams with constant memory.
 */
public final class MultipartValue extends MultiPart.AbstractPartsListener {

  private static final int BUFFER_BYTES = 32 * 1024;
  private static final Set<String> IDENTITY_ENCODINGS = Set.of("7bit", "8bit", "binary");
  private static final int MAX_PARTS = 100;
  private static final int MAX_HEADER_BYTES = 16 * 1024;

  private final OutputStream out;
  private boolean inValue;
  private boolean seenValue;
  private int filesAndValues;
  private Exception failure;
  private Throwable parseFailure;
  private String partType;
  private boolean isPartTransferEncoded;
  private String valueType;

  private MultipartValue(OutputStream out) {
    this.out = out;
  }

  /**
   * Reads a whole form.
   *
   * @param contentType of the request, with its boundary
   * @param out where the value's bytes go
   * @return the type of the value; empty for a file whose type is not named
   * @throws KittenException INVALID_REQUEST when the form is malformed, or has no such part or
   *     several
   */
  public static Optional<String> read(InputStream body, String contentType, OutputStream out)
      throws IOException {
    MultipartValue value = new MultipartValue(out);
    MultiPart.Parser parser = parser(contentType, value);
    byte[] buffer = new byte[BUFFER_BYTES];
    for (int read = body.read(buffer); read >= 0; read = body.read(buffer)) {
      parser.parse(Content.Chunk.from(ByteBuffer.wrap(buffer, 0, read), false));
      value.throwIfFailed();
    }
    parser.parse(Content.Chunk.EOF);
    return value.result();
  }

  /**
   * A parser for a form, with limits.
   *
   * @param contentType of the request, with its boundary
   * @throws KittenException INVALID_REQUEST when there is no boundary
   */
  public static MultiPart.Parser parser(String contentType, MultiPart.Parser.Listener parts) {
    MultiPart.Parser parser = new MultiPart.Parser(boundary(contentType), parts);
    parser.setMaxParts(MAX_PARTS);
    // By default the headers of a part have no size limit, and the parser keeps them in memory.
    parser.setPartHeadersMaxLength(MAX_HEADER_BYTES);
    return parser;
  }

  /**
   * Refuses a multipart form without a boundary.
   *
   * @param contentType the Content-Type of a request, which may be no such form
   * @throws KittenException INVALID_REQUEST
   */
  public static void checkType(String contentType) {
    if (MediaTypes.of(contentType).equals(MediaTypes.MULTIPART)) {
      boundary(contentType);
    }
  }

  /**
   * Extracts the boundary from a Content-Type. The parameter's name may be in upper or lower case,
   * whereas Jetty's own method accepts only one spelling.
   */
  private static String boundary(String contentType) {
    Map<String, String> parameters = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    try {
      HttpField.getValueParameters(contentType, parameters);
    } catch (IllegalArgumentException e) {
      // An unclosed quote.
      parameters.clear();
    }
    String boundary = parameters.get("boundary");
    if (boundary == null || boundary.isEmpty()) {
      throw invalid(
          "The multipart form names no boundary. With curl, use -F and set no Content-Type"
              + " yourself.");
    }
    return boundary;
  }

  private void throwIfFailed() throws IOException {
    if (failure != null) {
      Throwables.throwIfInstanceOf(failure, IOException.class);
      Throwables.throwIfUnchecked(failure);
    }
    if (parseFailure != null) {
      throw new KittenException(
          ErrorCode.INVALID_REQUEST,
          "The multipart form is malformed or incomplete. Nothing was stored; send it again.",
          parseFailure);
    }
  }

  private Optional<String> result() throws IOException {
    throwIfFailed();
    if (!seenValue) {
      throw invalid(
          "The multipart form has no part named file or value. Use -F file=@FILE or -F value=TEXT.");
    }
    return Optional.ofNullable(valueType);
  }

  @Override
  public void onPartBegin() {
    partType = null;
    isPartTransferEncoded = false;
  }

  @Override
  public void onPartHeader(String name, String value) {
    super.onPartHeader(name, value);
    if (name.equalsIgnoreCase("Content-Type")) {
      partType = value;
    }
    isPartTransferEncoded |=
        name.equalsIgnoreCase("Content-Transfer-Encoding")
            && !IDENTITY_ENCODINGS.contains(value.strip().toLowerCase(Locale.ROOT));
  }

  @Override
  public void onPartHeaders() {
    boolean isNamedValue = "file".equals(getName()) || "value".equals(getName());
    inValue = !seenValue && isNamedValue;
    if ((isNamedValue || !Strings.isNullOrEmpty(getFileName())) && ++filesAndValues > 1) {
      failure =
          invalid(
              "The form has more than one file or value, but a key has only one. Send each in its own request, with -T FILE. Nothing was stored.");
    } else if (inValue) {
      seenValue = true;
      if (isPartTransferEncoded) {
        failure =
            invalid(
                "The part's Content-Transfer-Encoding is not supported (RFC 7578, section 4.7)."
                    + " Send its bytes as they are; nothing was stored.");
      }
      boolean isFile = getFileName() != null;
      valueType =
          Optional.ofNullable(partType)
              .filter(type -> !type.isBlank())
              .orElse(isFile ? null : MediaTypes.TEXT);
    }
  }

  @Override
  public void onPartContent(Content.Chunk chunk) {
    if (inValue) {
      write(chunk.getByteBuffer());
    }
  }

  /**
   * Writes a piece of the value. A failure is stored and thrown after parsing, because the parser
   * would wrap an exception that is thrown here.
   */
  private void write(ByteBuffer content) {
    if (failure != null) {
      return;
    }
    byte[] bytes = new byte[content.remaining()];
    content.duplicate().get(bytes);
    try {
      out.write(bytes);
    } catch (IOException | RuntimeException e) {
      failure = e;
    }
  }

  @Override
  public void onPart(String name, String fileName, HttpFields headers) {
    inValue = false;
  }

  @Override
  public void onFailure(Throwable cause) {
    parseFailure = cause;
  }
}
