package io.kittenfs.e2e.minio;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.Sets;
import io.kittenfs.commands.targets.S3Clients;
import io.kittenfs.e2e.minio.ReadingProxy.Fault;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import okhttp3.HttpUrl;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.ResponseBytes;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * {@code kittenfs import} moves in from each kind of S3 server, and loses nothing to pages of
 * lists, throttling and broken connections.
 */
@EnabledOnOs(OS.LINUX)
class MovesFromOtherStoresIT {
  private static final int MORE_THAN_A_PAGE = 1_050;
  private static final int KEYS_WITH_VERSIONS = 150;
  private static final Map<String, String> NO_SYNCS = Map.of("KITTEN_FSYNC", "off");
  private static final String UNPROVED = "could not be proved";
  private static final String PART = "0123456789abcdef".repeat(5 << 16);
  private static final List<String> ODD_KEYS =
      List.of("a b+c%2F&<ü>", "a.txt", "a/b", "a-b/c", "empty");
  private static final Map<String, String> OTHER_KEYS =
      Map.of(
          "AWS_ACCESS_KEY_ID",
          OtherStores.ACCESS_KEY,
          "AWS_SECRET_ACCESS_KEY",
          OtherStores.SECRET_KEY);

  @TempDir private Path directory;

  private S3Client source;

  @Test
  void garage() throws Exception {
    try (ServerProcess old = OtherStores.garage(directory.resolve("old"))) {
      Map<String, String> variables = new HashMap<>(OTHER_KEYS);
      variables.put("AWS_REGION", OtherStores.REGION_OF_GARAGE);
      assertThat(moveFrom(old, variables, false)).doesNotContain(UNPROVED);
    }
  }

  @Test
  void seaweedfs() throws Exception {
    try (ServerProcess old = OtherStores.seaweedfs(directory.resolve("old"))) {
      // It does not show the sizes of parts.
      assertThat(moveFrom(old, OTHER_KEYS, true)).contains(" 2 " + UNPROVED);
    }
  }

  @Test
  void anotherKittenFs() throws Exception {
    try (ServerProcess old = ServerProcess.kittenfs(directory.resolve("old"), NO_SYNCS)) {
      assertThat(moveFrom(old, Move.ROOT_KEYS, true)).doesNotContain(UNPROVED);
    }
  }

  @Test
  void minio() throws Exception {
    try (ServerProcess old = ServerProcess.minio(directory.resolve("old"))) {
      assertThat(moveFrom(old, Move.ROOT_KEYS, true)).doesNotContain(UNPROVED);
    }
  }

  private static S3Client connect(ServerProcess server, Map<String, String> variables)
      throws IOException {
    return new S3Clients(variables, _ -> {}).connect(HttpUrl.get(server.url()), List.of());
  }

  /** Returns what the first pass has printed. */
  private String moveFrom(ServerProcess old, Map<String, String> variables, boolean hasVersions)
      throws IOException {
    try (S3Client theirs = connect(old, variables);
        ServerProcess store = ServerProcess.kittenfs(directory.resolve("new"), NO_SYNCS);
        S3Client ours = connect(store, Move.ROOT_KEYS);
        ReadingProxy proxy = new ReadingProxy(() -> old)) {
      source = theirs;
      fill(hasVersions);
      proxy.disturb(faultsOfFirstAttempts());
      Move move = new Move(proxy.url(), variables, store);
      String first = move.succeed();
      assertThat(first).contains("The last pass is still to come");

      var _ = proxy.takeRequests();
      assertThat(move.succeed()).contains("were here already").doesNotContain("match");
      assertThat(proxy.takeRequests()).noneMatch(it -> it.matches("\\w+ /(plain|kept)/[^ ?].*"));

      for (String bucket : List.of("plain", "kept")) {
        put(bucket, "a.txt", "replaced");
        put(bucket, "new", "added");
        source.deleteObject(it -> it.bucket(bucket).key("a/b"));
      }
      assertThat(move.succeed("--final")).contains("The move has ended");

      for (String bucket : List.of("plain", "kept")) {
        boolean withVersions = hasVersions && bucket.equals("kept");
        Set<String> expected = describe(theirs, bucket, withVersions);
        assertThat(expected).hasSizeGreaterThan(100);
        assertThat(Sets.symmetricDifference(expected, describe(ours, bucket, withVersions)))
            .isEmpty();
      }
      return first;
    }
  }

  /** Disturbs each page of a list, each large answer, and some others. Their repetitions pass. */
  private static Function<String, Fault> faultsOfFirstAttempts() {
    AtomicInteger count = new AtomicInteger();
    return request -> {
      if (!request.contains("attempt=1;") || request.contains("Range:")) {
        return Fault.NONE;
      }
      if (request.matches("(?s)GET (/\\w+/parts[ ?]|\\S*[?&](versions|list-type)\\b).*")) {
        return Fault.CUT;
      }
      return switch (count.incrementAndGet() % 100) {
        case 1 -> Fault.THROTTLED;
        case 2 -> Fault.NO_ANSWER;
        case 3 -> Fault.CUT;
        default -> Fault.NONE;
      };
    };
  }

  private void fill(boolean hasVersions) {
    source.createBucket(it -> it.bucket("plain"));
    source.createBucket(it -> it.bucket("kept"));
    if (hasVersions) {
      source.putBucketVersioning(
          it -> it.bucket("kept").versioningConfiguration(to -> to.status("Enabled")));
    }
    IntStream.range(0, KEYS_WITH_VERSIONS)
        .parallel()
        .forEach(key -> {
          for (int number = key; number < MORE_THAN_A_PAGE; number += KEYS_WITH_VERSIONS) {
            put("plain", "many/" + number, "value " + number);
            // A page ends within the versions of a key.
            put("kept", "many/" + key, "value " + number);
          }
        });
    for (String bucket : List.of("plain", "kept")) {
      ODD_KEYS.forEach(key -> put(bucket, key, key.equals("empty") ? "" : key));
      putInParts(bucket);
      source.deleteObject(it -> it.bucket(bucket).key("many/7"));
    }
  }

  private void put(String bucket, String key, String text) {
    source.putObject(
        it ->
            it.bucket(bucket)
                .key(key)
                .contentType("text/x-cat")
                .cacheControl("max-age=9")
                .metadata(Map.of("owner", "tom")),
        RequestBody.fromString(text));
  }

  private void putInParts(String bucket) {
    String id =
        source
            .createMultipartUpload(it -> it.bucket(bucket).key("parts").contentType("a/b"))
            .uploadId();
    List<CompletedPart> parts = new ArrayList<>();
    for (String text : List.of(PART + "x", PART, "end")) {
      int number = parts.size() + 1;
      String etag =
          source
              .uploadPart(
                  it -> it.bucket(bucket).key("parts").uploadId(id).partNumber(number),
                  RequestBody.fromString(text))
              .eTag();
      parts.add(CompletedPart.builder().partNumber(number).eTag(etag).build());
    }
    source.completeMultipartUpload(
        it -> it.bucket(bucket).key("parts").uploadId(id).multipartUpload(all -> all.parts(parts)));
  }

  /** One line for each object, version and marker. Equal ETags stand for the bytes of the many. */
  private static Set<String> describe(S3Client server, String bucket, boolean withVersions) {
    Set<String> lines = new TreeSet<>();
    for (S3Object object :
        server.listObjectsV2Paginator(it -> it.bucket(bucket).encodingType("url")).contents()) {
      // A list of versions may show another time, and a header has only seconds.
      Instant time =
          object.lastModified().truncatedTo(withVersions ? ChronoUnit.SECONDS : ChronoUnit.MILLIS);
      lines.add(String.join(" ", object.key(), object.eTag(), time.toString()));
      if (!object.key().startsWith("many/")) {
        ResponseBytes<GetObjectResponse> read =
            server.getObjectAsBytes(it -> it.bucket(bucket).key(object.key()));
        GetObjectResponse headers = read.response();
        lines.add(
            List.of(
                    object.key(),
                    Arrays.hashCode(read.asByteArray()),
                    headers.contentType(),
                    "" + headers.cacheControl(),
                    headers.metadata())
                .toString());
      }
    }
    if (withVersions) {
      Multiset<String> newer = HashMultiset.create();
      for (ListObjectVersionsResponse page :
          server.listObjectVersionsPaginator(it -> it.bucket(bucket).encodingType("url"))) {
        page.versions()
            .forEach(it ->
                lines.add(
                    List.of(
                            it.key(),
                            newer.add(it.key(), 1),
                            it.eTag(),
                            it.lastModified(),
                            it.isLatest())
                        .toString()));
        page.deleteMarkers()
            .forEach(it ->
                lines.add(
                    List.of(it.key(), "marker", it.lastModified(), it.isLatest()).toString()));
      }
    }
    return lines;
  }
}
