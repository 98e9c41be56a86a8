package io.kittenfs.app.minio;

import io.kittenfs.client.Body;
import io.kittenfs.client.Value;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.model.PartKey;
import io.kittenfs.model.history.GivenTimes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * The internal key in which a store notes which state of a MinIO it imports. An import only adds,
 * so one of another state would leave deleted objects and users, and old tags, in place.
 *
 * @param deploymentId identifies the MinIO
 * @param fingerprint of its drives now
 */
record ImportNote(String deploymentId, long fingerprint) {
  private String key() {
    return PartKey.PREFIX + "imports/" + deploymentId;
  }

  /** Fails if the store has imported another state of this MinIO, wholly or in part. */
  void requireNoOtherState(RemoteKeys keys) throws IOException {
    if (!keys.exists(key())) {
      return;
    }
    ByteArrayOutputStream noted = new ByteArrayOutputStream();
    try (Value value = keys.send("GET", key())) {
      RemoteKeys.copy(value, noted);
    }
    if (!noted.toString(StandardCharsets.UTF_8).equals(Long.toString(fingerprint))) {
      throw new CommandFailure(
          "MinIO's data have changed since this store imported them, and an import cannot catch up. Nothing was written. Import into a new store, or start MinIO and copy the changes with mc mirror.");
    }
  }

  /** Call it before the first write of an import. */
  void save(RemoteKeys keys) throws IOException {
    keys.put(key(), Body.of(Long.toString(fingerprint)), Map.of(), GivenTimes.NONE);
  }
}
