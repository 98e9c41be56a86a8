package io.kittenfs.commands.diff;

import io.kittenfs.commands.Display;
import io.kittenfs.commands.diff.Comparison.Proof;

/**
 * What a comparison has found so far.
 *
 * @param unknown the items that could not be compared
 * @param byDigest the equal contents of which at least one copy was not read
 * @param byBytes the equal contents of which both copies were read
 */
record Totals(long differences, long unknown, long byDigest, long byBytes) {
  static final Totals NONE = new Totals(0, 0, 0, 0);

  Totals plus(Comparison.Result result) {
    long notCompared = result.differences().stream().filter(it -> it.problem() != null).count();
    return new Totals(
        differences + result.differences().size() - notCompared,
        unknown + notCompared,
        byDigest + (result.proof() == Proof.DIGEST ? 1 : 0),
        byBytes + (result.proof() == Proof.BYTES ? 1 : 0));
  }

  boolean areAllEqual() {
    return differences == 0 && unknown == 0;
  }

  /**
   * @param compared such as "names and contents"
   */
  String summary(String compared) {
    return "%s in %s%s.%n%s equal: %,d by a stored digest, %,d by reading both sides."
        .formatted(
            Display.count(differences, "difference"),
            compared,
            unknown == 0 ? "" : "; " + Display.count(unknown, "object") + " could not be compared",
            Display.count(byDigest + byBytes, "content is", "contents are"),
            byDigest,
            byBytes);
  }
}
