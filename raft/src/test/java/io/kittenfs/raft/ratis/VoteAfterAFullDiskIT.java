package io.kittenfs.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.model.cluster.Group;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Ratis leaves the file with a member's vote empty when the disk is full. If all three members of a
 * group were on that disk, none of them could vote again.
 */
class VoteAfterAFullDiskIT {
  private static final Group GROUP = Members.group(65_536);

  @Test
  void allMembersGoOnInALaterTerm(@TempDir Path directory) throws IOException {
    try (Members members = new Members(directory)) {
      members.create(GROUP);
      members.lead(GROUP, 0);
      members.commit(GROUP, "before");
      long term = members.part(GROUP, 0).consensus().state().term();
      for (int i = 0; i < Members.COUNT; i++) {
        members.stopNode(i);
        Path vote = members.directoryOf(i, GROUP).resolve("current/raft-meta");
        Files.write(vote, new byte[0]);
        assertThat(RatisNode.hasDamagedVote(members.directoryOf(i), GROUP.uuid())).isFalse();
      }
      for (int i = 0; i < Members.COUNT; i++) {
        members.startNode(i);
        members.open(GROUP, i, false);
      }
      members.commit(GROUP, "after");

      assertThat(members.part(GROUP, 1).copy().entries()).containsExactly("before", "after");
      assertThat(members.part(GROUP, 1).consensus().state().term()).isGreaterThan(term + 999_999);
    }
  }
}
