package io.kittenfs.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.fixture.LogOutput;
import io.kittenfs.model.cluster.SlotRange;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The worker logs in one line how many slots it received and gave away, once no more move. */
class SlotEventsTest {
  @Test
  void slotsThatComeAndLeaveAreToldAsOneSum() {
    try (LogOutput log = new LogOutput()) {
      SlotEvents events = new SlotEvents();
      events.observe(List.of(new SlotRange(0, 511, 1)));
      assertThat(log.text()).contains("This disk has 512 parts of the store");

      events.observe(List.of(new SlotRange(100, 511, 1)));
      events.observe(List.of(new SlotRange(200, 511, 1), new SlotRange(600, 600, 2)));
      assertThat(log.text().lines()).hasSize(1);
      events.observe(List.of(new SlotRange(200, 511, 1), new SlotRange(600, 600, 2)));
      events.observe(List.of(new SlotRange(200, 511, 1), new SlotRange(600, 600, 2)));
      assertThat(log.count("This disk received 1 parts of the store, gave 200 away and has 313"))
          .isEqualTo(1);
      assertThat(log.text().lines()).hasSize(2);
    }
  }
}
