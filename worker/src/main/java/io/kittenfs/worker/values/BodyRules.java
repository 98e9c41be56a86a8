package io.kittenfs.worker.values;

import io.kittenfs.api.MediaTypes;
import io.kittenfs.api.MultipartValue;
import io.kittenfs.api.PutHead;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.request.BodySource;
import io.kittenfs.http.request.FormField;
import io.kittenfs.http.request.LimitedOutput;
import io.kittenfs.model.Key;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.store.blob.ValueWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/**
 * Reads the value from the body of a PUT, by the rules in the API documentation. Streams with
 * constant memory. Safe for use by many threads.
 */
public final class BodyRules {
  private static final byte[] VALUE_FIELD = "value=".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] FILE_FIELD = "file=".getBytes(StandardCharsets.US_ASCII);
  private static final int BUFFER_BYTES = 64 * 1024;
  private static final int MAX_NAME_BYTES = 4096;

  /** Whether a form may import a file of this machine, and from where. */
  private sealed interface Imports {
    /** {@code file=} has no special meaning. */
    record Unknown() implements Imports {}

    /** {@code file=} names a file, but this node has no import directory. */
    record Closed() implements Imports {}

    /** {@code file=} names a file of this directory. */
    record From(ImportDirectory directory) implements Imports {}
  }

  private final long maximumBytes;
  private final Imports imports;

  /** For the MD5s of large values. */
  private final Semaphore cores = new Semaphore(Runtime.getRuntime().availableProcessors() - 1);

  private BodyRules(long maximumBytes, Imports imports) {
    this.maximumBytes = maximumBytes;
    this.imports = imports;
  }

  /**
   * Rules under which a form that begins with {@code file=} imports a file of this machine.
   *
   * @param maximumBytes the largest value that is accepted
   * @param directory the import directory; without one, such a form is refused
   */
  public static BodyRules withImports(long maximumBytes, Optional<ImportDirectory> directory) {
    return new BodyRules(
        maximumBytes, directory.<Imports>map(Imports.From::new).orElseGet(Imports.Closed::new));
  }

  /**
   * Rules under which a form that begins with {@code file=} is a body like any other.
   *
   * @param maximumBytes the largest value that is accepted
   */
  public static BodyRules withoutImports(long maximumBytes) {
    return new BodyRules(maximumBytes, new Imports.Unknown());
  }

  /** These rules without imports. */
  public BodyRules withoutImports() {
    return withoutImports(maximumBytes);
  }

  /**
   * Streams the value in a request into a writer, which the caller finishes.
   *
   * @param head of the request
   * @param key the key of the value; its extension gives the type when the client names none
   * @param body where the body comes from
   * @return the header fields of the value, with a content type
   * @throws KittenException INVALID_REQUEST when the body is missing, malformed or breaks off,
   *     VALUE_TOO_LARGE, FORBIDDEN when it names a file that may not be imported, or what the
   *     writer throws
   */
  public RepresentationFields read(
      Exchange exchange, PutHead head, Key key, BodySource body, ValueWriter writer)
      throws IOException {
    RepresentationFields fields = head.fields();
    String contentType = fields.contentType().orElse("");
    try (DigestCheck digests = new DigestCheck(head, cores)) {
      GuessedType guess = new GuessedType(writer);
      OutputStream out = digests.value(new LimitedOutput(guess, maximumBytes));
      BodySource checked = () -> digests.body(body.open());
      Optional<String> type =
          switch (MediaTypes.of(contentType)) {
            case MediaTypes.FORM -> readForm(exchange, checked, out, guess);
            case MultipartValue.TYPE -> MultipartValue.read(checked.open(), contentType, out);
            default -> {
              readAll(exchange, checked, out);
              yield fields.contentType();
            }
          };
      return digests.verify(fields.withType(type.orElseGet(() -> guess.of(key.text()))));
    }
  }

  /**
   * Streams the body into a writer as it is, even if it has the type of a form.
   *
   * @return the header fields of the value, with a content type
   * @throws KittenException as {@link #read} does
   */
  public RepresentationFields readRaw(
      Exchange exchange, PutHead head, BodySource body, ValueWriter writer) throws IOException {
    try (DigestCheck digests = new DigestCheck(head, cores)) {
      OutputStream out = digests.value(new LimitedOutput(writer, maximumBytes));
      readAll(exchange, () -> digests.body(body.open()), out);
      return digests.verify(typed(head));
    }
  }

  /** Writes parts into one value, as {@link #readRaw} does with a body. */
  RepresentationFields join(PutHead head, JoinedParts parts, ValueWriter writer)
      throws IOException {
    try (DigestCheck digests = new DigestCheck(head, cores)) {
      parts.writeTo(digests.value(new LimitedOutput(writer, maximumBytes)));
      return digests.verify(typed(head));
    }
  }

  private static RepresentationFields typed(PutHead head) {
    RepresentationFields fields = head.fields();
    return fields.contentType().isPresent() ? fields : fields.withType(MediaTypes.BYTES);
  }

  private void readAll(Exchange exchange, BodySource body, OutputStream out) throws IOException {
    refuseTooLarge(exchange);
    copy(body.open(), out, bufferBytes(exchange));
  }

  /** Reads an urlencoded form; returns the type of its value, if known. */
  private Optional<String> readForm(
      Exchange exchange, BodySource source, OutputStream out, GuessedType guess)
      throws IOException {
    // Percent-encoding at most triples the length of a value.
    boolean isTooLong = (exchange.contentLength() - VALUE_FIELD.length) / 3 > maximumBytes;
    if (isTooLong && exchange.contentLength() > FILE_FIELD.length + MAX_NAME_BYTES) {
      throw LimitedOutput.tooLarge(maximumBytes);
    }
    InputStream body = source.open();
    byte[] start = body.readNBytes(VALUE_FIELD.length);
    if (Arrays.equals(start, VALUE_FIELD)) {
      FormField.decode(body, out);
      return Optional.of(MediaTypes.TEXT);
    }
    boolean namesFile = startsWith(start, FILE_FIELD);
    if (namesFile && imports instanceof Imports.Closed) {
      throw ImportDirectory.notConfigured();
    }
    InputStream whole = new SequenceInputStream(new ByteArrayInputStream(start), body);
    if (namesFile && imports instanceof Imports.From from) {
      whole.skipNBytes(FILE_FIELD.length);
      return Optional.of(guess.of(importFile(whole, from.directory(), out)));
    }
    refuseTooLarge(exchange);
    copy(whole, out, bufferBytes(exchange));
    return Optional.empty();
  }

  private static boolean startsWith(byte[] bytes, byte[] prefix) {
    return bytes.length >= prefix.length
        && Arrays.equals(bytes, 0, prefix.length, prefix, 0, prefix.length);
  }

  /** Returns the name of the file. */
  private static String importFile(InputStream form, ImportDirectory directory, OutputStream out)
      throws IOException {
    byte[] encoded = form.readNBytes(MAX_NAME_BYTES + 1);
    if (encoded.length > MAX_NAME_BYTES) {
      throw invalid("The file name is too long. Send the file with -T.");
    }
    ByteArrayOutputStream decoded = new ByteArrayOutputStream();
    FormField.decode(new ByteArrayInputStream(encoded), decoded);
    String name = fileName(decoded.toByteArray());
    try (InputStream file = directory.open(name)) {
      copy(file, out, BUFFER_BYTES);
    }
    return name;
  }

  private static String fileName(byte[] name) {
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(name)).toString();
    } catch (CharacterCodingException e) {
      throw new KittenException(
          ErrorCode.INVALID_REQUEST, "The file name is not valid UTF-8. Send the file with -T.", e);
    }
  }

  private void refuseTooLarge(Exchange exchange) {
    if (exchange.contentLength() > maximumBytes) {
      throw LimitedOutput.tooLarge(maximumBytes);
    }
  }

  /**
   * The buffer is no larger than the body: most bodies are small, and clearing a large buffer costs
   * more than they do.
   */
  private static int bufferBytes(Exchange exchange) {
    long length = exchange.contentLength();
    return length < 0 ? BUFFER_BYTES : (int) Math.max(1, Math.min(BUFFER_BYTES, length));
  }

  private static void copy(InputStream in, OutputStream out, int bufferBytes) throws IOException {
    byte[] buffer = new byte[bufferBytes];
    for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
      out.write(buffer, 0, read);
    }
  }

  private static KittenException invalid(String detail) {
    return new KittenException(ErrorCode.INVALID_REQUEST, detail);
  }
}
