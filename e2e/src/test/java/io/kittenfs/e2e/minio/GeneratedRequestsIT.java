package io.kittenfs.e2e.minio;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ascii;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.kittenfs.http.Reply;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * MinIO and KittenFS answer generated requests alike, but for {@link AllowedDifferences}. {@code
 * -Dkittenfs.requests=100000} sends more.
 */
class GeneratedRequestsIT {
  private static final int REQUESTS = Integer.getInteger("kittenfs.requests", 900);
  private static final int STEPS_OF_A_SEED = 150;

  /** An example of each kind. */
  private final Map<String, String> unexpected = new TreeMap<>();

  private AllowedDifferences allowed;
  private int sent;

  /** One server, with the id of its last upload. */
  private static final class Side {
    private final S3Sender sender;
    private String upload = "none";

    Side(ServerProcess server, String bucket) {
      sender = new S3Sender(server.client(), bucket);
    }

    /** The facts of a list are those of all its pages. */
    Map<String, String> ask(S3Request request) {
      Reply reply;
      try {
        reply = sender.send(request, upload);
      } catch (UncheckedIOException e) {
        return Map.of(AnswerFacts.OUTCOME, e.getMessage());
      }
      if (request.labels.contains("CreateMultipartUpload") && reply.status() == 200) {
        upload = SigningClient.uploadId(reply);
      }
      Map<String, String> facts = AnswerFacts.of(request, reply);
      nextPage(request, reply)
          .map(this::ask)
          .ifPresent(
              more ->
                  Maps.filterKeys(more, name -> name.matches("Key|ETag"))
                      .forEach(
                          (name, text) ->
                              facts.merge(name, text, (one, other) -> one + "\npage\n" + other)));
      // Tags have no order, and the prefix of a list may precede or follow the others.
      facts.replaceAll(
          (name, text) ->
              name.equals("Prefix") || request.labels.contains("GetObjectTagging")
                  ? text.lines().sorted().toList().toString()
                  : text);
      return facts;
    }

    private static Optional<S3Request> nextPage(S3Request request, Reply reply) {
      return Pattern.compile("<Next(ContinuationToken|Marker)>([^<]+)<")
          .matcher(request.key.isEmpty() ? reply.text() : "")
          .results()
          .findAny()
          .map(
              found -> {
                boolean isMarker = found.group(1).equals("Marker");
                S3Request next = new S3Request("ListObjects", "GET", "");
                request.parameters.stream()
                    .filter(it -> !it.getKey().matches("marker|continuation-token"))
                    .forEach(next.parameters::add);
                return next.with(
                    isMarker ? "marker" : "continuation-token",
                    AnswerFacts.text(
                        found.group(2), isMarker && reply.text().contains("<EncodingType>")));
              });
    }
  }

  @Test
  void withTheSameResults(@TempDir Path directory) throws Exception {
    allowed = AllowedDifferences.read();
    try (ServerProcess minio = ServerProcess.minio(directory.resolve("minio"));
        ServerProcess kittenfs = ServerProcess.kittenfs(directory.resolve("kittenfs"), Map.of())) {
      for (int seed = 1; sent < REQUESTS; seed++) {
        String bucket = "seed-" + seed;
        List<Side> sides = List.of(new Side(minio, bucket), new Side(kittenfs, bucket));
        S3Generator generator = new S3Generator(new Random(seed), bucket);
        play(List.of(new S3Request("CreateBucket", "PUT", "")), sides);
        for (int step = 0; step < STEPS_OF_A_SEED; step++) {
          play(generator.next(), sides);
        }
      }
    }
    assertThat(String.join("\n", unexpected.values())).isEmpty();
  }

  /**
   * After a difference that may be stored, the key is deleted, so that both have the same again.
   */
  private void play(List<S3Request> sequence, List<Side> sides) {
    for (S3Request request : sequence) {
      sent++;
      Map<String, String> theirs = sides.get(0).ask(request);
      Map<String, String> ours = sides.get(1).ask(request);
      boolean isApart = !theirs.get(AnswerFacts.OUTCOME).equals(ours.get(AnswerFacts.OUTCOME));
      for (String name :
          isApart ? Set.of(AnswerFacts.OUTCOME) : Sets.union(theirs.keySet(), ours.keySet())) {
        String difference =
            "%s; %s: %s => %s"
                .formatted(
                    String.join(" ", request.labels), name, theirs.get(name), ours.get(name));
        if (!Objects.equals(theirs.get(name), ours.get(name)) && !allowed.allow(difference)) {
          unexpected.putIfAbsent(
              name.equals(AnswerFacts.OUTCOME) ? difference : request.labels + name,
              "%s | %s | %s"
                  .formatted(
                      Ascii.truncate(difference, 200, "…"),
                      sides.get(0).sender.bucket(),
                      sequence.get(0))
                  .replace('\n', ' '));
          isApart = true;
        }
      }
      if (isApart || (request.method.equals("PUT") && !theirs.equals(ours))) {
        if (!request.key.isEmpty()) {
          sides.forEach(side -> side.ask(new S3Request("DeleteObject", "DELETE", request.key)));
        }
        return;
      }
    }
  }
}
