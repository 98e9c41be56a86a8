package io.kittenfs.worker;

import io.kittenfs.model.cluster.SlotRange;
import java.util.BitSet;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs how many slots this worker received and gave away: one line for all changes, written when
 * the slots stay the same from one heartbeat to the next. Safe for use by many threads.
 */
final class SlotEvents {
  private static final Logger LOGGER = LoggerFactory.getLogger(SlotEvents.class);

  /** The slots as last logged; null before the first line. */
  private BitSet loggedSlots;

  private BitSet slotsAtLastHeartbeat;

  /** Compares the slots that are here with the last ones; called with each heartbeat. */
  synchronized void observe(List<SlotRange> owned) {
    BitSet now = new BitSet();
    owned.forEach(range -> now.set(range.from(), range.to() + 1));
    if (loggedSlots == null) {
      LOGGER.info("This disk has {} parts of the store", now.cardinality());
      loggedSlots = now;
    } else if (now.equals(slotsAtLastHeartbeat) && !now.equals(loggedSlots)) {
      BitSet taken = (BitSet) now.clone();
      taken.andNot(loggedSlots);
      BitSet given = (BitSet) loggedSlots.clone();
      given.andNot(now);
      LOGGER.info(
          "This disk received {} parts of the store, gave {} away and has {}",
          taken.cardinality(),
          given.cardinality(),
          now.cardinality());
      loggedSlots = now;
    }
    slotsAtLastHeartbeat = now;
  }
}
