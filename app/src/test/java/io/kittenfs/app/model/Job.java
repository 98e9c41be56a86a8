package io.kittenfs.app.model;

import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * A command line, and what the model expects of it. Places are named as in a {@link Snapshot}.
 *
 * @param target the folder in which it works
 * @param wanted what the target has when the job is done, by names in it
 * @param removed the places that are empty then, unless they are wanted
 * @param owns whether it may destroy values in the target
 */
record Job(
    List<String> arguments,
    String target,
    Map<String, String> wanted,
    Predicate<String> removed,
    boolean owns) {
  /** The folder of the first cluster in which keys keep changing. */
  static final String SOURCE = "kv:s/";

  /** The local folder of mirrors. */
  static final String COPY = LocalFiles.DISK + "/copy/";

  static Job download(Snapshot now, String folder) {
    return new Job(List.of("cp", SOURCE, folder), folder, now.below(SOURCE), place -> false, true);
  }

  /** From a local folder, or one of the cluster. */
  static Job copy(Snapshot now, String from, String to) {
    return new Job(List.of("cp", from, to), to, now.below(from), place -> false, false);
  }

  static Job move(Snapshot now, String from, String to) {
    return new Job(
        List.of("mv", from, to), to, now.below(from), place -> place.startsWith(from), false);
  }

  static Job remove(String folder) {
    return new Job(
        List.of("rm", "--yes", folder), folder, Map.of(), place -> place.startsWith(folder), false);
  }

  /** Brings back deleted keys, and with {@code --replaced} the others, too. */
  static Job undo(Snapshot now, String folder, boolean withReplaced) {
    Map<String, String> wanted = new TreeMap<>(Snapshot.below(now.kept(), folder));
    now.below(folder).forEach(withReplaced ? wanted::putIfAbsent : wanted::put);
    Job job = new Job(List.of("undo", folder), folder, wanted, place -> false, false);
    return withReplaced ? job.with("--replaced") : job.with("--since=2000-01-01T00:00:00Z");
  }

  /**
   * @param target a local folder, or one of the second cluster
   */
  static Job mirror(Snapshot now, String target, boolean deletes, boolean confirms) {
    Job job =
        new Job(
            List.of("mirror", SOURCE, target.replace("to:", "kv:")),
            target,
            now.below(SOURCE),
            place -> deletes && place.startsWith(target),
            confirms || now.below(target).containsKey(".kittenfs-mirror"));
    Job asked = deletes ? job.with("--delete") : job;
    return confirms ? asked.with("--yes") : asked;
  }

  /** Its content is checked by restoring it. */
  static Job backup(String folder, String file) {
    return new Job(
        folder.equals("kv:") ? List.of("backup", file) : List.of("backup", folder, file),
        file,
        Map.of(),
        place -> false,
        false);
  }

  /**
   * @param saved the keys of the last file
   */
  static Job restore(List<String> files, Map<String, String> saved) {
    return new Job(List.of("restore"), "kv:", saved, place -> false, false)
        .with(files.toArray(String[]::new));
  }

  String command() {
    return arguments.get(0);
  }

  Job with(String... more) {
    List<String> all = new ArrayList<>(arguments);
    all.addAll(List.of(more));
    return new Job(all, target, wanted, removed, owns);
  }

  /** The folders that it reads and, if it is local, that which it writes. */
  List<String> folders() {
    return switch (command()) {
      case "restore" -> List.of("kv:");
      case "cp", "mirror" ->
          target.contains(":") ? arguments.subList(1, 2) : arguments.subList(1, 3);
      case "mv" -> arguments.subList(1, 2);
      default -> List.of(target);
    };
  }

  /** The same job, which leaves alone what the author of a pattern means. */
  Job excluding(TypedPattern pattern) {
    // Mirrors remove from their target, and the others from their source.
    String folder = command().equals("mirror") ? target : folders().get(0);
    Predicate<String> isSpared =
        place -> place.startsWith(folder) && pattern.means().test(place.substring(folder.length()));
    return new Job(
            arguments,
            target,
            Maps.filterKeys(wanted, name -> !pattern.means().test(name)),
            removed.and(isSpared.negate()),
            owns)
        .with("--exclude=" + pattern.text());
  }

  /** Whether the job may change a place at all. */
  boolean reaches(String place) {
    return removed.test(place)
        || place.equals(target)
        || (place.startsWith(target) && wanted.containsKey(place.substring(target.length())));
  }

  @Override
  public String toString() {
    return String.join(" ", arguments);
  }
}
