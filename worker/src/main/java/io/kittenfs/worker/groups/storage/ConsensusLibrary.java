package io.kittenfs.worker.groups.storage;

import io.kittenfs.raft.ConsensusNode;
import io.kittenfs.raft.ratis.PeerAddresses;
import io.kittenfs.raft.ratis.RatisNode;
import io.kittenfs.raft.ratis.RatisSettings;
import io.kittenfs.tasks.Scheduler;
import java.io.IOException;

/** The implementation of Raft that groups use: {@link #RATIS}, except in a simulation. */
@FunctionalInterface
public interface ConsensusLibrary {
  /** Apache Ratis. */
  ConsensusLibrary RATIS = RatisNode::new;

  /**
   * Listens for the other members; takes part in no group yet.
   *
   * @throws IOException when the directory or port cannot be used
   */
  ConsensusNode listen(RatisSettings settings, PeerAddresses addresses, Scheduler scheduler)
      throws IOException;
}
