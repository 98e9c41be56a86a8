package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kittenfs.simulation.checks.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/** Makes decisions through any master, and checks that none that was acknowledged is undone. */
final class Administrator {
  private final SimulatedCluster cluster;
  private final SimulatedClient client;
  private final Random random;

  // The ids of tokens. One whose deletion got no answer is in neither.
  private final List<String> valid = new ArrayList<>();
  private final List<String> deleted = new ArrayList<>();

  /** The names of tokens whose creation was refused. */
  private final List<String> refused = new ArrayList<>();

  /** URLs by reserved index. */
  private final Map<Integer, String> reserved = new TreeMap<>();

  /** The first identity that was seen for the cluster, for each index, and for each group id. */
  private final Map<String, String> identities = new TreeMap<>();

  private int requests;

  Administrator(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.client = cluster.client();
    this.random = cluster.simulator().random();
  }

  /** Sends one random request. */
  void turn() {
    Host master = cluster.masters().get(random.nextInt(cluster.masters().size()));
    switch (random.nextInt(5)) {
      case 0, 1 -> createToken(master);
      case 2 -> deleteToken(master);
      case 3 -> reserve(master);
      default -> compareIdentities(master);
    }
  }

  @CanIgnoreReturnValue
  Reply createToken(Host master) {
    String name = "token-" + requests++;
    Reply reply =
        client.post(
            master, "/tokens", "{\"name\": \"%s\", \"rights\": [\"read\"]}".formatted(name));
    cluster.note(master + " creates " + name + ": " + reply.status());
    assertThat(reply.status()).as("%s", reply).isIn(0, 201, 503, 504);
    if (reply.status() == 201) {
      valid.add(reply.json().path("id").asText());
    } else if (reply.status() == 503) {
      refused.add(name);
    }
    return reply;
  }

  void deleteToken(Host master) {
    if (!valid.isEmpty()) {
      String id = valid.remove(random.nextInt(valid.size()));
      Reply reply = client.ask(master, "DELETE", "/tokens/" + id);
      assertThat(reply.status()).as("%s", reply).isIn(0, 204, 503, 504);
      if (reply.status() == 204) {
        deleted.add(id);
      } else if (reply.status() == 503) {
        valid.add(id);
      }
    }
  }

  @CanIgnoreReturnValue
  Reply reserve(Host master) {
    String url = "http://reserved-" + requests++ + ":1";
    Reply reply = client.ask(master, "POST", "/add_worker?url=" + url);
    cluster.note(master + " reserves for " + url + ": " + reply);
    if (reply.status() == 200) {
      int index = reply.json().path("index").asInt();
      reserved.put(index, url);
      requireSame("index " + index, url);
    }
    return reply;
  }

  private void compareIdentities(Host master) {
    JsonNode id = client.ask(master, "GET", "/").json().path("cluster");
    if (id.isTextual()) {
      requireSame("the cluster", id.asText());
    }
    client
        .ask(master, "GET", "/workers")
        .json()
        .findParents("uuid")
        .forEach(
            worker -> requireSame("index " + worker.path("index"), worker.path("uuid").asText()));
    client
        .ask(master, "GET", "/groups")
        .json()
        .findParents("uuid")
        .forEach(group -> requireSame("group " + group.path("id"), group.path("uuid").asText()));
  }

  private void requireSame(String what, String identity) {
    assertThat(identity).as(what).isEqualTo(identities.computeIfAbsent(what, first -> identity));
  }

  /** Checks all decisions through a master that reaches the acting one. */
  void check(Host master) {
    compareIdentities(master);
    Reply tokens = client.ask(master, "GET", "/tokens");
    assertThat(tokens.status()).as("%s", tokens).isEqualTo(200);
    assertThat(tokens.json().findValuesAsText("id"))
        .as("tokens")
        .containsAll(valid)
        .noneMatch(deleted::contains);
    assertThat(tokens.json().findValuesAsText("name"))
        .as("refused tokens")
        .noneMatch(refused::contains);
    assertThat(client.ask(master, "GET", "/").json().path("reserved").findValuesAsText("url"))
        .as("reservations")
        .containsAll(reserved.values());
  }
}
