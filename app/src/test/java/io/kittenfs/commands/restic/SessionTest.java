package io.kittenfs.commands.restic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.hash.HashCode;
import io.kittenfs.commands.restic.MemoryTarget.Network;
import io.kittenfs.commands.snapshots.BackupRepository;
import io.kittenfs.commands.snapshots.BackupWorld;
import io.kittenfs.commands.snapshots.BackupWorld.Order;
import io.kittenfs.fixture.Choices;
import io.kittenfs.fixture.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a session has committed can be read back, and it commits nothing that the target lacks. */
class SessionTest {
  @TempDir Path directory;

  @Test
  void continuesATreeThatIsTooLarge() {
    Seeds.each(20, this::writeAndReadLargeTrees);
  }

  private void writeAndReadLargeTrees(Choices choices) throws IOException {
    BackupWorld world = new BackupWorld(directory, 1, 1 << 20);
    Map<String, String> objects = new TreeMap<>();
    for (int i = 0; i < 300; i++) {
      // Some names are those that a continuation would get.
      String folders = String.join("", choices.list(0, 2, () -> choices.of("a/", "a~more/", "é/")));
      objects.put(folders + choices.nextInt(40) + choices.of("", "~more", "😺", "\uffe0"), "" + i);
    }
    int maxTreeBytes = choices.nextInt(300, 2_000);
    try (Session session = Session.open(world.direct(), true)) {
      HashCode root = world.write(session, objects, maxTreeBytes);
      session.commit();

      try (Inspection inspection = new Inspection(world.direct(), true)) {
        assertThat(BackupWorld.objectsIn(inspection, root)).isEqualTo(objects);
      }
      // The last entry of a full tree, and the folder that continues it, pass the limit.
      requireTreesBelow(maxTreeBytes + 1_000, session.reader(), root);
    }
  }

  private static void requireTreesBelow(int bytes, BlobReader reader, HashCode tree)
      throws IOException {
    try (Buffer json = reader.read(tree, Blob.Type.TREE)) {
      assertThat(json.size()).isLessThan(bytes);
    }
    reader.forEachNode(
        tree,
        node -> {
          if (node.tree().isPresent()) {
            requireTreesBelow(bytes, reader, node.tree().get());
          }
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void commitsNothingAfterAPackHasGoneOrWasCutShort(boolean isGone) throws IOException {
    BackupWorld world = new BackupWorld(directory, 1, 1 << 20);
    Map<String, String> objects = Map.of("a", "one", "b", "two");
    world.backUp(world.server(Network.PERFECT), Order.of(objects));
    // The pack of the files is the smaller one. Its first blob is the manifest.
    String pack =
        world.target.pathsIn("data").stream()
            .min((a, b) -> world.target.files.get(a).length - world.target.files.get(b).length)
            .orElseThrow();
    world.target.flipBit(pack, 20);

    try (Session session = Session.open(world.direct(), true)) {
      session.check(_ -> true);
      var _ = world.write(session, objects, TreeWriter.DEFAULT_MAX_TREE_BYTES);
      world.target.files.compute(pack, (_, _) -> isGone ? null : new byte[10]);

      assertThatThrownBy(session::commit).hasMessageContaining("deleted or damaged");
    }
  }

  @Test
  void keepsItsLockBeyondHalfAnHourAndNoticesItsLoss() throws IOException {
    BackupWorld world = new BackupWorld(directory, 1, 1 << 20);
    BackupRepository server = world.server(Network.PERFECT);
    try (Lock lock = server.lock(false)) {
      world.scheduler.pass(Duration.ofHours(2));
      assertThatThrownBy(() -> Lock.take(world.direct(), "restic", true).close())
          .isInstanceOf(Lock.ConflictException.class);
      assertThat(world.target.pathsIn("locks")).hasSize(1);

      world.target.files.remove(world.target.pathsIn("locks").getFirst());
      world.scheduler.pass(Duration.ofHours(1));
      assertThatThrownBy(lock::require).hasMessageContaining("has removed this run's lock");
    }
  }
}
