package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ImmutableMap;
import com.google.common.hash.HashCode;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kittenfs.cluster.RemoteRules;
import io.kittenfs.model.Digests;
import io.kittenfs.model.Key;
import io.kittenfs.model.history.PastBucket;
import io.kittenfs.s3.Operation;
import io.kittenfs.simulation.checks.Reply;
import io.kittenfs.simulation.checks.S3Requests;
import io.kittenfs.simulation.checks.S3Sample;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The operations whose costs are counted, each on a folder of its own. All go to the master, which
 * has no keys, so each needs the workers.
 */
final class CostedOperations {

  private static final String VALUE = "purr";
  private static final int BATCH_LINES = 1_000;
  private static final String CRC32 = "u0PeXw==";

  private final Scenario test;
  private final Path files;
  private final int elements;
  private final String token;
  private final S3Requests s3;
  private final SimulatedCommands commands;
  private final Map<String, Case> cases = new LinkedHashMap<>();

  /** Prepares an operation, and returns it. */
  @FunctionalInterface
  interface Case {

    /**
     * Stores what the operation needs.
     *
     * @param folder is in the bucket {@code box}, has no keys yet, and ends in a slash
     */
    Runnable prepare(String folder) throws IOException;
  }

  /**
   * @param files an empty directory
   * @param elements how many keys, parts or files an operation on many has
   */
  CostedOperations(Scenario test, Path files, int elements) {
    this.test = test;
    this.files = files;
    this.elements = elements;
    JsonNode admin =
        test.client()
            .post(master(), "/tokens", "{\"name\": \"a\", \"rights\": [\"admin\"]}")
            .json();
    this.token = admin.path("token").asText();
    this.s3 = new S3Requests(new SimulatedAccess(test.cluster()), admin);
    this.commands =
        new SimulatedCommands(test.client(), master().url(), token, InstantSource.system());
    addObjects();
    addUploads();
    addBuckets();
    addKeys();
    addFolders();
    addVersions();
    addLocks();
    addPast();
    addRestOfS3();
    addCommands();
    addJobs();
    addEvents();
  }

  /** By their names in the table. */
  Map<String, Case> cases() {
    return cases;
  }

  /** Stores this many of each thing that no operation is about, and all around their folders. */
  void addUnrelated(int count) {
    for (String pattern :
        List.of("box/a/%d", "box/crowded/%d", "box/z/%d", "bucket-%d/a", ".s3/buckets/empty-%d")) {
      batch(count, number -> put(pattern.formatted(number), VALUE));
    }
    batch(count, number -> put("box/crowded/" + number, "replaced"));
    batch(count, number -> Map.of("delete", "box/z/" + number));
    batch(count, number -> put(".s3/%032x".formatted(number), "box/a/" + number));
    batch(count, number -> put(".s3/%032x".formatted(count + number), "other/" + number));
  }

  private void addObjects() {
    onObject("PUT_OBJECT, first in a bucket", "PUT", "", VALUE);
    onObject("PUT_OBJECT", "PUT", "", VALUE);
    onObject("GET_OBJECT", "GET", "", "");
    onObject("GET_OBJECT_ATTRIBUTES", "GET", "?attributes", "");
    onObject("GET_OBJECT_ACL", "GET", "?acl", "");
    onObject("PUT_OBJECT_TAGGING", "PUT", "?tagging", "<Tagging><TagSet></TagSet></Tagging>");
    onObject("DELETE_OBJECT", "DELETE", "", "");
    onKeys(
        "s3 COPY_OBJECT",
        1,
        folder -> s3("PUT", "/" + folder + "copy", "", Map.of("x-amz-copy-source", folder + 0)));
    onKeys("s3 DELETE_OBJECTS", elements, folder -> deleteObjects(folder, ""));
    onKeys(
        "s3 DELETE_OBJECTS by size", elements, folder -> deleteObjects(folder, "<Size>4</Size>"));
    onKeys("s3 LIST_OBJECTS", elements, folder -> s3("GET", "/box?prefix=" + inBucket(folder), ""));
    onKeys(
        "s3 LIST_OBJECT_VERSIONS",
        elements,
        folder -> s3("GET", "/box?versions&prefix=" + inBucket(folder), ""));
    onKeys(
        "s3 LIST_OBJECTS with metadata",
        elements,
        folder -> s3("GET", "/box?list-type=2&metadata=true&prefix=" + inBucket(folder), ""));
    plain("s3 LIST_OBJECTS of a page", () -> s3("GET", "/box?max-keys=5", ""));
  }

  private void deleteObjects(String folder, String condition) {
    String objects =
        each(number ->
            "<Object><Key>" + inBucket(folder) + number + "</Key>" + condition + "</Object>");
    assertThat(s3("POST", "/box?delete", "<Delete>" + objects + "</Delete>").reply().text())
        .doesNotContain("<Error>");
  }

  private void addUploads() {
    cases.put(
        "s3 CREATE_MULTIPART_UPLOAD", folder -> () -> s3("POST", "/" + folder + "0?uploads", ""));
    onUpload("UPLOAD_PART", 1, upload -> s3("PUT", upload + "&partNumber=2", VALUE));
    onUpload("LIST_PARTS", elements, upload -> s3("GET", upload, ""));
    onUpload("LIST_PARTS of a page", elements, upload -> s3("GET", upload + "&max-parts=5", ""));
    onUpload("ABORT_MULTIPART_UPLOAD", elements, upload -> s3("DELETE", upload, ""));
    String parts =
        each(number ->
            "<Part><PartNumber>%d</PartNumber><ETag>%s</ETag><ChecksumCRC32>%s</ChecksumCRC32></Part>"
                .formatted(number + 1, md5(VALUE), CRC32));
    onUpload(
        "COMPLETE_MULTIPART_UPLOAD",
        elements,
        upload ->
            s3("POST", upload, "<CompleteMultipartUpload>" + parts + "</CompleteMultipartUpload>"));
    cases.put(
        "s3 LIST_MULTIPART_UPLOADS",
        folder -> {
          batch(elements, number -> put(".s3/f%031x".formatted(number), folder + number));
          return () -> s3("GET", "/box?uploads&prefix=" + inBucket(folder), "").element("UploadId");
        });
    plain(
        "s3 LIST_MULTIPART_UPLOADS of a page",
        () -> s3("GET", "/other?uploads&max-uploads=5", "").element("UploadId"));
  }

  private static String md5(String text) {
    return HashCode.fromBytes(Digests.of("MD5").digest(text.getBytes(StandardCharsets.UTF_8)))
        .toString();
  }

  private void addBuckets() {
    plain("s3 LIST_BUCKETS", () -> s3("GET", "/?max-buckets=5", ""));
    plain("s3 LIST_BUCKETS by prefix", () -> s3("GET", "/?prefix=box", ""));
    plain("s3 CREATE_BUCKET", () -> s3("PUT", "/fresh", ""));
    plain("s3 HEAD_BUCKET", () -> s3("HEAD", "/box", ""));
    plain("s3 GET_BUCKET_LOCATION", () -> s3("GET", "/box?location", ""));
    plain("s3 GET_BUCKET_VERSIONING", () -> s3("GET", "/box?versioning", ""));
    plain("s3 GET_BUCKET_NOTIFICATION", () -> s3("GET", "/box?notification", ""));
    plain("s3 DELETE_BUCKET_POLICY", () -> s3("DELETE", "/box?policy", ""));
    plain("s3 DELETE_BUCKET_LIFECYCLE", () -> s3("DELETE", "/box?lifecycle", ""));
    plain("s3 DELETE_BUCKET_CORS", () -> s3("DELETE", "/box?cors", ""));
    plain("s3 DELETE_BUCKET_TAGGING", () -> s3("DELETE", "/box?tagging", ""));
    plain("s3 DELETE_BUCKET", () -> s3("DELETE", "/fresh", ""));
    plain("GET /kv:buckets", () -> kv("GET", "/kv:buckets?limit=5", ""));
    plain("GET /kv:buckets/{name}", () -> kv("GET", "/kv:buckets/box", ""));
    plain(
        "GET /kv:buckets/{name}/due",
        () -> kv("GET", "/kv:buckets/box/due?folder=none/&days=1&noncurrent_days=1", ""));
    plain("POST /kv:buckets/{name}", () -> kv("POST", "/kv:buckets/limited", ""));
    plain(
        "PUT /kv:buckets/{name}/quota",
        () -> kv("PUT", "/kv:buckets/limited/quota?quota_objects=2000", ""));
    plain(
        "POST /kv:batch with a quota",
        () -> batch(elements, number -> put("limited/" + number, VALUE)));
    cases.put(
        "DELETE /kv:buckets/{name}",
        folder -> {
          kv("DELETE", "/kv?prefix=limited/", "");
          return () -> kv("DELETE", "/kv:buckets/limited", "");
        });
  }

  private void addKeys() {
    onKeys("GET /kv/{key}", 1, folder -> kv("GET", "/kv/" + folder + 0, ""));
    onKeys("PUT /kv/{key}", 1, folder -> kv("PUT", "/kv/" + folder + 0, VALUE));
    onKeys("PATCH /kv/{key}", 1, folder -> kv("PATCH", "/kv/" + folder + "0?ttl=30d", ""));
    onKeys("DELETE /kv/{key}", 1, folder -> kv("DELETE", "/kv/" + folder + 0, ""));
    onKeys(
        "LOCK /kv/{key}",
        1,
        folder ->
            Stream.of("LOCK", "UNLOCK")
                .forEach(it -> kv(it, "/kv/" + folder + 0, "{\"ID\": \"a\"}")));
    onDeleted("POST /kv:undo/{key}", 1, folder -> kv("POST", "/kv:undo/" + folder + 0, ""));
    plain("PUT /kv:held/{key}", () -> kv("PUT", "/kv:held/box/held", VALUE));
    plain("GET /kv:held/{key}", () -> kv("GET", "/kv:held/box/held", ""));
    plain("PUT /kv:public", () -> kv("PUT", "/kv:public?prefix=box/a/", ""));
    plain("GET /kv:public", () -> kv("GET", "/kv:public", ""));
    plain("DELETE /kv:public", () -> kv("DELETE", "/kv:public?prefix=box/a/", ""));
    plain(
        "POST /kv:sign",
        () ->
            kv("POST", "/kv:sign", "{\"key\": \"box/a/1\", \"method\": \"GET\", \"ttl\": \"1h\"}"));
  }

  private void addFolders() {
    onKeys("GET /kv", elements, folder -> kv("GET", "/kv?limit=1000&prefix=" + folder, ""));
    plain("GET /kv of a page", () -> kv("GET", "/kv?limit=5", ""));
    plain("GET /kv of one level", () -> kv("GET", "/kv?limit=3&delimiter=/&prefix=box/", ""));
    plain("GET /kv of deleted keys", () -> kv("GET", "/kv?deleted=true&prefix=box/crowded/", ""));
    onKeys("DELETE /kv", elements, folder -> kv("DELETE", "/kv?prefix=" + folder, ""));
    onDeleted(
        "DELETE /kv for good",
        elements,
        folder -> kv("DELETE", "/kv?forever=true&prefix=" + folder, ""));
    onDeleted("POST /kv:undo", elements, folder -> kv("POST", "/kv:undo?prefix=" + folder, ""));
    onKeys(
        "POST /kv:move",
        elements,
        folder ->
            kv(
                "POST",
                "/kv:move?dry_run=true&steps=true",
                "{\"moves\": [{\"prefix\": \"%s\", \"to\": \"box/crowded/\"}]}".formatted(folder)));
    onKeys("GET /kv:zip", elements, folder -> kv("GET", "/kv:zip?prefix=" + folder, ""));
    onKeys(
        "POST /kv:batch",
        elements,
        folder ->
            batch(
                elements,
                number ->
                    number % 3 == 0
                        ? put(folder + number, VALUE)
                        : Map.of(number % 3 == 1 ? "get" : "delete", folder + number)));
    // The first use of the feed gives each slot a horizon.
    cases.put(
        "GET /kv:changes",
        folder -> {
          store(folder, elements);
          kv("GET", "/kv:changes?since=start&prefix=" + folder, "");
          return () -> kv("GET", "/kv:changes?since=start&prefix=" + folder, "");
        });
  }

  private void addVersions() {
    plain(
        "PUT /kv:buckets/{name}/versions",
        () -> kv("PUT", "/kv:buckets/bucket-0/versions?versioning=enabled", ""));
    onVersions(
        "GET /kv:versions", folder -> kv("GET", "/kv:versions?limit=1000&prefix=" + folder, ""));
    onVersions("GET /kv:versions/{key}", folder -> kv("GET", "/kv:versions/" + folder + 0, ""));
    plain(
        "PUT /kv:versions/{key}",
        () -> kv("PUT", "/kv:versions/bucket-0/saved?version=0000018bcfe56800", VALUE));
    plain(
        "PATCH /kv:versions/{key}",
        () -> kv("PATCH", "/kv:versions/bucket-0/saved?version=0000018bcfe56800&remove=true", ""));
    onVersions("DELETE /kv:versions", folder -> kv("DELETE", "/kv:versions?prefix=" + folder, ""));
    onVersions(
        "DELETE /kv:versions/{key}", folder -> kv("DELETE", "/kv:versions/" + folder + 0, ""));
    onVersions("DELETE /kv with versions", folder -> kv("DELETE", "/kv?prefix=" + folder, ""));
    onVersions(
        "DELETE /kv with versions for good",
        folder -> kv("DELETE", "/kv?forever=true&prefix=" + folder, ""));
    cases.put(
        "POST /kv:undo to a time",
        name -> {
          String folder = "bucket-0/" + name;
          kv("PUT", "/kv:buckets/bucket-0/versions?versioning=enabled", "");
          store(folder, elements);
          test.pause(Duration.ofSeconds(100));
          batch(elements, number -> put(folder + number, "other"));
          return () ->
              assertThat(kv("POST", "/kv:undo?at=50s&prefix=" + folder, "").text())
                  .contains("\"restored\":" + elements);
        });
  }

  /** Each gets an object and an upload, in a bucket that no other case uses. */
  private void addRestOfS3() {
    for (Operation operation : Operation.values()) {
      cases.putIfAbsent(
          "s3 " + operation,
          _ -> {
            s3("PUT", "/rest/a", VALUE);
            String upload = s3("POST", "/rest/a?uploads", "").element("UploadId");
            S3Sample sample =
                S3Sample.of(
                    operation,
                    new S3Sample.Subject(
                        "rest/a", "", upload, "", test.cluster().clock().instant()));
            return () ->
                s3.send(
                    master().url().toString(),
                    sample.method(),
                    sample.target(),
                    sample.body(),
                    sample.headers());
          });
    }
  }

  private void addPast() {
    onPast("s3 GET_OBJECT of the past", folder -> s3("GET", "/" + folder + 0, ""));
    onPast(
        "s3 LIST_OBJECTS of the past",
        folder -> s3("GET", "/" + folder.replaceFirst("/", "?prefix="), "").element("Key"));
    cases.put(
        "kittenfs undo --by",
        folder -> {
          store(folder, elements);
          test.pause(Duration.ofSeconds(2));
          Instant since = test.cluster().clock().instant().minusSeconds(1);
          batch(elements, number -> put(folder + number, "other"));
          return () -> commands.run("undo", "--by=a", "--since=" + since, "kv:" + folder);
        });
  }

  /** The operation gets the past of a folder whose keys were replaced since. */
  private void onPast(String name, Consumer<String> operation) {
    cases.put(
        name,
        folder -> {
          store(folder, elements);
          test.pause(Duration.ofSeconds(2));
          String past =
              new PastBucket("box", test.cluster().clock().instant())
                  .inPastBucket(Key.of(folder))
                  .text();
          test.pause(Duration.ofSeconds(1));
          store(folder, elements);
          operation.accept(past);
          return () -> operation.accept(past);
        });
  }

  private void addEvents() {
    plain(
        "s3 PUT_BUCKET_NOTIFICATION with a rule",
        () -> s3("PUT", "/inbox?notification", SimulatedReceiver.RULE));
    cases.put(
        "due events",
        folder -> {
          SimulatedReceiver receiver = test.cluster().network().receiver();
          s3("PUT", "/inbox?notification", SimulatedReceiver.RULE);
          test.pause(Duration.ofSeconds(5));
          receiver.setDownFor(Duration.ofDays(1));
          store("inbox/", elements);
          test.pause(Duration.ofSeconds(4));
          return () -> {
            receiver.setDownFor(Duration.ZERO);
            test.pause(Duration.ofSeconds(20));
            assertThat(receiver.events()).hasSize(elements);
          };
        });
    // Last, so that the jobs are measured without a rule.
    plain(
        "s3 PUT_BUCKET_NOTIFICATION, removing",
        () -> s3("PUT", "/inbox?notification", "<NotificationConfiguration/>"));
  }

  private void addLocks() {
    cases.put(
        "POST /kv:protect",
        name -> {
          String folder = "bucket-2/" + name;
          store(folder, elements);
          kv("PUT", "/kv:buckets/bucket-2/versions?lock_days=1", "");
          return () ->
              assertThat(kv("POST", "/kv:protect?prefix=" + folder, "").text())
                  .contains("\"newly_locked\":" + elements);
        });
    plain(
        "s3 GET_BUCKET_ENCRYPTION",
        () -> s3.send(master().url().toString(), "GET", "/box?encryption", "", Map.of()));
    onLocked("s3 GET_OBJECT_LOCK_CONFIGURATION", () -> s3("GET", "/bucket-1?object-lock", ""));
    onLocked("s3 GET_OBJECT_RETENTION", () -> s3("GET", "/bucket-1/locked?retention", ""));
    onLocked(
        "s3 PUT_OBJECT_LEGAL_HOLD",
        () ->
            s3("PUT", "/bucket-1/locked?legal-hold", "<LegalHold><Status>ON</Status></LegalHold>"));
    onLocked(
        "POST /kv:batch with a lock",
        () -> batch(elements, number -> put("bucket-1/" + number, VALUE)));
  }

  private void onLocked(String name, Runnable operation) {
    cases.put(
        name,
        folder -> {
          kv("PUT", "/kv:buckets/bucket-1/versions?lock_days=1", "");
          kv("PUT", "/kv/bucket-1/locked", VALUE);
          return operation;
        });
  }

  /** The operation gets a folder whose keys have two versions each. */
  private void onVersions(String name, Consumer<String> operation) {
    cases.put(
        name,
        inBox -> {
          String folder = "bucket-0/" + inBox;
          kv("PUT", "/kv:buckets/bucket-0/versions?versioning=enabled", "");
          store(folder, elements);
          store(folder, elements);
          return () -> operation.accept(folder);
        });
  }

  /**
   * Gives the key {@code papers/a/often} many old versions, and its folder many deleted keys.
   * Returns what people ordinarily do there, by name.
   */
  Map<String, Runnable> besideHistory(int versions, int deleted) {
    kv("POST", "/kv:buckets/papers?versioning=enabled", "");
    for (int done = 0; done < versions; done += BATCH_LINES) {
      batch(Math.min(BATCH_LINES, versions - done), number -> put("papers/a/often", VALUE));
    }
    for (int done = 0; done < deleted; done += BATCH_LINES) {
      String start = "papers/a/gone-" + done + "-";
      int count = Math.min(BATCH_LINES, deleted - done);
      store(start, count);
      batch(count, number -> Map.of("delete", start + number));
    }
    store("papers/a/", elements);
    return ImmutableMap.<String, Runnable>builder()
        .put("GET", () -> kv("GET", "/kv/papers/a/often", ""))
        .put("PUT", () -> kv("PUT", "/kv/papers/a/often", VALUE))
        .put("list", () -> kv("GET", "/kv?prefix=papers/a/", ""))
        .put("list of one level", () -> kv("GET", "/kv?delimiter=/&prefix=papers/", ""))
        .put("GetObject", () -> s3("GET", "/papers/a/often", ""))
        .put("PutObject", () -> s3("PUT", "/papers/a/often", VALUE))
        .put("ListObjects", () -> s3("GET", "/papers?prefix=a/", ""))
        .put("a page of versions", () -> s3("GET", "/papers?versions&prefix=a/o&max-keys=5", ""))
        .put("DeleteObject", () -> s3("DELETE", "/papers/a/often", ""))
        .put("undo", () -> kv("POST", "/kv:undo/papers/a/often", ""))
        .buildOrThrow();
  }

  private void addCommands() {
    command("ls", elements, "ls kv:%s");
    command("du", elements, "du kv:%s");
    command("stat", 1, "stat kv:%s0");
    command("cat", 1, "cat kv:%s0");
    command("share", 1, "share kv:%s0");
    command("public", 1, "public");
    command("status", 1, "status");
    command("bucket", 1, "bucket info box");
    command("token", 1, "token ls");
    command("user", 1, "user ls");
    command("rm", elements, "rm --yes kv:%s");
    command(
        "rm --exclude", elements, "rm --yes --forever --ignore-unmatched --exclude *.tmp kv:%s");
    command("mv", elements, "mv kv:%s kv:box/crowded/1-moved/");
    command("cp", elements, "cp kv:%s kv:box/crowded/");
    command("cp to files", elements, "cp kv:%s " + files.resolve("down"));
    command("mirror", elements, "mirror kv:%s " + files.resolve("mirror"));
    command("backup", elements, "backup kv:%s " + files.resolve("backup.tar"));
    plain(
        "kittenfs restore", () -> commands.run("restore", files.resolve("backup.tar").toString()));
    onDeleted("kittenfs undo", elements, folder -> commands.run("undo", "kv:" + folder));
    onDeleted(
        "kittenfs undo --exclude",
        elements,
        folder -> commands.run("undo", "--exclude=*.tmp", "kv:" + folder));
    cases.put(
        "kittenfs cp of two files",
        folder -> {
          Path two = Files.createDirectory(files.resolve("two"));
          Files.writeString(two.resolve("1.txt"), VALUE);
          Files.writeString(two.resolve("7.txt"), VALUE);
          return () -> commands.run("cp", two.toString(), "kv:box/crowded/");
        });
  }

  /** What jobs do when something is due. It runs until a key shows that they are done. */
  private void addJobs() {
    cases.put(
        "due expiry-rules",
        folder -> {
          IntStream.range(0, elements)
              .forEach(number -> kv("PUT", "/kv/" + folder + number, VALUE));
          String rule =
              """
              {"scope": "box/", "expiries": [
                {"id": "a", "prefix": "%s", "days": 0, "enabled": false, "in_filter": true,
                 "refinement": {"enabled": true, "date": "2019-01-01T00:00:00Z"}}]}\
              """
                  .formatted(folder);
          return () -> {
            test.client().post(master(), RemoteRules.PATH, rule);
            test.pause(Duration.ofSeconds(10));
            assertThat(kv("GET", "/kv?prefix=" + folder, "").json().path("keys")).isEmpty();
          };
        });
    cases.put(
        "due store-janitor",
        folder -> {
          // After the pass that it makes each minute, which has a row of its own.
          CostMeter meter = test.cluster().simulator().costs();
          Runnable second = () -> test.pause(Duration.ofSeconds(1));
          test.await(
              "that pass",
              Duration.ZERO,
              () -> meter.measure("store-janitor"::equals, second).rows() > 300);
          test.pause(Duration.ofSeconds(20));
          batch(elements, number -> Map.of("put", folder + number, "value", VALUE, "ttl", "5s"));
          return () -> test.pause(Duration.ofSeconds(10));
        });
  }

  private void plain(String name, Runnable operation) {
    cases.put(name, folder -> operation);
  }

  private void onKeys(String name, int count, Consumer<String> operation) {
    cases.put(
        name,
        folder -> {
          store(folder, count);
          return () -> operation.accept(folder);
        });
  }

  private void onDeleted(String name, int count, Consumer<String> operation) {
    cases.put(
        name,
        folder -> {
          store(folder, count);
          kv("DELETE", "/kv?prefix=" + folder, "");
          return () -> operation.accept(folder);
        });
  }

  private void onObject(String name, String method, String query, String body) {
    onKeys("s3 " + name, 1, folder -> s3(method, "/" + folder + 0 + query, body));
  }

  /** The operation gets the target of requests for an upload with this many parts. */
  private void onUpload(String name, int parts, Consumer<String> operation) {
    cases.put(
        "s3 " + name,
        folder -> {
          String object = "/" + folder + 0;
          String upload =
              object + "?uploadId=" + s3("POST", object + "?uploads", "").element("UploadId");
          for (int number = 1; number <= parts; number++) {
            s3(
                "PUT",
                upload + "&partNumber=" + number,
                VALUE,
                Map.of("x-amz-checksum-crc32", CRC32));
          }
          return () -> operation.accept(upload);
        });
  }

  private void command(String name, int count, String line) {
    onKeys(
        "kittenfs " + name,
        count,
        folder -> commands.run(line.replace("%s", folder).split(" ", -1)));
  }

  private Host master() {
    return test.cluster().master();
  }

  private static String inBucket(String folder) {
    return folder.substring("box/".length());
  }

  private String each(IntFunction<String> text) {
    return IntStream.range(0, elements).mapToObj(text).collect(Collectors.joining());
  }

  private static Map<String, String> put(String key, String value) {
    return Map.of("put", key, "value", value);
  }

  private void store(String folder, int count) {
    batch(count, number -> put(folder + number, VALUE));
  }

  private void batch(int count, IntFunction<Map<String, String>> line) {
    String lines =
        IntStream.range(0, count)
            .mapToObj(line)
            .map(WireJson::text)
            .collect(Collectors.joining("\n"));
    assertThat(kv("POST", "/kv:batch", lines).text().lines())
        .hasSize(count)
        .allMatch(answer -> answer.contains("\"status\":20"));
  }

  @CanIgnoreReturnValue
  private Reply kv(String method, String target, String body) {
    Reply reply =
        test.client()
            .exchange(master().url(), method, target, body, "Authorization: Bearer " + token);
    assertThat(reply.status()).as("%s %s: %s", method, target, reply).isBetween(200, 299);
    return reply;
  }

  @CanIgnoreReturnValue
  private S3Requests.Response s3(String method, String target, String body) {
    return s3(method, target, body, Map.of());
  }

  @CanIgnoreReturnValue
  private S3Requests.Response s3(
      String method, String target, String body, Map<String, String> headers) {
    S3Requests.Response response =
        s3.send(master().url().toString(), method, target, body, headers);
    assertThat(response.isDone()).as("%s", response).isTrue();
    return response;
  }
}
