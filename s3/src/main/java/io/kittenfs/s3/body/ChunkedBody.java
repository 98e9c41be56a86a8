package io.kittenfs.s3.body;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import io.kittenfs.s3.protocol.S3Error;
import io.kittenfs.s3.protocol.Signer;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/**
 * The content of a body in chunks, as AWS signs them ({@code Content-Encoding: aws-chunked}).
 * Checks the signature of each chunk at its end, and the signature of the trailers before it
 * reports the end of the content. Used by one thread.
 */
final class ChunkedBody extends BulkInput {
  private static final int MAX_LINE_BYTES = 1_024;
  private static final int MAX_TRAILERS = 16;

  private final InputStream in;
  private final Signer signer;
  private final boolean isSigned;
  private final Checks checks;
  private String signature;
  private String claimedSignature = "";
  private Hasher hasher = Hashing.sha256().newHasher();
  private long bytesLeftInChunk;
  private boolean hasBegun;
  private boolean hasEnded;

  /**
   * @param isSigned whether each chunk has a signature
   * @param checks receives the checksums in the trailers
   */
  ChunkedBody(InputStream in, Signer signer, boolean isSigned, Checks checks) {
    this.in = new BufferedInputStream(in);
    this.signer = signer;
    this.isSigned = isSigned && signer.isKnown();
    this.checks = checks;
    this.signature = signer.signature();
  }

  @Override
  public int read(byte[] bytes, int offset, int length) throws IOException {
    if (bytesLeftInChunk == 0 && !hasEnded) {
      nextChunk();
    }
    if (hasEnded) {
      return -1;
    }
    int read = in.read(bytes, offset, (int) Math.min(length, bytesLeftInChunk));
    if (read < 0) {
      throw incompleteBodyError();
    }
    if (isSigned) {
      hasher.putBytes(bytes, offset, read);
    }
    bytesLeftInChunk -= read;
    return read;
  }

  private void nextChunk() throws IOException {
    if (hasBegun) {
      checkChunk();
      if (!readLine().isEmpty()) {
        throw malformedBodyError();
      }
    }
    hasBegun = true;
    String head = readLine();
    int semicolon = head.indexOf(';');
    String size = semicolon < 0 ? head : head.substring(0, semicolon);
    if (!size.matches("[0-9a-fA-F]{1,15}")) {
      throw malformedBodyError();
    }
    bytesLeftInChunk = Long.parseLong(size, 16);
    claimedSignature = head.substring(semicolon + 1).replaceFirst("^chunk-signature=", "");
    if (bytesLeftInChunk == 0) {
      checkChunk();
      readTrailers();
      hasEnded = true;
    }
  }

  private void checkChunk() {
    if (isSigned) {
      String expected = signer.signChunk(signature, hasher.hash().toString());
      requireSame(expected, claimedSignature);
      signature = expected;
      hasher = Hashing.sha256().newHasher();
    }
  }

  private void readTrailers() throws IOException {
    Hasher fields = Hashing.sha256().newHasher();
    boolean hasFields = false;
    boolean areSigned = false;
    String field = readLine();
    for (int count = 0; !field.isEmpty(); count++) {
      int colon = field.indexOf(':');
      if (colon < 0 || count == MAX_TRAILERS || areSigned) {
        throw malformedBodyError();
      }
      String name = field.substring(0, colon);
      String value = field.substring(colon + 1).strip();
      if (name.equalsIgnoreCase("x-amz-trailer-signature")) {
        areSigned = true;
        if (isSigned) {
          requireSame(signer.signTrailers(signature, fields.hash().toString()), value);
        }
      } else {
        checks.add(name, value);
        fields.putString(name + ":" + value + "\n", StandardCharsets.UTF_8);
        hasFields = true;
      }
      field = readLine();
      if (field.isEmpty() && isSigned && hasFields && !areSigned) {
        // Clients of MinIO put an empty line before the signature.
        field = readLine();
      }
    }
    if (isSigned && hasFields && !areSigned) {
      throw malformedBodyError();
    }
  }

  private static void requireSame(String expected, String claimed) {
    if (!Signer.isSameSignature(expected, claimed)) {
      throw new S3Error(
          403,
          "SignatureDoesNotMatch",
          "A part of the body was changed on its way. Nothing was stored.");
    }
  }

  /** The next line without its end; empty at the end of the body. */
  private String readLine() throws IOException {
    StringBuilder line = new StringBuilder();
    int next = in.read();
    while (next >= 0 && next != '\n') {
      if (line.length() == MAX_LINE_BYTES) {
        throw malformedBodyError();
      }
      line.append((char) next);
      next = in.read();
    }
    int last = line.length() - 1;
    return last >= 0 && line.charAt(last) == '\r' ? line.substring(0, last) : line.toString();
  }

  private static S3Error incompleteBodyError() {
    return new S3Error(400, "IncompleteBody", "The body ended early. Nothing was stored.");
  }

  private static S3Error malformedBodyError() {
    return new S3Error(400, "InvalidRequest", "The body has no valid aws-chunked encoding.");
  }
}
