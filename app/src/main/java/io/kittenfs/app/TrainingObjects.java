package io.kittenfs.app;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import com.google.common.primitives.Ints;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import okio.ByteString;

/** A client of S3 in a {@link TrainingRun}, with the requests of s5cmd, rclone, mc and the SDKs. */
final class TrainingObjects implements TrainingRun.Client {
  private static final String BUCKET = "/training";
  private static final Pattern UPLOAD_ID = Pattern.compile("<UploadId>([^<]+)<");
  private static final int OBJECTS_PER_ROUND = 6;
  private static final int LARGE_BYTES = 1 << 20;

  private final TrainingRequests requests;
  private final TrainingSignatures s3;
  private final Random random;

  TrainingObjects(TrainingRequests requests, String secret, InstantSource clock) {
    this.requests = requests;
    this.s3 = new TrainingSignatures(requests, secret, clock);
    this.random = requests.random();
  }

  /** Stores objects under new names, reads and copies them, and sometimes lists or deletes them. */
  @Override
  public void runRound() throws IOException {
    String folder = "objects/" + random.nextInt(Integer.MAX_VALUE) + "/";
    List<String> paths =
        IntStream.range(0, OBJECTS_PER_ROUND)
            .mapToObj(number -> BUCKET + "/" + folder + number + ".bin")
            .toList();
    for (String path : paths) {
      store(path);
      read(path);
    }
    for (String path : paths.subList(0, 2)) {
      s3.send("PUT", path + ".copy", "", Map.of("x-amz-copy-source", path), new byte[0]);
    }
    switch (random.nextInt(4)) {
      case 0 ->
          s3.send("GET", BUCKET, "list-type=2&max-keys=100&prefix=objects%2F", Map.of(), null);
      case 1 ->
          s3.send(
              "GET",
              BUCKET,
              "delimiter=%2F&encoding-type=url&list-type=2&prefix=" + folder.replace("/", "%2F"),
              Map.of(),
              null);
      case 2 -> deleteAll(paths);
      default -> s3.send("DELETE", paths.getFirst(), "", Map.of(), null);
    }
  }

  private void store(String path) throws IOException {
    int kind = random.nextInt(100);
    if (kind < 3) {
      uploadInParts(path);
    } else {
      put(path, "", kind < 7 ? LARGE_BYTES : 1 + random.nextInt(kind < 20 ? 40_000 : 8_000));
    }
  }

  /** Uploads in one of the ways in which clients protect a body, and returns the ETag. */
  @CanIgnoreReturnValue
  private String put(String path, String query, int size) throws IOException {
    byte[] value = requests.value(size);
    Map<String, String> headers = new HashMap<>(Map.of("content-type", "application/octet-stream"));
    TrainingSignatures.Payload payload = TrainingSignatures.Payload.HASHED;
    switch (random.nextInt(8)) {
      case 0 -> payload = TrainingSignatures.Payload.SIGNED_CHUNKS;
      case 1 -> {
        payload = TrainingSignatures.Payload.UNSIGNED;
        headers.put("content-md5", md5(value));
        headers.put("x-amz-meta-mtime", "1700000000.5");
      }
      case 2 ->
          headers.put(
              "x-amz-checksum-crc32",
              ByteString.of(Ints.toByteArray(Hashing.crc32().hashBytes(value).asInt())).base64());
      case 3 -> {}
      default -> headers.put("content-md5", md5(value));
    }
    return s3.send("PUT", path, query, headers, value, payload).headers().get("ETag");
  }

  private static String md5(byte[] bytes) {
    return ByteString.of(bytes).md5().base64();
  }

  private void read(String path) throws IOException {
    switch (random.nextInt(5)) {
      case 0 -> s3.send("HEAD", path, "", Map.of(), null);
      case 1, 2 -> s3.send("GET", path, "", Map.of("range", "bytes=0-52428799"), null);
      default -> s3.send("GET", path, "", Map.of(), null);
    }
  }

  private void uploadInParts(String path) throws IOException {
    Matcher id =
        UPLOAD_ID.matcher(s3.send("POST", path, "uploads=", Map.of(), new byte[0]).body().utf8());
    if (!id.find()) {
      throw new IOException("The upload of " + path + " has no id.");
    }
    String upload = "uploadId=" + id.group(1);
    StringBuilder list = new StringBuilder("<CompleteMultipartUpload>");
    for (int number : List.of(1, 2)) {
      String etag = put(path, "partNumber=" + number + "&" + upload, LARGE_BYTES);
      list.append(
          "<Part><PartNumber>%d</PartNumber><ETag>%s</ETag></Part>".formatted(number, etag));
    }
    s3.send("POST", path, upload, Map.of(), (list + "</CompleteMultipartUpload>").getBytes(UTF_8));
  }

  private void deleteAll(List<String> paths) throws IOException {
    byte[] list =
        paths.stream()
            .map(path -> "<Object><Key>" + path.substring(BUCKET.length() + 1) + "</Key></Object>")
            .collect(Collectors.joining("", "<Delete>", "</Delete>"))
            .getBytes(UTF_8);
    s3.send("POST", BUCKET, "delete=", Map.of("content-md5", md5(list)), list);
  }
}
