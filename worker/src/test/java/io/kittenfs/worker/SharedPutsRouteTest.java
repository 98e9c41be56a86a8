package io.kittenfs.worker;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kittenfs.wire.KvProtocol;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An owner answers each put of a shared request by itself. */
class SharedPutsRouteTest {
  @TempDir private Path directory;

  private static String put(String key, int size, boolean holds) {
    return """
    {"kind": "PUT", "key": "%s", "change": {"condition": "NONE", "holds": %s},
     "content": {"fields": {}, "value": "%s"}}\
    """
        .formatted(key, holds, Base64.getEncoder().encodeToString(new byte[size]));
  }

  /** The larger request is read by a thread. */
  @ParameterizedTest
  @ValueSource(ints = {10, 16_000})
  void aRefusedPutDoesNotAffectTheOthers(int size) {
    try (TwoWorkers workers = new TwoWorkers(directory)) {
      String elsewhere = TwoWorkers.keyOfSecond(0);
      String here = TwoWorkers.keyOfFirst(0);
      String needsThread = TwoWorkers.keyOfFirst(1);
      assertThat(workers.first.client().sendText("PUT", "/kv/" + here, "old").status())
          .isEqualTo(201);
      List<String> puts =
          List.of(
              put(elsewhere, size, false),
              put(here, size, false),
              put(needsThread, size, true),
              put(here, size + 1, false));

      JsonNode outcomes =
          workers
              .first
              .client()
              .sendText(
                  "POST",
                  KvProtocol.MANY_VALUES_ROUTE + "?shared=true&key=" + elsewhere,
                  puts.toString())
              .json();

      assertThat(outcomes.findValuesAsText("status")).containsExactly("421", "200", "503", "200");
      assertThat(outcomes.findValues("size")).map(JsonNode::asInt).containsExactly(size, size + 1);
      assertThat(workers.second.get("/kv/" + here).body()).hasSize(size + 1);
      assertThat(workers.second.get("/kv/" + needsThread).status()).isEqualTo(404);
    }
  }
}
