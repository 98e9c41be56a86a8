package io.kittenfs.store.keys;

import static io.kittenfs.error.KittenException.invalid;

import com.google.common.hash.HashCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.JsonBodies;
import io.kittenfs.http.request.FormField;
import io.kittenfs.http.request.LimitedOutput;
import io.kittenfs.http.request.MediaTypes;
import io.kittenfs.http.request.MultipartValue;
import io.kittenfs.keys.PutOptions;
import io.kittenfs.keys.ReplayableBody;
import io.kittenfs.model.Key;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.store.blob.ValueWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * Reads the value from the body of a PUT, by the rules in the API documentation. Streams with
 * constant memory. Safe for use by many threads.
 */
public final class BodyRules {
  private static final byte[] VALUE_FIELD = "value=".getBytes(StandardCharsets.US_ASCII);
  private static final String FILE_FIELD = "file=";
  private static final int BUFFER_BYTES = 16 << 10;
  private static final int MAX_NAME_BYTES = 4096;

  private final long maximumBytes;

  /** Whether {@code file=} in a form names a file of this machine. */
  private final boolean hasImports;

  /** The directory of the files that may be imported; if empty, imports are refused. */
  private final Optional<ImportDirectory> imports;

  /**
   * Limits the MD5 and SHA-256 computations of large values on other threads: two for each core,
   * except for one core that receives.
   */
  private final Semaphore digestThreadPermits =
      new Semaphore(2 * (Runtime.getRuntime().availableProcessors() - 1));

  private BodyRules(long maximumBytes, boolean hasImports, Optional<ImportDirectory> imports) {
    this.hasImports = hasImports;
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
    return new BodyRules(maximumBytes, true, directory);
  }

  /**
   * Returns these rules without file imports: a form that begins with {@code file=} is then stored
   * like any other body.
   */
  public BodyRules withoutImports() {
    return new BodyRules(maximumBytes, false, Optional.empty());
  }

  /**
   * Streams the value in a body into a writer, which the caller finishes.
   *
   * @param key its extension gives the type when the client names none
   * @return the header fields of the value, with a content type
   * @throws KittenException INVALID_REQUEST when the body is malformed or breaks off,
   *     VALUE_TOO_LARGE, FORBIDDEN when it names a file that may not be imported, or what the
   *     writer throws
   */
  RepresentationFields write(Key key, PutOptions options, ReplayableBody body, ValueWriter writer)
      throws IOException {
    RepresentationFields fields = options.fields();
    String contentType = fields.contentType().orElse("");
    writer.digestOnOtherCores(digestThreadPermits);
    body.source().ifPresent(writer::setSource);
    body.checkedSha256().ifPresent(writer::useCheckedDigest);
    try (DigestCheck digests = newDigestCheck(options, writer::digest, body.checkedMd5())) {
      GuessedType guess = new GuessedType(writer);
      OutputStream out = digests.digestingValue(new LimitedOutput(guess, maximumBytes));
      Optional<String> type =
          switch (options.isForm() ? MediaTypes.of(contentType) : "") {
            case MediaTypes.FORM -> readForm(body, digests, out, guess, writer);
            case MediaTypes.MULTIPART ->
                MultipartValue.read(digests.digestingBody(body.stream()), contentType, out);
            default -> {
              refuseTooLarge(body.contentLength(), writer);
              body.writeTo(digests.digestingBody(out));
              yield fields.contentType();
            }
          };
      return digests.verify(fields.withType(type.orElseGet(() -> guess.guessFor(key.text()))));
    }
  }

  /** Starts a {@link DigestCheck}, which shares the cores with those of other values. */
  DigestCheck newDigestCheck(
      PutOptions options, Supplier<byte[]> sha256, Optional<HashCode> knownMd5) {
    return new DigestCheck(options, sha256, knownMd5, digestThreadPermits);
  }

  /** Reads an urlencoded form; returns the type of its value, if known. */
  private Optional<String> readForm(
      ReplayableBody form,
      DigestCheck digests,
      OutputStream out,
      GuessedType guess,
      ValueWriter writer)
      throws IOException {
    // Percent-encoding at most triples the length of a value.
    boolean isTooLong = (form.contentLength() - VALUE_FIELD.length) / 3 > maximumBytes;
    if (isTooLong && form.contentLength() > FILE_FIELD.length() + MAX_NAME_BYTES) {
      throw LimitedOutput.tooLarge(maximumBytes);
    }
    InputStream body = digests.digestingBody(form.stream());
    byte[] start = body.readNBytes(VALUE_FIELD.length);
    if (Arrays.equals(start, VALUE_FIELD)) {
      FormField.decode(body, out);
      return Optional.of(MediaTypes.TEXT);
    }
    InputStream whole = new SequenceInputStream(new ByteArrayInputStream(start), body);
    if (hasImports && new String(start, StandardCharsets.US_ASCII).startsWith(FILE_FIELD)) {
      ImportDirectory directory = imports.orElseThrow(ImportDirectory::notConfigured);
      whole.skipNBytes(FILE_FIELD.length());
      return Optional.of(guess.guessFor(importFile(whole, directory, out)));
    }
    refuseTooLarge(form.contentLength(), writer);
    copy(form.contentLength(), whole, out);
    return Optional.empty();
  }

  /** Copies the file that a form names to the output, and returns the name of the file. */
  private static String importFile(InputStream form, ImportDirectory directory, OutputStream out)
      throws IOException {
    byte[] encoded = form.readNBytes(MAX_NAME_BYTES + 1);
    if (encoded.length > MAX_NAME_BYTES) {
      throw invalid("The file name is too long. Send the file with -T.");
    }
    ByteArrayOutputStream decoded = new ByteArrayOutputStream();
    FormField.decode(new ByteArrayInputStream(encoded), decoded);
    String name =
        JsonBodies.text(
            decoded.toByteArray(), "The file name is not valid UTF-8. Send the file with -T.");
    try (InputStream file = directory.open(name)) {
      file.transferTo(out);
    }
    return name;
  }

  private void refuseTooLarge(long length, ValueWriter writer) {
    checkSize(length);
    writer.expect(length);
  }

  /** Refuses a value that is too large. */
  void checkSize(long length) {
    if (length > maximumBytes) {
      throw LimitedOutput.tooLarge(maximumBytes);
    }
  }

  /**
   * Copies a body with a buffer no larger than the body: most bodies are small, and clearing a
   * large buffer costs more than copying them.
   */
  private static void copy(long length, InputStream in, OutputStream out) throws IOException {

    byte[] buffer =
        new byte[length < 0 ? BUFFER_BYTES : (int) Math.max(1, Math.min(BUFFER_BYTES, length))];
    for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
      out.write(buffer, 0, read);
    }
  }
}
