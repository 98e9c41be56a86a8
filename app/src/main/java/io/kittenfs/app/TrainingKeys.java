package io.kittenfs.app;

import com.google.common.hash.Hashing;
import io.kittenfs.model.Metadata;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.UUID;

/** A client of {@code /kv} in a {@link TrainingRun}, with the requests of curl and of commands. */
record TrainingKeys(TrainingRequests requests, String secret) implements TrainingRun.Client {
  private static final int KEY_COUNT = 500;
  private static final int LARGE_BYTES = 300_000;

  @Override
  public void runRound() throws IOException {
    Random random = requests.random();
    String path = "";
    for (int i = 0; i < 3; i++) {
      path = "/kv/keys/" + random.nextInt(KEY_COUNT);
      send(
          "PUT",
          path,
          random.nextBoolean() ? Map.of("Content-Type", "image/png") : Map.of(),
          requests.value(random.nextInt(200) == 0 ? LARGE_BYTES : 100));
    }
    send("GET", path, Map.of(), null);

    String target = "/kv?key=keys%2Ffiles%2F" + random.nextInt(Integer.MAX_VALUE) + ".txt";
    byte[] file = requests.value(random.nextInt(8 << 10));
    send(
        "PUT",
        target,
        Map.of(
            "Repr-Digest",
            Metadata.reprDigestOf(Hashing.sha256().hashBytes(file)),
            "Idempotency-Key",
            UUID.randomUUID().toString()),
        file);
    send("GET", target, Map.of(), null);
    switch (random.nextInt(16)) {
      case 0 -> send("GET", "/kv?prefix=keys%2F&limit=200", Map.of(), null);
      case 1 -> send("DELETE", target, Map.of(), null);
      default -> {}
    }
  }

  private void send(String method, String target, Map<String, String> headers, byte[] body)
      throws IOException {
    Map<String, String> all = new HashMap<>(headers);
    all.put("Authorization", "Bearer " + secret);
    requests.send(method, target, all, body);
  }
}
