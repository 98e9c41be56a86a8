package io.kittenfs.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.model.cluster.Group;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member accepts the leadership only if it can ask for a vote. */
class DeclinedTransferIT {
  private static final Group GROUP = Members.group(65_536);

  @Test
  void theLeaderStaysUntilTheMemberCanCallAnotherOne(@TempDir Path directory) throws IOException {
    try (Members members = new Members(directory)) {
      members.cut(0, 1);
      members.cut(0, 2);
      members.create(GROUP);
      members.commit(GROUP, "first");
      Members.Part leader = members.part(GROUP, members.awaitLeader(GROUP));
      long term = leader.copy().ledTerm();

      for (int attempt = 0; attempt < 3; attempt++) {
        leader.consensus().transferLeadership(0);
        members.commit(GROUP, "attempt " + attempt);
      }
      assertThat(leader.copy().ledTerm()).isEqualTo(term);

      members.heal();
      members.lead(GROUP, 0);
    }
  }
}
