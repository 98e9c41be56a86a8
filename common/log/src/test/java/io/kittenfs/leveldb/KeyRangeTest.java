package io.kittenfs.leveldb;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A range is divided by size, whatever its keys look like. */
class KeyRangeTest {
  private static List<Long> sizesOfParts(Stream<String> rows) {
    List<byte[]> keys = rows.map(TestDatabases::bytes).toList();
    ToLongFunction<KeyRange> size =
        range ->
            keys.stream()
                .filter(
                    key -> Arrays.compareUnsigned(key, range.from()) >= 0 && !range.endsBefore(key))
                .count();
    List<Long> sizes = new ArrayList<>();
    KeyRange rest = KeyRange.ofFamily((byte) 'n');
    while (!rest.isEmpty()) {
      KeyRange head = rest.head(100, size);
      sizes.add(size.applyAsLong(head));
      rest = rest.remainderAfter(head);
    }
    return sizes;
  }

  @ParameterizedTest
  @ValueSource(strings = {"n", "nphotos/2026/holidays/", "nü"})
  void allPartsButTheLastHaveAboutTheSize(String prefix) {
    List<Long> sizes = sizesOfParts(IntStream.range(0, 1000).mapToObj(i -> prefix + i));
    assertThat(sizes.stream().mapToLong(size -> size).sum()).isEqualTo(1000);
    assertThat(sizes.subList(0, sizes.size() - 1))
        .isNotEmpty()
        .allMatch(size -> size > 50 && size <= 100);
  }

  @Test
  void theVersionsOfOneKeyStayTogether() {
    assertThat(
            sizesOfParts(
                Stream.concat(Collections.nCopies(500, "nhot").stream(), Stream.of("nhotter"))))
        .containsExactly(500L, 1L);
  }
}
