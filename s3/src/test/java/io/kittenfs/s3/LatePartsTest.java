package io.kittenfs.s3;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kittenfs.http.Reply;
import io.kittenfs.keys.ReplayableBody;
import io.kittenfs.model.ListScope;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Optional;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A part that is on its way while its upload ends is refused, and takes no space. */
class LatePartsTest {
  @RegisterExtension static final S3Server SERVER = S3Server.open();

  private static final int SIZE = ReplayableBody.SMALL_BYTES + 1;

  @ParameterizedTest
  @CsvSource({"DELETE, 1", "DELETE, 2", "POST, 1", "POST, 2"})
  void afterAnAbortOrACompletion(String end, int number) throws IOException {
    String id =
        SERVER
            .send("POST", "/demo/a?uploads", "")
            .text()
            .replaceAll("(?s).*<UploadId>|</UploadId>.*", "");
    String upload = "/demo/a?uploadId=" + id;
    String etag = SERVER.send("PUT", upload + "&partNumber=1", "first").header("ETag");
    String list =
        "<CompleteMultipartUpload><Part><PartNumber>1</PartNumber><ETag>%s</ETag></Part></CompleteMultipartUpload>"
            .formatted(etag);

    try (Socket late = new Socket(InetAddress.getLoopbackAddress(), SERVER.client().port())) {
      BufferedReader answer =
          new BufferedReader(new InputStreamReader(late.getInputStream(), US_ASCII));
      late.getOutputStream().write(head(upload + "&partNumber=" + number));
      assertThat(answer.readLine()).contains(" 100 ");
      assertThat(answer.readLine()).isEmpty();

      Reply ended = SERVER.send(end, upload, end.equals("POST") ? list : "");
      assertThat(ended.status()).isIn(200, 204);
      late.getOutputStream().write(new byte[SIZE]);
      assertThat(answer.readLine()).contains(" 404 ");
    }
    ListScope parts = ListScope.of(".s3/" + id);
    await().until(() -> SERVER.keys().list(parts, Optional.empty(), 1).next().isEmpty());
  }

  private static byte[] head(String target) {
    return String.join(
            "\r\n",
            "PUT " + target + " HTTP/1.1",
            "Host: localhost",
            "Authorization: AWS4-HMAC-SHA256 Credential=any",
            "Expect: 100-continue",
            "Content-Length: " + SIZE,
            "\r\n")
        .getBytes(US_ASCII);
  }
}
