package io.kittenfs.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kittenfs.access.http.GuardedRoutes;
import io.kittenfs.fixture.Effort;
import io.kittenfs.http.Reply;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The plan of a move names what its steps then do, and nothing else happens. */
class PlannedMovesTest {
  private static final String ADMIN = GuardedRoutes.bearer(GuardedRoutes.SECRET);
  private static final List<String> FOLDERS =
      List.of("plain/a/", "plain/b/", "plain/open/", "open/a/", "kept/a/", "kept/b/", "Top/a/");

  @AutoClose private static OneMachine machine;

  private record Plan(List<JsonNode> steps, JsonNode totals) {}

  /** What users can tell of an object. */
  private record Seen(String text, String modified, String expires, boolean isPublic) {}

  @BeforeAll
  static void start(@TempDir Path data) throws IOException {
    machine = new OneMachine(data, Optional.of(GuardedRoutes.SECRET));
    change("POST", "/kv:buckets/kept?versioning=enabled", "");
    change("POST", "/kv:buckets/locked?lock_days=3", "");
    change("POST", "/kv:buckets/small?quota_bytes=5", "");
    change("POST", "/kv:buckets/one?quota_bytes=1000", "");
    for (String folder : List.of("open/", "plain/open/", "two/", "site/www/")) {
      change("PUT", "/kv:public?prefix=" + folder, "");
    }
    for (String key : List.of("one/a", "one/deep/deep/a", "one/deep/a", "two/b", "site/www/a")) {
      machine.put(key, key);
    }
    change("POST", "/tokens/links", "{\"key\": \"two/b\", \"method\": \"GET\", \"ttl\": \"1h\"}");
    change(
        "POST", "/tokens/links", "{\"key\": \"one/zip/\", \"method\": \"ZIP\", \"ttl\": \"1h\"}");
    change(
        "POST",
        "/tokens",
        "{\"name\": \"editor\", \"rights\": [\"read\"], \"prefixes\": [\"site/www/\"]}");
    change("POST", "/kv:buckets/past?versioning=enabled", "");
    machine.put("past/a", "a");
    change("POST", "/kv:buckets/ruled", "");
    change(
        "PUT",
        "/ui/rules/ruled/lifecycle",
        "<LifecycleConfiguration><Rule><Filter/><Status>Enabled</Status><Expiration><Days>2</Days></Expiration></Rule></LifecycleConfiguration>");
  }

  private static int run(String... arguments) {
    return machine.run(Map.of("KITTEN_TOKEN", GuardedRoutes.SECRET), arguments);
  }

  private static void change(String method, String target, String body) {
    Reply reply = machine.send(method, target, body);
    assertThat(reply.status()).as(reply.text()).isBetween(200, 204);
  }

  private static List<JsonNode> lines(Reply reply) throws IOException {
    assertThat(reply.status()).as(reply.text()).isEqualTo(200);
    List<JsonNode> lines = new ArrayList<>();
    for (String line : reply.text().lines().toList()) {
      lines.add(WireJson.read(line.getBytes(StandardCharsets.UTF_8), JsonNode.class));
    }
    return lines;
  }

  private static Reply askForPlan(String from, String to, String credentials) {
    Map<String, String> pair = Map.of(from.endsWith("/") ? "prefix" : "key", from, "to", to);
    return machine
        .client()
        .sendText(
            "POST",
            "/kv:move?dry_run=true&steps=true",
            WireJson.text(Map.of("moves", List.of(pair), "buckets", true)),
            credentials);
  }

  private static Plan plan(String from, String to) throws IOException {
    List<JsonNode> lines = lines(askForPlan(from, to, ADMIN));
    return new Plan(lines.subList(0, lines.size() - 1), lines.getLast());
  }

  private static List<JsonNode> batch(List<JsonNode> lines, String id) throws IOException {
    String body = lines.stream().map(JsonNode::toString).collect(Collectors.joining("\n"));
    return lines(
        machine.client().sendText("POST", "/kv:batch", body, ADMIN, "Idempotency-Key: " + id));
  }

  private static Map<String, Seen> state() {
    Map<String, Seen> state = new TreeMap<>();
    for (JsonNode entry : machine.send("GET", "/kv", "").json().path("keys")) {
      String key = entry.path("key").asText();
      if (FOLDERS.stream().anyMatch(key::startsWith)) {
        state.put(
            key,
            new Seen(
                entry.path("digest").asText(),
                entry.path("modified_at").asText(),
                entry.path("expires_at").asText(),
                machine.client().send("HEAD", "/kv/" + key).status() == 200));
      }
    }
    return state;
  }

  @Test
  void drawnMovesDoWhatTheirPlansSayAndCanBeReverted() throws IOException {
    Random random = new Random(Effort.seed());
    for (int round = 0; round < Effort.times(25); round++) {
      String from = FOLDERS.get(random.nextInt(FOLDERS.size()));
      List<String> others = FOLDERS.stream().filter(it -> !it.equals(from)).toList();
      String to = others.get(random.nextInt(others.size()));
      for (String key : List.of(to + random.nextInt(3), from + random.nextInt(3), from + 0)) {
        change("PUT", "/kv/" + key + (random.nextInt(3) == 0 ? "?ttl=1d" : ""), round + key);
      }
      String name = random.nextBoolean() ? "" : "0";
      Map<String, Seen> before = state();
      Plan plan = plan(from + name, to + name);
      assertThat(state()).as("after the plan").isEqualTo(before);

      List<JsonNode> lines = plan.steps().stream().map(step -> step.path("line")).toList();
      List<JsonNode> answers = batch(lines, "move-" + round);
      assertThat(batch(lines, "move-" + round)).as("repeated").isEqualTo(answers);
      checkEffects(plan, before, state());

      if (random.nextBoolean()) {
        List<JsonNode> back = linesBack(lines, answers);
        assertThat(batch(back, "back-" + round)).isEqualTo(batch(back, "back-" + round));
        assertThat(state()).as("after the undo").isEqualTo(restorable(before, plan));
      }
    }
  }

  private static void checkEffects(Plan plan, Map<String, Seen> before, Map<String, Seen> after) {
    Map<String, Seen> expected = new HashMap<>(before);
    for (JsonNode step : plan.steps()) {
      List<String> effects = step.path("effects").findValuesAsText("kind");
      String to = step.path("to").asText();
      Seen source = expected.remove(step.path("key").asText());
      boolean replaces = effects.contains("replaced") || effects.contains("replaced_version");
      assertThat(replaces).as("%s", step).isEqualTo(before.containsKey(to));
      expected.put(
          to,
          new Seen(
              source.text(),
              replaces ? after.get(to).modified() : source.modified(),
              source.expires(),
              source.isPublic() ? !effects.contains("private") : effects.contains("public")));
    }
    assertThat(after).isEqualTo(expected);
  }

  /** An old version has no time to live, so it comes back without one. */
  private static Map<String, Seen> restorable(Map<String, Seen> before, Plan plan) {
    Map<String, Seen> state = new TreeMap<>(before);
    for (JsonNode step : plan.steps()) {
      if (step.path("effects").findValuesAsText("kind").contains("replaced_version")) {
        state.computeIfPresent(
            step.path("to").asText(),
            (key, it) -> new Seen(it.text(), it.modified(), "", it.isPublic()));
      }
    }
    return state;
  }

  private static List<JsonNode> linesBack(List<JsonNode> lines, List<JsonNode> answers) {
    List<JsonNode> back = new ArrayList<>();
    for (int index = 0; index < lines.size(); index++) {
      ObjectNode line = lines.get(index).deepCopy();
      back.add(
          line.put("move", line.path("to").asText())
              .put("to", lines.get(index).path("move").asText())
              .put("if_match", answers.get(index).path("etag").asText())
              .put("back", true)
              .put("restore", line.remove("replace") != null));
    }
    return back;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          one/ | two/ | two/ exists already, so one/ will be merged into it.
          one/ | two/ | two/a and 2 other objects will be public
          one/ | two/ | The bucket one will be deleted. Its settings (quota) will be removed for good.
          one/ | new/ | The new bucket new will get the settings of one (quota).
          one/ | Fotos/ | "obstacle":"A bucket has 3 to 63
          one/a | a | a will be outside any bucket
          one/deep/ | deep/ | deep will be a new bucket.
          site/www/ | site/web/ | site/www/a will no longer be public.
          site/www/ | site/web/ | The old name site/www/ will stay public
          two/b | two/c | Shared links to two/b will stay on the old name, and show whatever is
          two/ | new/ | Shared links to two/b will no longer work, even after an undo.
          one/a | archive/a | archive will be a new bucket.
          one/deep/ | archive/deep/ | archive will be a new bucket.
          one/a | .s3/a | "obstacle":"The store keeps its own data
          site/ | new/ | will lose access, because their rights keep the old name site/: editor.
          past/ | new/ | An undo will leave the bucket new behind
          one/a | one/zip/a | A shared link that exists already will lead to one/zip/a.
          one/a | ruled/a | A lifecycle rule will delete ruled/a on 20
          one/a | locked/a | locked/a will get the lock of the bucket for 3 days. Nobody can end
          one/deep/a | small/a | "obstacle":"The quota of the bucket small has no room
          one/deep/ | one/ | "obstacle":"one/deep/a would be replaced before it has moved.
          one/deep/ | one/deep/er/ | "obstacle":"A folder cannot go into itself.
          one/none | one/b | "obstacle":"one/none is no longer there.
          one/a | one/b | "notes":[],"effects":[],"creates"
          """)
  void thePlanNames(String from, String to, String text) throws IOException {
    assertThat(plan(from, to).totals().toString()).contains(text);
  }

  @Test
  void aTokenLearnsAndMovesNoMoreThanItsRightsAllow() {
    String token =
        GuardedRoutes.bearer(
            machine
                .send(
                    "POST",
                    "/tokens",
                    "{\"name\": \"app\", \"rights\": [\"read\", \"write\"], \"prefixes\": [\"two/\"]}")
                .json()
                .path("token")
                .asText());

    assertThat(askForPlan("one/", "two/", token).status()).isEqualTo(403);
    assertThat(askForPlan("two/b", "one/a", token).text())
        .contains("You may not store one/a.")
        .doesNotContain("replace", "link");
    for (List<String> move : List.of(List.of("one/a", "two/a"), List.of("two/b", "one/b"))) {
      String etag = machine.send("HEAD", "/kv/" + move.getFirst(), "").header("ETag");
      String target = "/kv:move?key=" + move.getFirst() + "&to=" + move.getLast();
      assertThat(machine.client().send("POST", target, token, "If-Match: " + etag).status())
          .isEqualTo(403);
      assertThat(machine.send("HEAD", "/kv/" + move.getLast(), "").status()).isEqualTo(404);
    }
  }

  @Test
  void aStepTakesTheExpiryOfItsMomentAndLeavesChangedKeysAlone() throws IOException {
    for (String name : List.of("expiring", "newer", "taken")) {
      change("PUT", "/kv/late/from/" + name + "?ttl=1h", "old");
    }
    Plan plan = plan("late/from/", "late/to/");
    change("PATCH", "/kv/late/from/expiring?ttl=0", "");
    machine.put("late/from/newer", "new");
    machine.put("late/to/taken", "new");

    assertThat(batch(plan.steps().stream().map(step -> step.path("line")).toList(), "late"))
        .map(answer -> answer.path("status").asInt())
        .containsExactly(201, 412, 412);
    assertThat(machine.send("HEAD", "/kv/late/to/expiring", "").header("Expires")).isNull();
    assertThat(machine.send("GET", "/kv?prefix=late/", "").json().findValuesAsText("key"))
        .containsExactly("late/from/newer", "late/from/taken", "late/to/expiring", "late/to/taken");
    assertThat(machine.get("late/to/taken")).isEqualTo("new");
  }

  @ParameterizedTest
  @CsvSource({
    "tight, '', '', 201, a",
    "held, &lock_days=30, '', 201, a",
    "brief, '', ?ttl=1d, 507, b"
  })
  void anUndoInABucketWithVersionsStaysWithinTheQuota(
      String bucket, String lock, String ttl, int status, String name) throws IOException {
    change("POST", "/kv:buckets/" + bucket + "?versioning=enabled&quota_bytes=1000000" + lock, "");
    change("PUT", "/kv/" + bucket + "/a" + ttl, "x".repeat(400_000));
    List<JsonNode> lines =
        List.of(plan(bucket + "/a", bucket + "/b").steps().getFirst().path("line"));
    List<JsonNode> back = linesBack(lines, batch(lines, bucket));

    assertThat(batch(back, bucket + "-back").getFirst().path("status").asInt()).isEqualTo(status);

    assertThat(machine.send("GET", "/kv?prefix=" + bucket + "/", "").json().findValuesAsText("key"))
        .containsExactly(bucket + "/" + name);
    change("PUT", "/kv/" + bucket + "/more", "x".repeat(100_000));
  }

  @Test
  void mvNamesTheEffectsOfWhatItMoves() {
    assertThat(run("mv", "--dry-run", "--exclude=deep/", "kv:one/", "kv:two/")).isZero();

    assertThat(machine.messages().lines())
        .containsExactly(
            "two/ exists already, so one/ will be merged into it.",
            "two/a will be public, so anybody can read there.");
  }
}
