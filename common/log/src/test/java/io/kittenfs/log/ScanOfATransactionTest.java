package io.kittenfs.log;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Ints;
import io.kittenfs.fixture.Choices;
import io.kittenfs.fixture.Seeds;
import io.kittenfs.leveldb.Database;
import io.kittenfs.leveldb.EngineChoice;
import io.kittenfs.leveldb.TestDatabases;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A scan shows the rows of the database as the pending writes have changed them. */
class ScanOfATransactionTest {
  @TempDir private Path directory;

  private static byte[] key(Choices choices) {
    return new byte[] {(byte) choices.between(1, 3), (byte) (50 * choices.nextInt(6))};
  }

  @Test
  void likeASortedMap() {
    Seeds.each(
        30,
        choices -> {
          try (Database database =
              TestDatabases.open(Files.createTempDirectory(directory, "db"), EngineChoice.AUTO)) {
            NavigableMap<byte[], Integer> model = new TreeMap<>(Arrays::compareUnsigned);
            PendingWrites pending = new PendingWrites(database);
            for (int step = 0; step < 60; step++) {
              byte[] key = key(choices);
              switch (choices.nextInt(8)) {
                case 0 -> {
                  database.write(pending.changes(), false);
                  pending = new PendingWrites(database);
                }
                case 1, 2, 3 -> {
                  pending.delete(key);
                  model.remove(key);
                }
                case 4 -> {
                  pending.begin(step);
                  pending.put(key, Ints.toByteArray(step));
                  pending.rollback();
                }
                default -> {
                  pending.put(key, Ints.toByteArray(step));
                  model.put(key, step);
                }
              }
              byte[] from = key(choices);
              int limit = choices.between(1, 6);
              List<Integer> seen = new ArrayList<>();
              pending.scan(
                  new byte[] {from[0]},
                  from,
                  (any, value) -> seen.add(Ints.fromByteArray(value)) && seen.size() < limit);
              assertThat(seen)
                  .isEqualTo(
                      model.subMap(from, new byte[] {(byte) (from[0] + 1)}).values().stream()
                          .limit(limit)
                          .toList());
            }
          }
        });
  }
}
