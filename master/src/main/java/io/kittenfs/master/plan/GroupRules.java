package io.kittenfs.master.plan;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/** The rules about the members of a group that all plans share. */
public final class GroupRules {
  private GroupRules() {}

  /**
   * Adds candidates until a group has its size, or none is left: in a further zone if there is one,
   * and then the preferred one. Of equal candidates, the first is taken.
   */
  public static List<Integer> fillUpMembers(
      List<Integer> members,
      int size,
      List<Integer> candidates,
      Function<Integer, String> zone,
      Comparator<Integer> preference) {
    List<Integer> chosen = new ArrayList<>(members);
    while (chosen.size() < size && !chosen.containsAll(candidates)) {
      List<String> used = chosen.stream().map(zone).toList();
      chosen.add(
          candidates.stream()
              .filter(worker -> !chosen.contains(worker))
              .min(
                  Comparator.comparing((Integer worker) -> used.contains(zone.apply(worker)))
                      .thenComparing(preference))
              .orElseThrow());
    }
    return List.copyOf(chosen);
  }

  /**
   * Whether a group has room for a slot. A member of both groups needs room only during the move,
   * and may fetch its copy afterwards if a majority has room.
   */
  public static <T> boolean hasRoomForSlot(
      Collection<T> sourceMembers, List<T> targetMembers, Predicate<T> isFull) {
    List<T> full = targetMembers.stream().filter(isFull).toList();
    return full.isEmpty()
        || (sourceMembers.containsAll(full) && 2 * full.size() < targetMembers.size());
  }
}
