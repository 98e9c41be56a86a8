package io.kittenfs.worker.links;

import io.kittenfs.model.Member;
import io.kittenfs.wire.Reach;
import java.util.List;
import java.util.Objects;

/**
 * What the members of a group exchange: request and response of {@code POST /local/peers}.
 *
 * @param worker the index of the sender
 * @param mayLead the ids of the groups that it is fit to lead
 */
record PeerReport(int worker, Reach reach, List<Integer> mayLead) {
  PeerReport {
    Member.requireIndex(worker);
    Objects.requireNonNull(reach, "reach");
    mayLead = List.copyOf(mayLead);
  }
}
