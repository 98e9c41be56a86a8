package io.kittenfs.worker;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.collect.Lists;
import io.kittenfs.fixture.Seeds;
import io.kittenfs.http.Reply;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A batch has requests for keys of the worker that receives it and of another one. */
class BatchIT extends OnSharedWorkers {
  private static final String HERE = TwoWorkers.keyOfFirst(0);
  private static final String THERE = TwoWorkers.keyOfSecond(0);

  /** Sends these lines, with ' instead of ". */
  private Reply send(String... lines) {
    return client.sendText("POST", "/kv:batch", String.join("\n", lines).replace('\'', '"'));
  }

  private static JsonNode json(String line) {
    try {
      return new ObjectMapper().readTree(line);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private List<JsonNode> answers(String... lines) {
    Reply reply = send(lines);
    assertThat(reply.status()).as(reply.text()).isEqualTo(200);
    assertThat(reply.header("Content-Type")).isEqualTo("application/x-ndjson");
    return reply.text().lines().map(BatchIT::json).toList();
  }

  private static List<Integer> statuses(List<JsonNode> answers) {
    return answers.stream().map(answer -> answer.path("status").asInt()).toList();
  }

  @Test
  void eachLineIsAnsweredInItsPlace() {
    for (String key : List.of(HERE, THERE)) {
      List<JsonNode> answers =
          answers(
              "{'get': '" + key + "'}",
              "{'put': '" + key + "', 'value': 'h\u00e9', 'if_none_match': '*'}",
              "{'put': '" + key + "', 'value': 'again', 'if_none_match': '*'}",
              "{'get': '" + key + "'}",
              "{'put': '" + key + "', 'base64': '/wA=', 'content_type': 'image/png'}",
              "{'get': '" + key + "'}",
              "{'delete': '" + key + "', 'if_match': '\\'1\\''}",
              "{'delete': '" + key + "'}",
              "{'delete': '" + key + "'}");
      assertThat(statuses(answers)).containsExactly(404, 201, 412, 200, 200, 200, 412, 204, 404);
      assertThat(answers).allMatch(answer -> answer.path("key").asText().equals(key));
      assertThat(answers.get(0).path("detail").asText()).contains("no object");
      assertThat(answers.get(2).path("etag")).isEqualTo(answers.get(1).path("etag"));
      assertThat(answers.get(3).path("etag")).isEqualTo(answers.get(1).path("etag"));
      assertThat(answers.get(3).path("value").asText()).isEqualTo("h\u00e9");
      assertThat(answers.get(3).path("content_type").asText())
          .isEqualTo("text/plain; charset=utf-8");
      assertThat(answers.get(5).path("base64").asText()).isEqualTo("/wA=");
      assertThat(answers.get(5).path("content_type").asText()).isEqualTo("image/png");
    }
  }

  @Test
  void withDetailsAValueHasTheHeadersOfItsGet() {
    for (String key : List.of(HERE, THERE)) {
      client.sendText(
          "PUT",
          "/kv/" + key + "?ttl=1h",
          "meow",
          "Content-Type: text/plain",
          "Cache-Control: no-cache",
          "Content-Disposition: attachment; filename=cat.txt");
      Reply alone = client.send("GET", "/kv/" + key);

      JsonNode headers =
          client
              .sendText("POST", "/kv:batch?details=true", "{\"get\": \"" + key + "\"}")
              .json()
              .path("headers");

      assertThat(headers.properties())
          .allSatisfy(it -> assertThat(it.getValue().asText()).isEqualTo(alone.header(it.getKey())))
          .extracting(Map.Entry::getKey)
          .contains("ETag", "Repr-Digest", "Expires", "Content-Disposition", "Kitten-Stored");
    }
  }

  @Test
  void aBatchWithDetailsChangesNothing() {
    Reply reply =
        client.sendText(
            "POST", "/kv:batch?details=true", "{\"put\": \"unwritten\", \"value\": \"a\"}");

    assertThat(reply.detail()).contains("can only get");
    assertThat(client.send("GET", "/kv/unwritten").status()).isEqualTo(404);
  }

  @Test
  void aLineBringsAValueBackUnlessItWasDeletedForever() {
    for (String key : List.of(HERE, THERE)) {
      List<JsonNode> answers =
          answers(
              "{'put': '" + key + "', 'value': 'a'}",
              "{'delete': '" + key + "', 'forever': false}",
              "{'undo': '" + key + "', 'if_match': '*'}",
              "{'undo': '" + key + "', 'if_none_match': '*'}",
              "{'delete': '" + key + "', 'forever': true}",
              "{'undo': '" + key + "'}");
      assertThat(statuses(answers)).containsExactly(201, 204, 412, 200, 204, 404);
    }
  }

  /** Values of all sizes, so that gets need further rounds, and later lines wait for them. */
  @Test
  void aGetHasTheValueOfTheLastPutBeforeIt() {
    Seeds.each(
        5,
        choices -> {
          Map<String, String> model = new HashMap<>();
          List<String> keys = IntStream.range(0, 8).mapToObj(i -> "batch" + i).toList();
          for (String key : keys) {
            model.put(key, key.repeat(choices.of(0, 1, 3_000, 11_000, 170_000)));
            client.sendText("PUT", "/kv/" + key, model.get(key), "Content-Type: text/plain");
          }
          List<String> lines = new ArrayList<>();
          List<String> expected = new ArrayList<>();
          for (int line = 0; line < 80; line++) {
            String key = keys.get(choices.nextInt(keys.size()));
            boolean isPut = choices.nextInt(8) == 0;
            if (isPut) {
              model.put(key, (line + ";").repeat(choices.of(1, 10_000, 30_000)));
            }
            lines.add(
                isPut
                    ? "{'put': '%s', 'value': '%s'}".formatted(key, model.get(key))
                    : "{'get': '" + key + "'}");
            expected.add(isPut ? "" : model.get(key));
          }
          List<JsonNode> answers = answers(lines.toArray(String[]::new));
          assertThat(statuses(answers)).containsOnly(200);
          assertThat(answers.stream().map(answer -> answer.path("value").asText().hashCode()))
              .containsExactlyElementsOf(Lists.transform(expected, String::hashCode));
        });
  }

  @Test
  void controlCharactersComeAsBytes() {
    List<JsonNode> answers =
        answers(
            "{'put': '" + HERE + "', 'value': '\\u0001'}",
            "{'get': '" + HERE + "'}",
            "{'put': '" + HERE + "', 'value': 'a\\tb\\n'}",
            "{'get': '" + HERE + "'}");
    assertThat(answers.get(1).path("base64").asText()).isEqualTo("AQ==");
    assertThat(answers.get(3).path("value").asText()).isEqualTo("a\tb\n");
  }

  @Test
  void linesForOneKeyAreDoneInTheirOrder() {
    String[] lines =
        IntStream.range(0, 500)
            .mapToObj(i -> "{'put': '" + (i % 3 == 0 ? HERE : THERE) + "', 'value': '" + i + "'}")
            .toArray(String[]::new);
    assertThat(statuses(answers(lines))).hasSize(500).containsOnly(200, 201);
    assertThat(client.send("GET", "/kv/" + HERE).text()).isEqualTo("498");
    assertThat(client.send("GET", "/kv/" + THERE).text()).isEqualTo("499");
  }

  @Test
  void aLineHasTheTimeToLiveAndTheErrorsOfARequest() {
    List<JsonNode> answers =
        answers(
            "{'put': '" + HERE + "', 'value': 'x', 'ttl': 60}",
            "{'put': '" + THERE + "', 'value': 'x', 'ttl': '10m'}",
            "{'put': '" + THERE + "', 'value': 'y', 'ttl': 'soon'}",
            "{'put': '" + HERE + "', 'value': 'y', 'if_match': '*', 'if_none_match': '*'}");
    assertThat(statuses(answers)).containsExactly(201, 201, 400, 400);
    assertThat(answers.get(2).path("detail").asText()).contains("ttl");
    assertThat(client.send("GET", "/kv/" + HERE).header("Expires")).isNotNull();
    assertThat(client.send("GET", "/kv/" + THERE).header("Expires")).isNotNull();
  }

  @Test
  void aDeletionForGoodCanSpareAPresentValue() {
    for (String key : List.of(HERE, THERE)) {
      String destroy = "{'delete': '" + key + "', 'forever': true, 'if_none_match': '*'}";
      assertThat(
              statuses(
                  answers(
                      "{'put': '" + key + "', 'value': 'x'}",
                      destroy,
                      "{'delete': '" + key + "'}",
                      destroy,
                      "{'undo': '" + key + "'}")))
          .endsWith(412, 204, 204, 404);
    }
  }

  @Test
  void aLargeValueIsLeftToARequestOfItsOwn() {
    byte[] large = new byte[(1 << 20) + 1];
    for (String key : List.of(HERE, THERE)) {
      client.sendBody("PUT", "/kv/" + key, large);
      JsonNode answer = answers("{'get': '" + key + "'}").get(0);
      assertThat(answer.path("status").asInt()).isEqualTo(413);
      assertThat(answer.path("detail").asText()).contains("GET /kv/KEY");
    }
    Reply tooLarge = send("{'put': 'a', 'value': '" + "x".repeat(large.length) + "'}");
    assertThat(tooLarge.status()).isEqualTo(413);
    assertThat(send("x".repeat(4 << 20) + "x").status()).isEqualTo(413);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "nonsense|one JSON object",
        "['get']|one JSON object",
        "{'get': 'a'} {'get': 'b'}|one JSON object",
        "{'get': 'a', 'get': 'b'}|one JSON object",
        "{'value': 'a'}|Name the key",
        "{'get': 'a', 'delete': 'a'}|Name the key",
        "{'get': 7}|must be a string",
        "{'get': ''}|key is empty",
        "{'get': 'a', 'if_match': '*'}|has no",
        "{'delete': 'a', 'forever': 'yes'}|true or false",
        "{'put': 'a'}|'value'",
        "{'put': 'a', 'value': 'a', 'base64': 'YQ=='}|'value'",
        "{'put': 'a', 'base64': '?'}|base64",
        "{'put': 'a', 'value': '\\ud800'}|half of a surrogate pair",
        "{'put': 'a', 'value': 'a', 'if_match': ''}|visible ASCII",
        "{'put': 'a', 'value': 'a', 'content_type': 'a/b\\r\\nIf-Match: *'}|visible ASCII",
        "{'put': 'a', 'value': 'a', 'content_type': 'multipart/form-data'}|form"
      })
  void nothingIsDoneWhenALineIsNotUnderstood(String line, String why) {
    Reply refused = send("{'put': '" + HERE + "', 'value': 'x'}", "", line);
    assertThat(refused.status()).as(refused.text()).isEqualTo(400);
    assertThat(refused.detail())
        .startsWith("Line 3: ")
        .contains(why.replace('\'', '"'))
        .endsWith("Nothing was done.");
    assertThat(client.send("GET", "/kv/" + HERE).status()).isEqualTo(404);
  }

  @Test
  void aBatchHasAThousandLinesAtMost() {
    assertThat(send("", "\r").detail()).contains("1 to 1000 lines");
    String lines =
        IntStream.range(0, 1001).mapToObj(i -> "{'get': 'a'}").collect(Collectors.joining("\n"));
    assertThat(send(lines).detail()).contains("1 to 1000 lines");
  }
}
