package io.kittenfs.master.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kittenfs.master.registry.placement.Clear;
import io.kittenfs.master.registry.placement.Remove;
import io.kittenfs.wire.Releases;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A cluster reaches a format when all its workers have reported it, and then keeps it. */
class FormatOfAClusterTest {
  private final RegistryFixture master = new RegistryFixture();
  private final FakeMember first = new FakeMember("http://a:1");
  private final FakeMember second = new FakeMember("http://b:2");

  @BeforeEach
  void startWithThePreviousRelease() {
    for (FakeMember worker : List.of(first, second)) {
      worker.format = Releases.PREVIOUS_FORMAT;
      worker.register(master);
    }
  }

  private void upgrade(FakeMember worker) {
    worker.format = Releases.FORMAT;
    worker.restart();
    worker.register(master);
  }

  @Test
  void theRefusalNamesOnlyTheWorkersThatAreNotUpgraded() {
    upgrade(first);

    assertThat(master.view().format()).isEqualTo(Releases.PREVIOUS_FORMAT);
    assertThat(Releases.notUpgraded(master.snapshot().workersNotUpgraded()))
        .hasMessageContainingAll("disk 1 at http://b:2", "kittenfs cluster rm")
        .hasMessageNotContaining("http://a:1");
  }

  @Test
  void aWorkerCountsAfterATakeoverWithoutReportingAgain() {
    upgrade(first);
    RegistryFixture next = new RegistryFixture();
    next.apply(new Replace(RegistryCodec.decode(RegistryCodec.encode(master.snapshot()))));

    second.format = Releases.FORMAT;
    second.register(next);

    assertThat(next.view().format()).isEqualTo(Releases.FORMAT);
  }

  @Test
  void removingTheLastOldWorkerEndsTheUpgrade() {
    upgrade(first);
    master.apply(new Remove(second.index, false, new TreeSet<>()));
    first.register(master);

    assertThat(master.view().format()).isEqualTo(Releases.FORMAT);
  }

  @Test
  void aMasterThatLostItsDiskLearnsItFromOneWorker() {
    upgrade(first);
    upgrade(second);
    master.loseDisk();
    second.register(master);

    assertThat(master.view().format()).isEqualTo(Releases.FORMAT);
  }

  @Test
  void aWorkerThatIsKnownOnlyFromOthersDoesNotCountAsUpgraded() {
    upgrade(first);
    master.loseDisk();
    first.register(master);

    assertThat(master.view().format()).isEqualTo(Releases.PREVIOUS_FORMAT);
  }

  @Test
  void thePreviousReleaseStaysRefusedAfterAClear() {
    upgrade(first);
    upgrade(second);
    master.apply(new Clear());
    FakeMember old = new FakeMember("http://c:3");
    old.format = Releases.PREVIOUS_FORMAT;

    assertThatThrownBy(() -> old.register(master)).hasMessageContaining("Upgrade it");
  }
}
