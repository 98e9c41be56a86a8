package io.kittenfs.worker.moves;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.fixture.Samples;
import io.kittenfs.wire.cluster.MoveOrder;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The master repeats its orders while some of them are carried out. */
class MoveQueueTest {
  private final MoveQueue book = new MoveQueue();

  private static MoveOrder order(int slot, int to) {
    return Samples.moveOrder(slot, to, "http://127.0.0.1:1");
  }

  @Test
  void aSlotNeverMovesTwiceAtOnce() {
    book.replace(List.of(order(1, 5), order(2, 5)));
    MoveOrder first = book.beginNext().orElseThrow();
    book.replace(List.of(order(1, 6), order(2, 5)));
    assertThat(book.beginNext()).contains(order(2, 5));

    assertThat(book.markDone(List.of(first))).isFalse();
    assertThat(book.beginNext()).contains(order(1, 6));
    assertThat(book.markDone(List.of(order(1, 6)))).isTrue();
  }

  @Test
  void itTellsEveryWorkerThatSlotsMayGoTo() {
    book.replace(List.of(order(1, 5), order(2, 6)));
    MoveOrder begun = book.beginNext().orElseThrow();
    assertThat(book.destinations(0)).containsExactlyInAnyOrder(5, 6);
    book.replace(List.of(order(3, 7)));
    assertThat(book.destinations(0)).containsExactlyInAnyOrder(5, 7);
    book.markDone(List.of(begun));
    assertThat(book.destinations(0)).containsExactly(7);
  }
}
