package io.kittenfs.commands.restic;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.hash.HashCode;
import io.kittenfs.commands.TempFiles;
import io.kittenfs.fixture.Choices;
import io.kittenfs.fixture.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The table in a file behaves as a map with lists of rows. */
class IdTableTest {
  @TempDir Path directory;

  @Test
  void findsTheRowsOfEachIdWhileItGrows() {
    Seeds.each(5, this::compareWithMap);
    assertThat(directory).isEmptyDirectory();
  }

  private void compareWithMap(Choices choices) throws IOException {
    ListMultimap<HashCode, Integer> rows = ArrayListMultimap.create();
    List<HashCode> ids = new ArrayList<>();
    List<Integer> numbers = new ArrayList<>();
    try (IdTable table = new IdTable(TempFiles.in(directory), 2)) {
      for (int row = 0; row < 5_000; row++) {
        HashCode id = anyId(choices, ids);
        assertThat(table.rowsOf(id)).isEqualTo(rows.get(id).reversed());
        assertThat(table.add(id)).isEqualTo(row);
        rows.put(id, row);
        ids.add(id);
        numbers.add(0);
        int changed = choices.between(0, row);
        numbers.set(changed, choices.nextInt());
        table.set(changed, 1, numbers.get(changed));
      }
      assertThat(table.size()).isEqualTo(ids.size());
      for (int row = 0; row < ids.size(); row++) {
        assertThat(table.id(row)).isEqualTo(ids.get(row));
        assertThat(table.get(row, 0)).isZero();
        assertThat(table.get(row, 1)).isEqualTo(numbers.get(row));
        assertThat(table.rowsOf(ids.get(row))).isEqualTo(rows.get(ids.get(row)).reversed());
      }
    }
  }

  /** A new id, an earlier one, or one that differs from an earlier one only at its end. */
  private static HashCode anyId(Choices choices, List<HashCode> earlier) {
    if (earlier.isEmpty() || choices.nextBoolean()) {
      return HashCode.fromBytes(choices.bytes(32));
    }
    byte[] bytes = earlier.get(choices.nextInt(earlier.size())).asBytes();
    bytes[31] = (byte) (bytes[31] + choices.nextInt(2));
    return HashCode.fromBytes(bytes);
  }
}
