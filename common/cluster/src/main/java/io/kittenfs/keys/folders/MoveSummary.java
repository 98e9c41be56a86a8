package io.kittenfs.keys.folders;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import io.kittenfs.keys.folders.MoveStep.Effect;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Sums up the effects of the steps of a move, in one sentence for each. Not thread-safe. */
public final class MoveSummary {
  private final Multiset<Effect> counts = HashMultiset.create();
  private final Map<Effect, MoveStep> firstSteps =
      new TreeMap<>(Comparator.comparing(Effect::kind).thenComparing(Effect::detail));

  public void add(MoveStep step) {
    for (Effect effect : step.effects()) {
      counts.add(effect);
      firstSteps.putIfAbsent(effect, step);
    }
  }

  /** Whether an object becomes public, or an existing link will lead to it. */
  public boolean addsReaders() {
    return firstSteps.keySet().stream()
        .anyMatch(it -> it.kind() == MoveStep.Kind.PUBLIC || it.kind() == MoveStep.Kind.SHARED);
  }

  /** The sentences, with the gravest effects first. */
  public List<String> sentences() {
    return firstSteps.entrySet().stream().map(it -> describe(it.getKey(), it.getValue())).toList();
  }

  private String describe(Effect effect, MoveStep first) {
    int others = counts.count(effect) - 1;
    String rest =
        others == 0
            ? ""
            : String.format(Locale.ROOT, " and %,d other object%s", others, others == 1 ? "" : "s");
    return effect.kind().describe(first.key() + rest, first.to() + rest, effect.detail());
  }
}
