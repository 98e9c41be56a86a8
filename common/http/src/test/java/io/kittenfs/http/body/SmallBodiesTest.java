package io.kittenfs.http.body;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Small bodies never take more memory than there is for them. */
class SmallBodiesTest {
  private final SmallBodies bodies = new SmallBodies(100);

  private SmallBodies.MemoryReservation taken(int bytes) {
    SmallBodies.MemoryReservation share = bodies.newReservation(bytes);
    assertThat(share.take()).isTrue();
    return share;
  }

  @Test
  void whatDoesNotFitIsNotRead() {
    SmallBodies.MemoryReservation first = taken(60);
    SmallBodies.MemoryReservation second = bodies.newReservation(60);
    assertThat(second.take()).isFalse();
    first.giveBack();
    assertThat(second.take()).isTrue();
    // It has released everything.
    first.giveBack();
    assertThat(bodies.newReservation(60).take()).isFalse();
  }

  @Test
  void lateOnesTakeNothingFromOthers() {
    SmallBodies.MemoryReservation late = taken(100);
    assertThat(late.moveToLateBudget()).isTrue();
    assertThat(late.moveToLateBudget()).as("late already").isTrue();
    SmallBodies.MemoryReservation prompt = taken(100);
    assertThat(prompt.moveToLateBudget()).isFalse();
    late.giveBack();
    assertThat(prompt.moveToLateBudget()).isTrue();
  }

  @Test
  void oneThatIsWholeAtLastIsLateNoMore() {
    SmallBodies.MemoryReservation first = taken(100);
    assertThat(first.moveToLateBudget()).isTrue();
    SmallBodies.MemoryReservation second = taken(100);
    first.moveToPromptBudget();
    assertThat(second.moveToLateBudget()).as("no room for the first elsewhere").isFalse();
    second.giveBack();
    first.moveToPromptBudget();
    assertThat(bodies.newReservation(100).take()).isFalse();
    first.giveBack();
    assertThat(taken(100).moveToLateBudget()).isTrue();
  }

  @Test
  void anEmptyOneTakesNothing() {
    SmallBodies.MemoryReservation all = taken(100);
    taken(0).giveBack();
    all.giveBack();
    assertThat(bodies.newReservation(100).take()).isTrue();
  }
}
