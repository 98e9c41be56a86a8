package io.kittenfs.e2e.minio;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kittenfs.fixture.Choices;
import io.kittenfs.fixture.Seeds;
import io.kittenfs.http.RawClient;
import io.kittenfs.http.Reply;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * S3 never reports a missing bucket as empty, and a new bucket inherits nothing from an old one.
 */
class LifeOfBucketsTest {
  @AutoClose private static SmallStore store;

  private final String bucket = newName();

  @BeforeAll
  static void start(@TempDir Path directory) {
    store = new SmallStore(directory, Map.of());
  }

  private static String newName() {
    return "b" + UUID.randomUUID().toString().substring(0, 8);
  }

  private static SigningClient root(RawClient node) {
    return new SigningClient(node, ServerProcess.USER, ServerProcess.PASSWORD);
  }

  @CanIgnoreReturnValue
  private static Reply done(Reply reply) {
    assertThat(reply.status()).as(reply::text).isLessThan(300);
    return reply;
  }

  @CanIgnoreReturnValue
  private static Reply admin(String method, String target) {
    return done(store.master().send(method, target, SmallStore.SECRET));
  }

  private static void put(String key) {
    done(store.master().sendText("PUT", "/kv/" + key, "meow", SmallStore.SECRET));
  }

  private static SigningClient token(Map<String, ?> rights) {
    return SigningClient.ofNewToken(store.master(), rights);
  }

  private static Map<String, ?> grant(String prefix, String... verbs) {
    return Map.of("grants", List.of(Map.of("prefix", prefix, "actions", List.of(verbs))));
  }

  private static void assertExists(
      SigningClient client, String name, boolean exists, Object story) {
    for (String query :
        List.of(
            "",
            "?list-type=2",
            "?list-type=2&prefix=none",
            "?max-keys=0",
            "?versions",
            "?uploads")) {
      Reply list = client.s3("GET", "/" + name + query, "");
      assertThat(list.status()).as("%s after %s", query, story).isEqualTo(exists ? 200 : 404);
      assertThat(list.text().contains("<Code>NoSuchBucket<")).isEqualTo(!exists);
    }
    assertThat(client.s3("HEAD", "/" + name, "").status())
        .as("%s", story)
        .isEqualTo(exists ? 200 : 404);
    assertThat(client.s3("GET", "/", "").text().contains(name)).as("%s", story).isEqualTo(exists);
  }

  @Test
  void aMistypedBucketIsMissingInS3AndEmptyUnderKv() {
    assertExists(root(store.master()), bucket, false, "nothing");
    assertThat(admin("GET", "/kv?prefix=" + bucket + "/").json().path("keys")).isEmpty();
  }

  @Test
  void aBucketExistsAsItsModelSaysOnEveryNode() {
    put("source/a");
    Seeds.each(
        4,
        choices -> {
          Model model = new Model();
          for (int step = 0; step < 30; step++) {
            model.step(choices);
          }
        });
  }

  /** One bucket with at most one object. */
  private static final class Model {
    private final String name = newName();
    private final String object = "/" + name + "/a";
    private final List<String> story = new ArrayList<>();
    private boolean hasObject;
    private boolean stays;

    void step(Choices choices) {
      SigningClient client = root(choices.of(store.master(), store.worker()));
      String step =
          choices.of(
              "put",
              "copy",
              "begin",
              "damaged",
              "delete",
              "delete many",
              "create",
              "remove",
              "remove",
              "kv put",
              "kv delete");
      story.add(step);
      switch (step) {
        case "put" -> uploaded(client.s3("PUT", object, "meow"));
        case "copy" -> uploaded(client.s3("PUT", object, "", "x-amz-copy-source: source/a"));
        case "begin" -> stays(client.s3("POST", object + "?uploads", ""));
        case "create" -> stays(client.s3("PUT", "/" + name, ""));
        case "damaged" ->
            assertThat(client.s3("PUT", object, "meow", "x-amz-checksum-crc32: AAAAAA==").status())
                .isEqualTo(400);
        case "delete" -> deleted(client.s3("DELETE", object, ""));
        case "delete many" ->
            deleted(
                client.s3(
                    "POST",
                    "/" + name + "?delete",
                    "<Delete><Object><Key>a</Key></Object></Delete>"));
        case "kv put" -> {
          done(client.basic("PUT", "/kv" + object, "meow"));
          hasObject = true;
        }
        case "kv delete" -> {
          assertThat(client.basic("DELETE", "/kv" + object + "?forever", "").status())
              .isIn(204, 404);
          hasObject = false;
        }
        default -> {
          assertThat(client.s3("DELETE", "/" + name, "").status())
              .as("%s", story)
              .isEqualTo(hasObject ? 409 : stays ? 204 : 404);
          stays &= hasObject;
        }
      }
      assertExists(
          root(choices.of(store.master(), store.worker())), name, hasObject || stays, story);
    }

    private void stays(Reply reply) {
      done(reply);
      stays = true;
    }

    private void uploaded(Reply reply) {
      stays(reply);
      hasObject = true;
    }

    private void deleted(Reply reply) {
      done(reply);
      stays |= hasObject;
      hasObject = false;
    }
  }

  @Test
  void anUploadCreatesABucketAgainThatAnotherNodeHasDeleted() {
    for (int round = 0; round < 2; round++) {
      done(root(store.worker()).s3("PUT", "/" + bucket + "/a", "meow"));
      admin("DELETE", "/kv/" + bucket + "/a?forever");
      assertExists(root(store.master()), bucket, true, round);
      admin("DELETE", "/kv:buckets/" + bucket);
      assertExists(root(store.worker()), bucket, false, round);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "other/,  put, false, 403",
    "other/,  put, true,  403",
    "@/,      get, false, 403",
    "@/,      get, true,  200",
    "@/,      put, false, 200",
    "@/inbox/, put, false, 200",
    "@/inbox/, put, true,  200"
  })
  void createBucketSucceedsOnlyIfTheBucketExistsAfterwards(
      String prefix, String verb, boolean existed, int status) {
    if (existed) {
      admin("POST", "/kv:buckets/" + bucket);
    }
    SigningClient user = token(grant(prefix.replace("@", bucket), verb));

    assertThat(user.s3("PUT", "/" + bucket, "").status()).isEqualTo(status);
    assertExists(root(store.master()), bucket, existed || status == 200, prefix);
  }

  @Test
  void aPolicyWithoutCreateBucketConfirmsOnlyAnExistingBucket() {
    store.addPolicy("uploads", "Allow", "s3:PutObject");
    SigningClient user = token(Map.of("policies", List.of("uploads")));

    assertThat(user.s3("PUT", "/" + bucket, "").status()).isEqualTo(403);
    done(user.s3("PUT", "/" + bucket + "/a", "meow"));
    done(user.s3("PUT", "/" + bucket, ""));
  }

  private static String link(String key) {
    return done(store.share(SmallStore.SECRET, key, "1h")).json().path("url").asText();
  }

  @ParameterizedTest
  @ValueSource(strings = {"DELETE /kv:buckets/", "DELETE /", "POST /kv:buckets/", "PUT /"})
  void theLinksOfABucketEndWithIt(String request) {
    String neighbour = bucket + "-2/tax.pdf";
    put(bucket + "/tax.pdf");
    put(neighbour);
    List<String> links = List.of(link(bucket + "/"), link(bucket + "/tax.pdf"));
    String other = link(neighbour);
    links.forEach(link -> done(store.worker().send("GET", link)));
    if (request.startsWith("DELETE")) {
      done(root(store.worker()).s3("PUT", "/" + bucket, ""));
      links.forEach(link -> done(store.worker().send("GET", link)));
    }
    admin("DELETE", "/kv/" + bucket + "/tax.pdf?forever");

    done(send(root(store.worker()), request));
    put(bucket + "/tax.pdf");

    assertThat(links).map(link -> store.worker().send("GET", link).status()).containsOnly(403);
    assertThat(store.worker().send("GET", other).text()).isEqualTo("meow");
  }

  private Reply send(SigningClient client, String methodAndPath) {
    String[] parts = methodAndPath.split(" ", 2);
    return parts[1].startsWith("/kv")
        ? client.basic(parts[0], parts[1] + bucket, "")
        : client.s3(parts[0], parts[1] + bucket, "");
  }

  @ParameterizedTest
  @ValueSource(strings = {"POST /kv:buckets/", "PUT /"})
  void aNewBucketHasNoHistoryOfOneThatVanished(String creation) {
    put(bucket + "/payroll");
    admin("DELETE", "/kv/" + bucket + "/payroll");
    SigningClient creator = token(grant(bucket + "/", "list", "get", "put", "delete"));

    done(send(creator, creation));

    for (SigningClient next :
        List.of(creator, token(grant(bucket + "/", "list", "get", "put", "delete")))) {
      assertThat(next.basic("POST", "/kv:undo/" + bucket + "/payroll", "").status()).isEqualTo(403);
      assertThat(next.basic("GET", "/kv?deleted&prefix=" + bucket + "/", "").status())
          .isEqualTo(403);
    }
    admin("POST", "/kv:undo/" + bucket + "/payroll");
  }

  @Test
  void anEmptiedBucketKeepsItsHistoryWhenAProgramCreatesItAgain() {
    SigningClient owner = token(grant(bucket + "/", "list", "get", "put", "delete"));
    done(owner.s3("PUT", "/" + bucket + "/a", "meow"));
    done(owner.s3("DELETE", "/" + bucket + "/a", ""));
    done(owner.s3("PUT", "/" + bucket, ""));

    done(owner.basic("POST", "/kv:undo/" + bucket + "/a", ""));
  }
}
