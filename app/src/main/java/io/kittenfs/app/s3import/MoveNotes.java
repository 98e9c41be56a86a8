package io.kittenfs.app.s3import;

import io.kittenfs.client.Body;
import io.kittenfs.client.internal.Call;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.targets.S3Address;
import io.kittenfs.model.PartKey;
import io.kittenfs.model.bucket.Versioning;
import io.kittenfs.model.history.GivenTimes;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/** The internal keys in which the store notes how far each bucket of a server has moved. */
record MoveNotes(RemoteKeys keys, S3Address server) {
  /**
   * @param versioning what the import has last set
   */
  record Note(Versioning versioning, boolean ended) {}

  private String prefix() {
    return PartKey.PREFIX + "imports/s3-" + Mark.originOf(server, "") + "/";
  }

  /** The notes by the names of their buckets. */
  Map<String, Note> read() throws IOException {
    Map<String, Note> notes = new TreeMap<>();
    keys.list(
        prefix(),
        entry ->
            notes.put(
                entry.key().substring(prefix().length()),
                keys.ask(Call.ofKey("GET", entry.key()), Note.class)));
    return notes;
  }

  void save(String bucket, Note note) throws IOException {
    keys.put(prefix() + bucket, Body.of(WireJson.write(note)), Map.of(), GivenTimes.NONE);
  }
}
