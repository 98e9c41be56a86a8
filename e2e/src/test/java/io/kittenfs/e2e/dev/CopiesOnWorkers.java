package io.kittenfs.e2e.dev;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.http.Reply;
import java.util.Set;
import java.util.TreeSet;

/** Helpers for tests in which workers get or lose copies. */
public final class CopiesOnWorkers {
  /** The roles of copies that take part. */
  public static final Set<String> TAKE_PART = Set.of("leader", "waiting", "follower");

  private CopiesOnWorkers() {}

  /** The roles of this worker in its groups, as it reports them. */
  public static Set<String> roles(DevNode worker) {
    Set<String> roles = new TreeSet<>();
    worker
        .send("GET", "/stats")
        .json()
        .path("groups")
        .forEach(group -> roles.add(group.get("role").asText()));
    return roles;
  }

  /** Stores twenty keys, so that each group has some. */
  public static void store(DevCluster cluster, DevNode node, String value) {
    for (int key = 0; key < 20; key++) {
      put(cluster, node, "key" + key, value);
    }
  }

  /** Stores a value through a node. */
  public static void put(DevCluster cluster, DevNode node, String key, String value) {
    Reply reply = cluster.acrossElections(() -> node.send("PUT", "/kv/" + key, value));
    assertThat(reply.status()).as(reply.text()).isIn(200, 201);
  }

  /** Reads a value through a node. */
  public static void assertStored(DevCluster cluster, DevNode node, String key, String value) {
    Reply reply = cluster.acrossElections(() -> node.send("GET", "/kv/" + key));
    // Compared as a whole, so that a failure does not print a large value.
    assertThat(reply.text().equals(value))
        .as("the value of %s, with status %d", key, reply.status())
        .isTrue();
  }
}
