package io.kittenfs.worker.links;

import io.kittenfs.model.Group;
import io.kittenfs.wire.Reach;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The links between the members of a group, as its leader knows them. A link is broken if either
 * end cannot call the other. Leadership moves only towards fewer broken links, or else away from a
 * slow disk, so it does not alternate; a member that is down counts against all others alike.
 *
 * @param reports the recent ones, by worker; members of earlier releases send none
 */
record GroupLinks(Group group, int leader, Map<Integer, PeerReport> reports) {
  /** The members that should lead instead, the best first; empty if the leader should stay. */
  List<Integer> successors() {
    long others = others(leader).count();
    long unbroken = others - broken(leader);
    if (unbroken == 0 && others(leader).noneMatch(reports::containsKey)) {
      // Only Raft connects it to the others, so it cannot learn which of them is best.
      return others(leader).toList();
    }
    long needed = hasSlowDisk(leader) ? unbroken : unbroken + 1;
    return others(leader)
        .filter(member -> mayLead(member) && !hasSlowDisk(member) && working(member) >= needed)
        .sorted(Comparator.comparing(this::working).reversed())
        .toList();
  }

  /** Whether the leader has no broken link, and no slow disk. */
  boolean areSound() {
    return broken(leader) == 0 && !hasSlowDisk(leader);
  }

  /** Whether a hand-over to this member would be undone by {@link #successors}. */
  boolean speakAgainst(int member) {
    return mayLead(leader)
        && (broken(member) > broken(leader) || (hasSlowDisk(member) && !hasSlowDisk(leader)));
  }

  private boolean hasSlowDisk(int member) {
    return reports.containsKey(member) && reports.get(member).slowDisk();
  }

  private boolean mayLead(int member) {
    return reports.containsKey(member) && reports.get(member).mayLead().contains(group.id());
  }

  private long broken(int member) {
    return others(member).filter(other -> eitherNames(member, other, Reach::silent)).count();
  }

  private long working(int member) {
    return others(member)
        .filter(other -> eitherNames(member, other, Reach::answering))
        .filter(other -> !eitherNames(member, other, Reach::silent))
        .count();
  }

  private boolean eitherNames(int one, int other, Function<Reach, List<Integer>> list) {
    return names(one, other, list) || names(other, one, list);
  }

  private boolean names(int reporter, int member, Function<Reach, List<Integer>> list) {
    return reports.containsKey(reporter)
        && list.apply(reports.get(reporter).reach()).contains(member);
  }

  private Stream<Integer> others(int member) {
    return group.members().stream().filter(other -> other != member).sorted();
  }
}
