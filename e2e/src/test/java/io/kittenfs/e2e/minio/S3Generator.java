package io.kittenfs.e2e.minio;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Ascii;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import io.kittenfs.e2e.minio.S3Request.Way;
import io.kittenfs.model.Checksum;
import io.kittenfs.model.Digests;
import io.kittenfs.model.PercentEncoding;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

/** Makes short sequences of requests for one bucket, and varies what clients vary. */
record S3Generator(Random random, String bucket) {
  /** None is the folder of another: MinIO hides such objects in lists. */
  private static final List<String> KEYS =
      List.of(
          "a",
          "b.txt",
          "dir/c",
          "dir/sub/d",
          "tmp/e",
          "é 報告.pdf",
          "x+y%20&=z",
          "(q)?#~*",
          ("k".repeat(204) + "/").repeat(4) + "k".repeat(204));

  private static final List<String> BODIES =
      List.of("", "x", "0123456789", "large ".repeat(12_000));
  private static final List<String> TEXTS =
      List.of("plain", "two words", "報告.pdf", "Prüfung", "a=b&c%20+d");

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private String any(String... choices) {
    return any(List.of(choices));
  }

  private boolean oneIn(int cases) {
    return random.nextInt(cases) == 0;
  }

  private String key() {
    return (oneIn(6) ? "/" : "") + any(KEYS);
  }

  private String anyCase(String name) {
    return any(name, Ascii.toLowerCase(name), Ascii.toUpperCase(name));
  }

  /** The next requests. A write is followed by reads of what is stored. */
  List<S3Request> next() {
    return switch (random.nextInt(20)) {
      case 0, 1, 2, 3, 4 -> checked(put());
      case 5, 6 -> checked(copy());
      case 7 -> checked(request("DeleteObject", "DELETE", key()));
      case 8 -> deleteListed();
      case 9 -> upload();
      case 10 -> checked(tag());
      case 11, 12 -> List.of(list());
      case 13 -> List.of(setting());
      default -> read();
    };
  }

  private S3Request request(String operation, String method, String key) {
    S3Request request = new S3Request(operation, method, key);
    request.way = oneIn(3) ? Way.URL : Way.HEADERS;
    if (oneIn(10)) {
      request.with(key.isEmpty() ? "x-id" : any("x-id", "versionId"), "");
    }
    return request;
  }

  private static List<S3Request> checked(S3Request write) {
    return List.of(
        write,
        new S3Request("GetObject", "GET", write.key),
        new S3Request("GetObjectTagging", "GET", write.key).with("tagging", ""));
  }

  private void describe(S3Request request) {
    request.fields.put(
        anyCase("Content-Type"),
        any("image/png", "text/plain; charset=utf-8", "application/x-www-form-urlencoded"));
    Stream.of(
            Map.entry("Cache-Control", any("no-cache", "max-age=60, public")),
            Map.entry("Content-Language", "de"),
            Map.entry("Content-Encoding", "gzip"),
            Map.entry(
                "Content-Disposition",
                "inline; filename="
                    + (oneIn(4) ? "0".repeat(any(List.of(1007, 1008, 1500))) : any(TEXTS))),
            Map.entry("X-Amz-Meta-Name", oneIn(8) ? "%E5".repeat(150) : any(TEXTS)),
            Map.entry("X-Amz-Meta-a_b", "1"))
        .filter(field -> oneIn(3))
        .forEach(field -> request.fields.put(anyCase(field.getKey()), field.getValue()));
    if (oneIn(4) && request.way != Way.FORM) {
      request.fields.put("x-amz-tagging", any("a=1", "b=x%20y&a="));
    }
  }

  private S3Request put() {
    String key =
        oneIn(40)
            ? any("dir//f", "dir/./f", "m".repeat(256), ("n".repeat(170) + "/").repeat(6) + "n")
            : key();
    S3Request put = request("PutObject", "PUT", key).body(any(BODIES));
    if (oneIn(5)) {
      put.label("form").way = Way.FORM;
    }
    describe(put);
    if (!KEYS.contains(key.replaceFirst("^/", ""))) {
      return put.label("odd-key").body("x");
    }
    // MinIO may reset the connection when it refuses a large body.
    if (put.way == Way.FORM || put.body.length() > 1000) {
      return put;
    }
    String claimed = oneIn(4) ? "other" : put.body;
    switch (random.nextInt(30)) {
      case 0, 1 -> put.label("md5").headers.put("Content-MD5", checksum("md5", claimed));
      case 2, 3, 4 -> {
        String algorithm = any("crc32", "crc32c", "sha1", "sha256");
        put.label("checksum")
            .headers
            .put("x-amz-checksum-" + algorithm, checksum(algorithm, claimed));
      }
      case 5, 6 ->
          put.label("sha256")
              .fields
              .put("X-Amz-Content-Sha256", Hashing.sha256().hashString(claimed, UTF_8).toString());
      case 7, 8 -> put.headers.put("If-None-Match", "*");
      case 9, 10 -> put.label("if-match").headers.put("If-Match", etag());
      case 11, 12 -> put.unsigned.put("x-amz-acl", "public-read");
      case 13 -> put.label("unknown-parameter").with("v", any("", "2"));
      case 14 ->
          put.label("long-metadata")
              .fields
              .put("x-amz-meta-long", any("%E5".repeat(615), "m".repeat(2100), "報".repeat(300)));
      case 15 -> put.label("encryption").headers.put("x-amz-server-side-encryption", "AES256");
      default -> {}
    }
    return put;
  }

  private S3Request copy() {
    String source = key();
    S3Request copy = request("CopyObject", "PUT", key());
    copy.headers.put(
        "x-amz-copy-source",
        any("", "/")
            + bucket
            + "/"
            + (source.contains("é") && oneIn(2) ? source : PercentEncoding.encodePath(source))
            + any("", "", "?versionId=null"));
    if (oneIn(2)) {
      copy.headers.put("x-amz-metadata-directive", "REPLACE");
      describe(copy);
      copy.fields.remove("x-amz-tagging");
    }
    if (oneIn(4)) {
      copy.label("if-match")
          .headers
          .put("x-amz-copy-source-if-" + any("", "none-") + "match", etag());
    }
    return source.replaceFirst("^/", "").equals(copy.key.replaceFirst("^/", ""))
        ? copy.label("onto-itself")
        : copy;
  }

  private List<S3Request> deleteListed() {
    String key = key();
    return List.of(
        document(
            request("DeleteObjects", "POST", "").with("delete", ""),
            "<Delete><Quiet>%s</Quiet><Object><Key>%s</Key></Object></Delete>"
                .formatted(oneIn(2), key.replace("&", "&amp;"))),
        new S3Request("HeadObject", "HEAD", key));
  }

  private S3Request tag() {
    return oneIn(3)
        ? request("DeleteObjectTagging", "DELETE", key()).with("tagging", "")
        : document(
            request("PutObjectTagging", "PUT", key()).with("tagging", ""),
            "<Tagging><TagSet><Tag><Key>k</Key><Value>%s</Value></Tag></TagSet></Tagging>"
                .formatted(any("", "a b", "v".repeat(256), "v".repeat(257))));
  }

  private List<S3Request> upload() {
    String key = key();
    String algorithm = any("", "CRC32", "SHA256");
    S3Request begin = request("CreateMultipartUpload", "POST", key).with("uploads", "");
    describe(begin);
    List<S3Request> all = new ArrayList<>(List.of(begin));
    StringBuilder listed = new StringBuilder("<CompleteMultipartUpload>");
    List<String> bodies =
        oneIn(40) ? List.of(any("5".repeat(5 << 20), "small"), "end") : List.of(any(BODIES));
    for (String body : bodies) {
      String number = Integer.toString(all.size() * 3 - random.nextInt(3));
      S3Request part =
          request("UploadPart", "PUT", key)
              .with("uploadId", "")
              .with("partNumber", number)
              .body(body);
      listed.append(
          "<Part><PartNumber>%s</PartNumber><ETag>%s</ETag>"
              .formatted(number, etag(oneIn(8) ? "other" : body)));
      if (!algorithm.isEmpty()) {
        begin.headers.put("x-amz-checksum-algorithm", algorithm);
        part.headers.put("x-amz-checksum-" + algorithm, checksum(algorithm, body));
        listed.append(
            "<Checksum%1$s>%2$s</Checksum%1$s>"
                .formatted(algorithm, checksum(algorithm, oneIn(4) ? "other" : body)));
      }
      listed.append("</Part>");
      all.add(part);
    }
    all.add(request("ListParts", "GET", key).with("uploadId", ""));
    S3Request end =
        oneIn(6)
            ? request("AbortMultipartUpload", "DELETE", key)
            : request("CompleteMultipartUpload", "POST", key)
                .body(listed + "</CompleteMultipartUpload>");
    all.addAll(
        checked((bodies.contains("small") ? end.label("small-part") : end).with("uploadId", "")));
    return all;
  }

  /** A GET, and the same as a HEAD. */
  private List<S3Request> read() {
    S3Request get = request("GetObject", "GET", key());
    switch (random.nextInt(12)) {
      case 0, 1, 2, 3 ->
          get.label("range")
              .headers
              .put(
                  "Range",
                  "bytes=" + any("0-0", "2-4", "5-", "-3", "-100", "9-99", "10-", "65535-65537"));
      case 4 ->
          get.label("odd-range")
              .headers
              .put("Range", any("bytes=4-2", "bytes=0-1,3-4", "bytes=-0", "lines=1-2"));
      case 5, 6 -> get.label("if-match").headers.put(any("If-Match", "If-None-Match"), etag());
      case 7 ->
          get.headers.put(
              any("If-Modified-Since", "If-Unmodified-Since"),
              any("Sat, 01 Jan 2000 00:00:00 GMT", "Fri, 01 Jan 2100 00:00:00 GMT", "never"));
      case 8, 9 ->
          get.with(
              "response-" + any("content-type", "content-disposition", "cache-control"),
              any(TEXTS));
      default -> get.with(any("v", "cache-buster"), any("", "1"));
    }
    S3Request head = new S3Request("HeadObject", "HEAD", get.key);
    head.way = get.way;
    head.headers.putAll(get.headers);
    head.parameters.addAll(get.parameters);
    get.labels.stream().skip(1).forEach(head::label);
    return List.of(get, head);
  }

  private S3Request list() {
    S3Request list = request("ListObjects", "GET", "");
    boolean isSecond = !oneIn(3);
    if (isSecond) {
      list.with("list-type", "2");
    }
    if (isSecond && oneIn(6)) {
      list.label("metadata").with("metadata", "true");
    }
    if (oneIn(2)) {
      String prefix = any("", "dir", "dir/", "dir/s", "é", "x+", "none", "/dir/", "/");
      list.label(prefix.startsWith("/") ? "slash-prefix" : "prefix").with("prefix", prefix);
    } else if (oneIn(2)) {
      list.with(isSecond ? "start-after" : "marker", any("", "a", "c", "u", "zz"));
    }
    Stream.of(
            Map.entry("delimiter", any("/", "")),
            Map.entry("max-keys", any("0", "1", "2", "1000", "-1")),
            Map.entry("encoding-type", "url"))
        .filter(it -> oneIn(2))
        .forEach(list.parameters::add);
    return list.parameters.contains(Map.entry("max-keys", "0")) ? list.label("no-keys") : list;
  }

  private S3Request setting() {
    String rule =
        "<LifecycleConfiguration><Rule><ID>old</ID><Status>Enabled</Status><Filter><Prefix>tmp/</Prefix></Filter><Expiration><Days>%d</Days></Expiration>%s</Rule></LifecycleConfiguration>";
    String abort =
        "<AbortIncompleteMultipartUpload><DaysAfterInitiation>7</DaysAfterInitiation></AbortIncompleteMultipartUpload>";
    return switch (random.nextInt(12)) {
      case 0 ->
          document(
              request("PutBucketLifecycle", "PUT", "").with("lifecycle", ""),
              rule.formatted(random.nextInt(1, 9), any("", abort)));
      case 1 -> {
        S3Request tar =
            request("PutObject", "PUT", "all.tar").label("extension").body("\0".repeat(1024));
        tar.headers.put("x-amz-meta-snowball-auto-extract", "true");
        yield tar;
      }
      case 2 -> {
        S3Request zip = request("GetObject", "GET", "all.zip/a").label("extension");
        zip.headers.put("x-minio-extract", "true");
        yield zip;
      }
      case 3 ->
          request("Listen", "GET", "")
              .label("extension")
              .with("events", "unknown")
              .with("events", "unknown2");
      default ->
          request("GetSetting", "GET", "")
              .with(
                  any(
                      "notification",
                      "versioning",
                      "location",
                      "policy",
                      "lifecycle",
                      "cors",
                      "tagging",
                      "encryption",
                      "object-lock"),
                  "");
    };
  }

  private static S3Request document(S3Request request, String xml) {
    request.headers.put("Content-MD5", checksum("md5", xml));
    return request.body(xml);
  }

  private String etag() {
    return etag(any(BODIES));
  }

  private String etag(String body) {
    String quote = any("\"", "");
    return quote + HashCode.fromBytes(Digests.of("MD5").digest(body.getBytes(UTF_8))) + quote;
  }

  private static String checksum(String algorithm, String body) {
    Checksum sum = Checksum.of(Ascii.toLowerCase(algorithm));
    byte[] bytes = body.getBytes(UTF_8);
    sum.sink().update(bytes, 0, bytes.length);
    return Base64.getEncoder().encodeToString(sum.result().get());
  }
}
