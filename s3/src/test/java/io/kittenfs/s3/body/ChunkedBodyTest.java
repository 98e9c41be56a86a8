package io.kittenfs.s3.body;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.hash.HashCode;
import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;
import com.google.common.io.BaseEncoding;
import io.kittenfs.access.Credential;
import io.kittenfs.http.RequestInMemory;
import io.kittenfs.model.Checksum;
import io.kittenfs.s3.protocol.S3Error;
import io.kittenfs.s3.protocol.S3Request;
import io.kittenfs.s3.protocol.Signer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A body in signed chunks is read only if each chunk, and what follows them, has its signature. */
class ChunkedBodyTest {
  private static final String SEED = "seed";

  private final Signer signer =
      new Signer(
          Optional.of(
              Credential.of(
                  Credential.hashOf("kfs_1"),
                  "me",
                  List.of(),
                  List.of(),
                  Instant.EPOCH,
                  Optional.empty())),
          Signer.key("secret", "20261222/us-east-1/s3/aws4_request"),
          "20261222T120000Z\n20261222/us-east-1/s3/aws4_request",
          SEED);

  private static String sha256(String text) {
    return Hashing.sha256().hashString(text, StandardCharsets.UTF_8).toString();
  }

  private String read(String body) throws IOException {
    try (ChunkedBody chunks =
        new ChunkedBody(
            new ByteArrayInputStream(body.getBytes(StandardCharsets.US_ASCII)),
            signer,
            true,
            Checks.ofValue(new S3Request(RequestInMemory.of("/s3/bucket/key"))))) {
      return new String(chunks.readAllBytes(), StandardCharsets.US_ASCII);
    }
  }

  /** Two chunks and a trailer, with what a client would send. */
  private String signed(String first, String second, String trailer) {
    String one = signer.signChunk(SEED, sha256(first));
    String two = signer.signChunk(one, sha256(second));
    String last = signer.signChunk(two, sha256(""));
    String fields = signer.signTrailers(last, sha256(trailer + "\n"));
    return "%x;chunk-signature=%s\r\n%s\r\n".formatted(first.length(), one, first)
        + "%x;chunk-signature=%s\r\n%s\r\n".formatted(second.length(), two, second)
        + "0;chunk-signature=%s\r\n%s\r\nx-amz-trailer-signature:%s\r\n\r\n"
            .formatted(last, trailer, fields);
  }

  @Test
  void aWholeBodyIsReadWithoutItsChunks() throws IOException {
    assertThat(read(signed("hello, ", "kitten", "x-amz-checksum-crc32:AAAAAA==")))
        .isEqualTo("hello, kitten");
  }

  @Test
  void aChangedChunkIsRefused() {
    String body = signed("hello, ", "kitten", "x-amz-checksum-crc32:AAAAAA==");
    assertThatThrownBy(() -> read(body.replace("kitten", "mitten"))).isInstanceOf(S3Error.class);
    assertThatThrownBy(() -> read(body.replace("AAAAAA", "BAAAAA"))).isInstanceOf(S3Error.class);
    assertThatThrownBy(() -> read(body.substring(0, body.length() / 2)))
        .isInstanceOf(S3Error.class);
  }

  /** The example in the documentation of AWS. */
  @Test
  void theKeyOfADayIsThatOfAws() {
    HashFunction key =
        Signer.key(
            "wJalrXUtnFEMI/K7MDENG+bPxRfiCYEXAMPLEKEY", "20150830/us-east-1/iam/aws4_request");
    HashCode ofAws =
        HashCode.fromString("c4afb1cc5771d871763a393e44b703571b55cc28424d1a5e86da6ed3c154a4b9");
    assertThat(key.hashInt(1)).isEqualTo(Hashing.hmacSha256(ofAws.asBytes()).hashInt(1));
  }

  @Test
  void crc64HasItsCheckValue() {
    Checksum sum = Checksum.of("crc64nvme");
    byte[] digits = "123456789".getBytes(StandardCharsets.US_ASCII);
    sum.sink().update(digits, 0, digits.length);
    assertThat(BaseEncoding.base16().lowerCase().encode(sum.result().get()))
        .isEqualTo("ae8b14860a799888");
  }
}
