package io.kittenfs.worker.links;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.kittenfs.model.cluster.Member;
import io.kittenfs.wire.cluster.Reach;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * What the members of a group exchange: request and response of {@code POST /local/peers}.
 *
 * @param worker the index of the sender
 * @param mayLead the ids of the groups that it is fit to lead
 * @param slowDisk whether its writes wait for seconds
 * @param copies how much of the log each of its open copies has applied, by group id
 * @param vote how it takes part in Raft; null while it does not listen on its Raft port
 */
record PeerReport(
    int worker,
    Reach reach,
    List<Integer> mayLead,
    @JsonSetter(nulls = Nulls.AS_EMPTY) boolean slowDisk,
    @JsonSetter(nulls = Nulls.AS_EMPTY) Map<Integer, Progress> copies,
    Member.Vote vote) {
  /**
   * @param applied the index of the last log entry in a copy
   * @param lacksFiles whether it still has to fetch large values
   */
  record Progress(long applied, boolean lacksFiles) {}

  PeerReport {
    Member.requireIndex(worker);
    Objects.requireNonNull(reach, "reach");
    mayLead = List.copyOf(mayLead);
    copies = new TreeMap<>(copies);
  }
}
