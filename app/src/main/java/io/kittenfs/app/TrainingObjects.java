package io.kittenfs.app;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import java.io.IOException;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import okio.ByteString;

/** The requests of S3 in a {@link TrainingRun}: small objects, large ones, and uploads in parts. */
record TrainingObjects(
    OkHttpClient http, String host, String user, String password, InstantSource clock) {
  private static final DateTimeFormatter SIGNATURE_TIME_FORMAT =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
  private static final Pattern UPLOAD_ID = Pattern.compile("<UploadId>([^<]+)<");
  private static final String UNSIGNED_PAYLOAD = "UNSIGNED-PAYLOAD";
  private static final String SIGNED_FIELDS = "host;x-amz-content-sha256;x-amz-date";
  private static final int OBJECT_COUNT = 20;
  private static final int LARGE_BYTES = 1 << 20;

  private record Answer(boolean isSuccess, String etag, ByteString body) {}

  /** Stores one object and reads it; returns whether both have succeeded. */
  boolean storeAndRead(Random random) throws IOException {
    String path = "/training/objects/" + random.nextInt(OBJECT_COUNT);
    Answer stored =
        switch (random.nextInt(20)) {
          case 0 -> uploadInParts(path);
          case 1 -> send("PUT", path, "", new byte[LARGE_BYTES]);
          default -> send("PUT", path, "", new byte[4096]);
        };
    return stored.isSuccess() && send("GET", path, "", null).isSuccess();
  }

  private Answer uploadInParts(String path) throws IOException {
    Answer begun = send("POST", path, "uploads=", new byte[0]);
    Matcher id = UPLOAD_ID.matcher(begun.body().utf8());
    if (!id.find()) {
      return begun;
    }
    String upload = "uploadId=" + id.group(1);
    StringBuilder list = new StringBuilder("<CompleteMultipartUpload>");
    for (int number : List.of(1, 2)) {
      Answer part = send("PUT", path, "partNumber=" + number + "&" + upload, new byte[LARGE_BYTES]);
      list.append(
          "<Part><PartNumber>%d</PartNumber><ETag>%s</ETag></Part>".formatted(number, part.etag()));
    }
    return send(
        "POST", path, upload, list.append("</CompleteMultipartUpload>").toString().getBytes(UTF_8));
  }

  /**
   * @param query the query string in canonical form: its parameters are sorted and need no URL
   *     encoding
   * @param body null for none
   */
  private Answer send(String method, String path, String query, byte[] body) throws IOException {
    String time = SIGNATURE_TIME_FORMAT.format(clock.instant());
    String scope = time.substring(0, 8) + "/us-east-1/s3/aws4_request";
    String canonical =
        String.join(
            "\n",
            method,
            path,
            query,
            "host:" + host,
            "x-amz-content-sha256:" + UNSIGNED_PAYLOAD,
            "x-amz-date:" + time,
            "",
            SIGNED_FIELDS,
            UNSIGNED_PAYLOAD);
    Request request =
        new Request.Builder()
            .url("https://" + host + path + (query.isEmpty() ? "" : "?" + query))
            .method(method, body == null ? null : RequestBody.create(body))
            .header("x-amz-content-sha256", UNSIGNED_PAYLOAD)
            .header("x-amz-date", time)
            .header(
                "Authorization",
                "AWS4-HMAC-SHA256 Credential=%s/%s, SignedHeaders=%s, Signature=%s"
                    .formatted(user, scope, SIGNED_FIELDS, sign(time, scope, canonical)))
            .build();
    try (Response response = http.newCall(request).execute()) {
      return new Answer(
          response.isSuccessful(), response.header("ETag", ""), response.body().byteString());
    }
  }

  private HashCode sign(String time, String credentialScope, String canonicalRequest) {
    byte[] key = ("AWS4" + password).getBytes(UTF_8);
    for (String part : credentialScope.split("/", -1)) {
      key = Hashing.hmacSha256(key).hashString(part, UTF_8).asBytes();
    }
    String digest = Hashing.sha256().hashString(canonicalRequest, UTF_8).toString();
    return Hashing.hmacSha256(key)
        .hashString(String.join("\n", "AWS4-HMAC-SHA256", time, credentialScope, digest), UTF_8);
  }
}
