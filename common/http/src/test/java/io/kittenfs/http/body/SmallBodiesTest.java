package io.kittenfs.http.body;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Small bodies never take more memory than there is for them. */
class SmallBodiesTest {
  private final SmallBodies bodies = new SmallBodies(100);

  private SmallBodies.Share taken(int bytes) {
    SmallBodies.Share share = bodies.share(bytes);
    assertThat(share.take()).isTrue();
    return share;
  }

  @Test
  void whatDoesNotFitIsNotRead() {
    SmallBodies.Share first = taken(60);
    SmallBodies.Share second = bodies.share(60);
    assertThat(second.take()).isFalse();
    first.giveBack();
    assertThat(second.take()).isTrue();
    // It has released everything.
    first.giveBack();
    assertThat(bodies.share(60).take()).isFalse();
  }

  @Test
  void lateOnesTakeNothingFromOthers() {
    SmallBodies.Share late = taken(100);
    assertThat(late.turnLate()).isTrue();
    assertThat(late.turnLate()).as("late already").isTrue();
    SmallBodies.Share prompt = taken(100);
    assertThat(prompt.turnLate()).isFalse();
    late.giveBack();
    assertThat(prompt.turnLate()).isTrue();
  }

  @Test
  void oneThatIsWholeAtLastIsLateNoMore() {
    SmallBodies.Share first = taken(100);
    assertThat(first.turnLate()).isTrue();
    SmallBodies.Share second = taken(100);
    first.turnPrompt();
    assertThat(second.turnLate()).as("no room for the first elsewhere").isFalse();
    second.giveBack();
    first.turnPrompt();
    assertThat(bodies.share(100).take()).isFalse();
    first.giveBack();
    assertThat(taken(100).turnLate()).isTrue();
  }

  @Test
  void anEmptyOneTakesNothing() {
    SmallBodies.Share all = taken(100);
    taken(0).giveBack();
    all.giveBack();
    assertThat(bodies.share(100).take()).isTrue();
  }
}
