package io.kittenfs.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.log.CommandLog;
import io.kittenfs.model.cluster.SlotArrival;
import io.kittenfs.store.runtime.StoreOptions;
import io.kittenfs.store.transfer.Slots;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two steps of a move on which the other side relies survive a loss of power, even where writes
 * need not: a slot has only one owner, and its records are not dropped before they are safe
 * elsewhere.
 */
class DurableMoveTest {
  private static final int SLOT = 7;

  @TempDir Path directory;
  private final AtomicLong durable = new AtomicLong();

  @Test
  void theReleaseAndTheOwnershipAreDurableWhenTheyAreAnswered() throws Exception {
    try (Store store =
        TestStores.open(
            directory.resolve("store"),
            StoreOptions.clusterStore(),
            TestStores.log(local -> new Observed(local, durable)),
            InstantSource.system())) {
      Slots slots = store.slots();
      SlotArrival arrival = new SlotArrival(SLOT, 2, 5);
      slots.incoming().beginImport(arrival, 0);
      slots.incoming().sealImport(arrival);
      slots.incoming().takeOwnership(List.of(arrival), 1);
      long owned = durable.get();
      // The format, the beginning of the import, and its seal.
      assertThat(owned).isGreaterThan(3);

      SlotArrival move = slots.outgoing().beginMove(SLOT, 1);
      slots.outgoing().freeze(move);
      slots.outgoing().release(List.of(move));
      assertThat(durable.get()).isGreaterThan(owned + 2);
    }
  }

  /** A log that records up to where it was made durable. */
  private static final class Observed extends ForwardingLog {
    private final AtomicLong durable;

    Observed(CommandLog log, AtomicLong durable) {
      super(log);
      this.durable = durable;
    }

    @Override
    public void makeDurable() {
      long before = commandIndex();
      super.makeDurable();
      durable.accumulateAndGet(before, Math::max);
    }
  }
}
