package io.kittenfs.commands.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.app.backups.ScheduledServer;
import io.kittenfs.commands.restic.MemoryTarget.Verb;
import io.kittenfs.commands.restic.Session;
import io.kittenfs.commands.snapshots.BackupSnapshot;
import io.kittenfs.commands.snapshots.BackupWorld;
import io.kittenfs.commands.snapshots.Retention;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One object costs the index, the trees on its path, the manifest, and its own bytes. */
class OneObjectOfASnapshotTest {
  @Test
  void readsNoOtherTreeOrObject(@TempDir Path directory) throws IOException {
    // Each blob fills a pack.
    try (ScheduledServer server = new ScheduledServer(directory, new Retention(1, 0), 1)) {
      for (String key : List.of("a", "x/a", "x/y/a", "x/y/wanted", "x/y/z/a", "x/z/a", "z/a")) {
        server.put(key, "the value of " + key);
      }
      server.stepAfter(Duration.ZERO);
      BackupWorld world = server.world;
      BackupSnapshot snapshot = world.history().all().getLast();
      world.target.requests.clear();

      try (Session session = Session.open(world.direct(), false);
          SnapshotArchive archive =
              SnapshotArchive.read(
                  snapshot,
                  session.reader(),
                  world.around.tempFiles(),
                  new SnapshotArchive.Scope(
                      "x/y/wanted",
                      it -> it.details().line().key().equals("x/y/wanted"),
                      _ -> {}));
          KeyList.Reader lines = archive.openKeyList(Section.PRESENT);
          SavedFiles.Cursor files = archive.files(Section.PRESENT).open()) {
        SavedFile file = files.find(lines.read().orElseThrow()).orElseThrow();
        assertThat(session.reader().contentOf(file.chunks()).read())
            .asString()
            .isEqualTo("the value of x/y/wanted");
      }

      assertThat(world.target.requests).noneMatch(it -> it.is(Verb.LIST, "data"));
      assertThat(world.target.requests.stream().filter(it -> it.is(Verb.READ, "data")).distinct())
          .as("the trees /, objects, x and y, the manifest, and the object")
          .hasSize(6);
    }
  }
}
