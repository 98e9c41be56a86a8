package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import com.google.common.hash.HashCode;
import com.google.common.io.BaseEncoding;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kittenfs.fixture.FilesBelow;
import io.kittenfs.model.Digests;
import io.kittenfs.simulation.checks.Reply;
import io.kittenfs.simulation.checks.S3Requests;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Random copies, moves, deletions, damage and power cuts. Each name behaves as if it had its own
 * bytes, although no copy of an intact object writes a large file.
 */
class SharedFilesIT {
  private static final int STEPS = 40;
  private static final int PART_BYTES = 1_100_000;
  private static final List<String> NAMES = List.of("/box/a", "/box/b", "/box/c", "/box/d");

  @TempDir private Path directory;

  private enum Step {
    UPLOAD,
    UPLOAD_IN_PARTS,
    COPY,
    COPY_BY_S3,
    COPY_IN_PARTS,
    COPY_OLD_VERSION,
    MOVE,
    DELETE,
    DAMAGE,
    POWER_CUT
  }

  /** Uploaded bytes: one or two parts, each of which repeats its own label. */
  private record Content(int number, int parts) {
    String part(int index) {
      return "%07d-%d ".formatted(number, index).repeat(PART_BYTES / 10);
    }

    String text() {
      return parts == 1 ? part(0) : part(0) + part(1);
    }
  }

  private record Version(String name, String id, Content content) {}

  @ParameterizedTest
  @CsvSource({"1, 1", "3, 3"})
  void namesAreIndependent(int copies, int workers) throws IOException {
    Scenario.play(directory, copies, workers, test -> new Run(test, copies).run());
  }

  @Test
  void aQuotaCountsEachNameInFull() throws IOException {
    Scenario.play(
        directory,
        1,
        1,
        test -> {
          test.ask("POST", "/kv:buckets/box?quota_bytes=" + 5 * PART_BYTES / 2);
          test.put("box/a", new Content(0, 1).text());

          assertThat(test.ask(0, "PUT", "/kv/box/b", "Kitten-Copy-From: box/a").status())
              .isEqualTo(201);
          assertThat(test.ask(0, "PUT", "/kv/box/c", "Kitten-Copy-From: box/a").status())
              .isEqualTo(507);
          assertThat(FilesBelow.blobs(test.worker(0).disk().data()))
              .as("a file, a link and its index")
              .hasSize(3);
        });
  }

  private static final class Run {
    private final Scenario test;
    private final int copies;
    private final Random random;
    private final S3Requests s3;
    private final Map<String, Content> present = new TreeMap<>();
    private final List<Version> versions = new ArrayList<>();

    /** The contents whose files were damaged on the first worker. */
    private final Set<Content> damaged = new HashSet<>();

    private int uploads;

    Run(Scenario test, int copies) {
      this.test = test;
      this.copies = copies;
      this.random = test.cluster().simulator().random();
      this.s3 =
          new S3Requests(
              new SimulatedAccess(test.cluster()),
              test.client()
                  .post(
                      test.cluster().master(),
                      "/tokens",
                      "{\"name\": \"a\", \"rights\": [\"admin\"]}")
                  .json());
    }

    void run() throws IOException {
      test.journal().allowErrors("damaged");
      test.pause(Duration.ofSeconds(5));
      require(send("PUT", "/box", "", Map.of()));
      require(
          send(
              "PUT",
              "/box?versioning",
              "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>",
              Map.of()));
      for (int number = 0; number < STEPS; number++) {
        take(present.isEmpty() ? Step.UPLOAD_IN_PARTS : any(List.of(Step.values())));
        test.pause(Duration.ofSeconds(3));
        requireSeparateFiles();
      }
      NAMES.forEach(this::check);
      for (Version version : versions) {
        checkRead(version.name() + "?versionId=" + version.id(), version.content());
        require(send("DELETE", version.name() + "?versionId=" + version.id(), "", Map.of()));
      }
      test.ask("DELETE", "/kv?prefix=box/&forever=true");
      test.await(
          "the end of all files",
          () ->
              test.cluster().workers().stream()
                  .flatMap(worker -> FilesBelow.blobs(worker.disk().data()).stream())
                  .allMatch(file -> file.toString().contains("damaged")));
    }

    private <T> T any(Collection<T> all) {
      return Iterables.get(all, random.nextInt(all.size()));
    }

    private void take(Step step) throws IOException {
      String source = present.isEmpty() ? "" : any(present.keySet());
      String target = any(NAMES.stream().filter(name -> !name.equals(source)).toList());
      Content content = present.get(source);
      test.cluster().note(step + " " + source + " " + target);
      switch (step) {
        case UPLOAD -> {
          Content whole = new Content(uploads++, 1);
          require(send("PUT", target, whole.text(), Map.of()));
          stored(target, whole);
        }
        case UPLOAD_IN_PARTS -> {
          Content joined = new Content(uploads++, 2);
          require(
              inParts(target, 2, (url, index) -> send("PUT", url, joined.part(index), Map.of())));
          stored(target, joined);
        }
        case COPY -> copy(target, content, () -> copyByKv(source, target));
        case COPY_BY_S3 -> copy(target, content, () -> copyByS3(source, target));
        case COPY_IN_PARTS -> copy(target, content, () -> copyInParts(source, target, content));
        case COPY_OLD_VERSION -> {
          Version old = any(versions);
          copy(
              target, old.content(), () -> copyByS3(old.name() + "?versionId=" + old.id(), target));
        }
        case MOVE -> {
          if (copy(target, content, () -> copyByKv(source, target))) {
            destroy(source);
          }
        }
        case DELETE -> destroy(source);
        case DAMAGE -> damage(content);
        case POWER_CUT -> {
          int worker = random.nextInt(test.cluster().workers().size());
          test.cluster().crash(test.worker(worker), true);
          test.start(worker);
          test.awaitRest();
        }
      }
      check(target);
    }

    private Reply send(String method, String target, String body, Map<String, String> headers) {
      String node = any(test.cluster().nodes()).url().toString();
      return s3.send(node, method, target, body, headers).reply();
    }

    private static boolean isDone(Reply reply) {
      return reply.status() / 100 == 2 && !reply.text().contains("<Error");
    }

    @CanIgnoreReturnValue
    private static Reply require(Reply reply) {
      assertThat(isDone(reply)).as("%s", reply).isTrue();
      return reply;
    }

    private static String element(Reply reply, String name) {
      return new S3Requests.Response(name, reply).element(name);
    }

    private Reply copyByKv(String source, String target) {
      return test.client()
          .exchange(
              any(test.cluster().nodes()).url(),
              "PUT",
              "/kv" + target,
              "",
              "Kitten-Copy-From: " + source.substring(1));
    }

    private Reply copyByS3(String source, String target) {
      return send(
          "PUT",
          target,
          "",
          Map.of(
              "x-amz-copy-source",
              source,
              "x-amz-metadata-directive",
              any(List.of("COPY", "REPLACE"))));
    }

    private Reply copyInParts(String source, String target, Content content) {
      return inParts(
          target,
          content.parts(),
          (url, index) -> {
            String range =
                "bytes=%d-%d".formatted(index * PART_BYTES, (index + 1) * PART_BYTES - 1);
            Reply part =
                send(
                    "PUT",
                    url,
                    "",
                    Map.of("x-amz-copy-source", source, "x-amz-copy-source-range", range));
            if (isDone(part)) {
              assertThat(element(part, "ETag"))
                  .contains(digest("MD5", content.part(index)).toString());
            }
            return part;
          });
    }

    /** Returns the reply to the completion, or to the first part that fails. */
    private Reply inParts(String target, int count, BiFunction<String, Integer, Reply> part) {
      String upload =
          target
              + "?uploadId="
              + element(send("POST", target + "?uploads", "", Map.of()), "UploadId");
      StringBuilder list = new StringBuilder("<CompleteMultipartUpload>");
      for (int index = 0; index < count; index++) {
        Reply reply = part.apply(upload + "&partNumber=" + (index + 1), index);
        if (!isDone(reply)) {
          require(send("DELETE", upload, "", Map.of()));
          return reply;
        }
        String etag = reply.text().isEmpty() ? reply.header("ETag") : element(reply, "ETag");
        list.append(
            "<Part><PartNumber>%d</PartNumber><ETag>%s</ETag></Part>".formatted(index + 1, etag));
      }
      return send("POST", upload, list + "</CompleteMultipartUpload>", Map.of());
    }

    private boolean isLost(Content content) {
      return copies == 1 && damaged.contains(content);
    }

    /** Runs a copy, which fails if and only if its source is lost. Returns whether it was made. */
    @CanIgnoreReturnValue
    private boolean copy(String target, Content content, Supplier<Reply> request)
        throws IOException {
      List<Set<Object>> before = largeFiles();
      Reply reply = request.get();
      assertThat(isDone(reply)).as("%s", reply).isEqualTo(!isLost(content));
      if (!damaged.contains(content)) {
        test.pause(Duration.ofSeconds(3));
        assertThat(largeFiles()).as("the large files of each worker").isEqualTo(before);
      }
      if (isDone(reply)) {
        stored(target, content);
      }
      return isDone(reply);
    }

    private void stored(String name, Content content) {
      present.put(name, content);
      versions.add(
          new Version(
              name, require(send("HEAD", name, "", Map.of())).header("x-amz-version-id"), content));
    }

    /** Removes all versions of a name, so that its files go. */
    private void destroy(String name) {
      for (Version version : versions) {
        if (version.name().equals(name)) {
          require(send("DELETE", name + "?versionId=" + version.id(), "", Map.of()));
        }
      }
      versions.removeIf(version -> version.name().equals(name));
      present.remove(name);
    }

    private void damage(Content content) throws IOException {
      damaged.add(content);
      byte[] start = content.part(0).substring(0, 10).getBytes(StandardCharsets.US_ASCII);
      for (Path file : FilesBelow.blobs(test.worker(0).disk().data())) {
        byte[] bytes = Files.readAllBytes(file);
        if (Arrays.equals(bytes, 0, start.length, start, 0, start.length)) {
          bytes[PART_BYTES / 2] = '!';
          Files.write(file, bytes);
        }
      }
    }

    private void check(String name) {
      if (present.containsKey(name)) {
        checkRead(name, present.get(name));
      } else {
        assertThat(send("HEAD", name, "", Map.of()).status()).isEqualTo(404);
      }
    }

    private void checkRead(String target, Content content) {
      if (!isLost(content)) {
        Reply read = require(send("GET", target, "", Map.of("x-amz-checksum-mode", "ENABLED")));
        assertThat(digest("SHA-256", read.text())).isEqualTo(digest("SHA-256", content.text()));
        assertThat(read.header("x-amz-checksum-sha256"))
            .isEqualTo(BaseEncoding.base64().encode(digest("SHA-256", content.text()).asBytes()));
        assertThat(read.header("ETag"))
            .matches("\".*-[12]\"|\"" + digest("MD5", content.text()) + "\"");
      }
    }

    private static HashCode digest(String algorithm, String text) {
      return HashCode.fromBytes(
          Digests.of(algorithm).digest(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** The identities of the large files on each worker, whatever their names are. */
    private List<Set<Object>> largeFiles() throws IOException {
      List<Set<Object>> all = new ArrayList<>();
      for (Host worker : test.cluster().workers()) {
        Set<Object> files = new HashSet<>();
        for (Path file : FilesBelow.blobs(worker.disk().data())) {
          BasicFileAttributes found = Files.readAttributes(file, BasicFileAttributes.class);
          if (found.size() >= PART_BYTES) {
            files.add(found.fileKey());
          }
        }
        all.add(files);
      }
      return all;
    }

    private void requireSeparateFiles() throws IOException {
      assertThat(largeFiles().stream().flatMap(Set::stream))
          .as("the files of all workers")
          .doesNotHaveDuplicates();
    }
  }
}
