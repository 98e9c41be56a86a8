package io.kittenfs.app;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Joiner;
import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kittenfs.s3.protocol.Signer;
import java.io.IOException;
import java.net.URI;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import okio.Buffer;
import okio.ByteString;

/** Signs the S3 requests of a {@link TrainingRun} in their headers, and sends them. */
record TrainingSignatures(TrainingRequests requests, String password, InstantSource clock) {
  private static final DateTimeFormatter TIME_FORMAT =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
  private static final int CHUNK_BYTES = 64 << 10;

  /** How the signature covers the body. */
  enum Payload {
    HASHED,
    UNSIGNED,
    SIGNED_CHUNKS
  }

  @CanIgnoreReturnValue
  TrainingRequests.Answer send(
      String method, String path, String query, Map<String, String> headers, byte[] body)
      throws IOException {
    return send(method, path, query, headers, body, Payload.HASHED);
  }

  /**
   * @param query in canonical form: its parameters are sorted and encoded
   * @param headers with names in lower case
   * @param body null for none
   */
  TrainingRequests.Answer send(
      String method,
      String path,
      String query,
      Map<String, String> headers,
      byte[] body,
      Payload payload)
      throws IOException {
    String time = TIME_FORMAT.format(clock.instant());
    String scope = time.substring(0, 8) + "/us-east-1/s3/aws4_request";
    String content =
        switch (payload) {
          case HASHED -> body == null ? Signer.SHA256_OF_EMPTY : sha256(body);
          case UNSIGNED -> "UNSIGNED-PAYLOAD";
          case SIGNED_CHUNKS -> "STREAMING-AWS4-HMAC-SHA256-PAYLOAD";
        };
    SortedMap<String, String> fields = new TreeMap<>(headers);
    fields.put("host", URI.create(requests.url()).getAuthority());
    fields.put("x-amz-content-sha256", content);
    fields.put("x-amz-date", time);
    if (payload == Payload.SIGNED_CHUNKS) {
      fields.put("x-amz-decoded-content-length", Integer.toString(body.length));
    }
    String names = String.join(";", fields.keySet());
    String lines = Joiner.on('\n').withKeyValueSeparator(':').join(fields);
    String canonical = String.join("\n", method, path, query, lines, "", names, content);
    HashFunction key = Signer.key(password, scope);
    String signature =
        Signer.sign(
            key,
            String.join("\n", "AWS4-HMAC-SHA256", time, scope, sha256(canonical.getBytes(UTF_8))));
    fields.put(
        "Authorization",
        "AWS4-HMAC-SHA256 Credential=%s/%s, SignedHeaders=%s, Signature=%s"
            .formatted(TrainingStore.S3_USER, scope, names, signature));
    return requests.send(
        method,
        query.isEmpty() ? path : path + "?" + query,
        fields,
        payload == Payload.SIGNED_CHUNKS
            ? inChunks(body, new Signer(Optional.empty(), key, time + "\n" + scope, signature))
            : body);
  }

  private static byte[] inChunks(byte[] body, Signer signer) {
    Buffer rest = new Buffer().write(body);
    Buffer chunks = new Buffer();
    String signature = signer.signature();
    ByteString chunk;
    do {
      chunk = rest.snapshot((int) Math.min(CHUNK_BYTES, rest.size()));
      signature = signer.signChunk(signature, chunk.sha256().hex());
      chunks.writeUtf8("%x;chunk-signature=%s\r\n".formatted(chunk.size(), signature));
      chunks.write(rest, chunk.size());
      chunks.writeUtf8("\r\n");
    } while (chunk.size() > 0);
    return chunks.readByteArray();
  }

  private static String sha256(byte[] bytes) {
    return Hashing.sha256().hashBytes(bytes).toString();
  }
}
