package io.kittenfs.worker.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.fixture.LogOutput;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.PeerId;
import io.kittenfs.store.keys.BodyRules;
import io.kittenfs.tasks.SystemScheduler;
import io.kittenfs.wire.cluster.ClusterView;
import io.kittenfs.wire.cluster.GroupStatus;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Why a copy cannot be opened is logged once, and reported to the master each time. */
class ReplicaThatCannotBeOpenedTest {
  private static final String CANNOT = "copy in disk set 65536 cannot be opened";
  private static final String SENTENCE = "The log cannot be used.";

  private final LogOutput log = new LogOutput();
  private String cause = "a file is in the way";
  private final Replica copy =
      new Replica(
          Group.replicated(65_536, new UUID(0, 1), List.of(new PeerId(0, "0000000a")), 0),
          () -> {
            throw new KittenException(ErrorCode.INTERNAL, SENTENCE, new IOException(cause));
          },
          BodyRules.withImports(1, Optional.empty()).withoutImports(),
          Optional::empty,
          new SystemScheduler());

  @AfterEach
  void end() {
    log.close();
  }

  private void assertFailed(int said) {
    assertThat(copy.state()).isEqualTo(ReplicaState.FAILED);
    assertThat(copy.report(ClusterView.EMPTY, null, Set.of()).problem()).isEqualTo(SENTENCE);
    assertThat(copy.describe().role()).isEqualTo(GroupStatus.FAILED);
    assertThat(log.count(CANNOT)).isEqualTo(said);
  }

  @Test
  void eachReasonIsSaidOnce() {
    copy.tryToOpen();
    assertFailed(1);
    copy.tryToOpen();
    assertFailed(1);
    cause = "no space is left";
    copy.tryToOpen();
    copy.tryToOpen();
    assertFailed(2);
  }

  @Test
  void whoOpensItAgainIsToldAgain() throws IOException {
    copy.tryToOpen();
    copy.closeSoon(null).join();
    assertThat(copy.state()).isEqualTo(ReplicaState.CLOSED);
    assertThat(copy.describe().role()).isEqualTo(GroupStatus.CLOSED);
    copy.tryToOpen();
    assertFailed(2);
  }
}
