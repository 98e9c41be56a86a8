package io.kittenfs.cli;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.text.similarity.DamerauLevenshteinDistance;

/**
 * Finds the known name that is closest to a mistyped one. Picocli's own suggestions compare pairs
 * of letters and find nothing for swapped ones, as in {@code --prot}.
 */
final class NearestName {
  /** Words that other programs use for one action. A command of KittenFS may be any of them. */
  private static final ImmutableList<ImmutableList<String>> SYNONYMS =
      Stream.of(
              "bucket create,mb,mkdir",
              "bucket rm,rb,rmdir",
              "create,add,new,make,mk,mb,mkdir",
              "ls,list,dir",
              "rm,remove,delete,del,destroy,revoke,rb,rmdir",
              "info,stat,show,describe",
              "set,update,edit,change,modify",
              "cp,copy,put,get,upload,download",
              "mv,move,rename",
              "mirror,sync",
              "passwd,password",
              "share,presign",
              "undo,undelete",
              "serve,server,run")
          .map(words -> ImmutableList.copyOf(words.split(",", -1)))
          .collect(toImmutableList());

  private NearestName() {}

  /** The command that has the meaning of a typed word, or else nearly its spelling. */
  static Optional<String> ofCommand(String typedName, Collection<String> commands) {
    return SYNONYMS.stream()
        .filter(words -> words.contains(typedName.toLowerCase(Locale.ROOT)))
        .flatMap(List::stream)
        .filter(name -> commands.contains(name.replaceFirst(" .*", "")))
        .findFirst()
        .or(() -> of(typedName, commands));
  }

  /** The known name with the fewest typing errors; empty when all have too many. */
  static Optional<String> of(String typedName, Collection<String> knownNames) {
    int tolerated = Math.max(1, typedName.replace("-", "").length() / 3);
    return knownNames.stream()
        .filter(name -> editDistance(typedName, name) <= tolerated)
        .min(
            Comparator.comparingInt((String name) -> editDistance(typedName, name))
                .thenComparing(name -> name));
  }

  /**
   * How many letters must be added, left out, replaced or swapped with their neighbour (optimal
   * string alignment). Case does not matter.
   */
  private static int editDistance(String one, String other) {
    return new DamerauLevenshteinDistance()
        .apply(one.toLowerCase(Locale.ROOT), other.toLowerCase(Locale.ROOT));
  }
}
