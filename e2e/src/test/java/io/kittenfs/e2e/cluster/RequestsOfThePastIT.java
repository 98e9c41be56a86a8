package io.kittenfs.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kittenfs.e2e.dev.DevCluster;
import io.kittenfs.http.RawClient;
import io.kittenfs.http.Reply;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The routes for node-local keys, and those that add and clone workers, keep their responses. Each
 * file in {@code resources/requests} has requests for a master and three workers, in order, with
 * the responses of the release whose commit names the file: status, type, text, or the fields of
 * the JSON. A line that no longer holds gets the new response and the reason as {@code changed}.
 */
class RequestsOfThePastIT {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int WORKERS = 3;

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(strings = "28a0042")
  void getTheResponsesOfTheirTime(String release) throws IOException {
    JsonNode requests =
        JSON.readTree(getClass().getResourceAsStream("/requests/" + release + ".json"));
    List<String> differences = new ArrayList<>();
    try (DevCluster cluster = DevCluster.start(directory, WORKERS)) {
      for (JsonNode request : requests) {
        Reply reply = send(cluster, request);
        List<String> wrong = differences(request, reply);
        if (!wrong.isEmpty()) {
          differences.add(
              request.path("method").asText() + " " + request.path("target").asText() + wrong);
        }
      }
    }
    assertThat(requests).isNotEmpty();
    assertThat(differences).isEmpty();
  }

  /** Node 0 is the master. */
  private static Reply send(DevCluster cluster, JsonNode request) {
    int node = request.path("node").asInt();
    RawClient client = (node == 0 ? cluster.master() : cluster.worker(node - 1)).client();
    String[] headers =
        request.path("headers").properties().stream()
            .map(header -> header.getKey() + ": " + header.getValue().asText())
            .toArray(String[]::new);
    String method = request.path("method").asText();
    String target = request.path("target").asText();
    return request.has("body")
        ? client.sendText(method, target, request.path("body").asText(), headers)
        : client.send(method, target, headers);
  }

  private static List<String> differences(JsonNode expected, Reply reply) throws IOException {
    List<String> wrong = new ArrayList<>();
    compare(wrong, "status", expected.path("status").asText(), Integer.toString(reply.status()));
    if (expected.has("type")) {
      compare(wrong, "type", expected.path("type").asText(), reply.header("Content-Type"));
    }
    if (expected.has("answer")) {
      compare(wrong, "answer", expected.path("answer").asText(), reply.text());
    }
    if (expected.has("fields")) {
      JsonNode answer = JSON.readTree(reply.body());
      for (JsonNode field : expected.path("fields")) {
        if (answer.at(field.asText()).isMissingNode()) {
          wrong.add("lacks " + field.asText());
        }
      }
    }
    return wrong;
  }

  private static void compare(List<String> wrong, String what, String expected, String actual) {
    if (!expected.equals(actual)) {
      wrong.add(what + " " + actual + " instead of " + expected);
    }
  }
}
