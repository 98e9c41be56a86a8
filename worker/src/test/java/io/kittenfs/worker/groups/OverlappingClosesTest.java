package io.kittenfs.worker.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.model.cluster.Group;
import io.kittenfs.store.keys.BodyRules;
import io.kittenfs.tasks.VirtualScheduler;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/**
 * A copy that is closed twice at once counts as closing until both have ended, so that nothing
 * opens it in between.
 */
class OverlappingClosesTest {
  @Test
  void theFirstToEndDoesNotSpeakForTheOther() throws IOException {
    VirtualScheduler scheduler = new VirtualScheduler();
    Replica copy =
        new Replica(
            Group.solo(0),
            () -> {
              throw new IOException("never opened");
            },
            BodyRules.withImports(1, Optional.empty()),
            Optional::empty,
            scheduler);
    CompletableFuture<Void> slow = copy.closeSoon(null);

    copy.close();

    assertThat(copy.state()).isEqualTo(ReplicaState.CLOSING);
    scheduler.join(slow);
    assertThat(copy.state()).isEqualTo(ReplicaState.CLOSED);
  }
}
