package io.kittenfs.app.disks;

import io.kittenfs.error.KittenException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Which directories a server uses, decided from their contents. This class reads and writes
 * nothing.
 *
 * @param used the disks to use, sorted by their numbers
 * @param missing the disks that had data, and are not there
 * @param replaced the disks whose place a new disk takes from now on
 * @param home the disk with the master's data, the secret and the certificates
 * @param isHomeNew whether the master's data were on another disk until now
 */
record DiskChoice(
    UUID server,
    long generation,
    List<DiskList.Entry> used,
    List<DiskList.Entry> missing,
    List<DiskList.Entry> replaced,
    DiskList.Entry home,
    boolean isHomeNew,
    List<String> warnings) {

  /**
   * @param found the directories that can be read; not empty
   * @throws KittenException if they do not belong together
   */
  static DiskChoice of(List<FoundDisk> found, Supplier<UUID> newId) {
    requireSameServer(found);
    Optional<DiskList> newest =
        found.stream()
            .flatMap(disk -> disk.list().stream())
            .max(Comparator.comparingLong(DiskList::generation).thenComparing(DiskList::self));
    List<String> warnings = new ArrayList<>();
    List<DiskList.Entry> missing = new ArrayList<>(newest.map(DiskList::disks).orElse(List.of()));
    missing.removeIf(entry -> isRemoved(entry.worker(), found));
    List<DiskList.Entry> used = new ArrayList<>();
    List<FoundDisk> unknown = new ArrayList<>();
    for (FoundDisk disk : found) {
      Optional<DiskList.Entry> known = missing.stream().filter(disk::matches).findAny();
      if (found.size() > 1
          && (disk.isRemoved() || isRemoved(disk.workerIndex().orElse(null), found))) {
        warnings.add(
            disk.path()
                + " was removed from the store, and is not used. Take it out of the command, or"
                + " empty it to use it as a new disk.");
      } else if (known.isPresent() && (!disk.isEmpty() || known.get().worker() == null)) {
        missing.remove(known.get());
        used.add(
            entry(known.get().id(), known.get().number(), disk)
                .withOverlayOn(known.get().overlayOn()));
      } else {
        unknown.add(disk);
      }
    }
    leaveOutMistyped(unknown, missing, found, warnings);
    List<DiskList.Entry> replaced = new ArrayList<>(missing);
    addNewDisks(unknown, used, missing, newId);
    replaced.removeAll(missing);
    if (used.isEmpty()) {
      throw KittenException.invalid(
          "None of these directories can be used. " + String.join(" ", warnings));
    }
    used.sort(Comparator.comparingInt(DiskList.Entry::number));
    List<DiskList.Entry> writable =
        used.stream()
            .filter(entry -> found.stream().anyMatch(disk -> disk.isWritable() && disk.isAt(entry)))
            .toList();
    Optional<DiskList.Entry> home =
        writable.stream()
            .filter(entry -> newest.map(DiskList::master).equals(Optional.of(entry.id())))
            .findAny();

    return new DiskChoice(
        newest.map(DiskList::server).orElseGet(newId),
        newest.map(DiskList::generation).orElse(0L),
        used,
        missing,
        replaced,
        home.or(() -> writable.stream().min(Comparator.comparing(it -> it.worker() == null)))
            .orElse(used.get(0)),
        newest.isPresent() && home.isEmpty(),
        warnings);
  }

  private static void requireSameServer(List<FoundDisk> found) {
    requireSameValue(
        found, FoundDisk::cluster, "belong to different stores. Serve each by itself.");
    requireSameValue(
        found,
        disk -> disk.list().map(DiskList::server),
        "are disks of different servers. To move one here, delete its " + DiskList.FILE + ".");
    requireDifferent(found, FoundDisk::id, "are copies of one disk. Name only the newer one.");
    requireDifferent(
        found, FoundDisk::workerIndex, "are copies of one disk. Name only the newer one.");
    if (found.stream().allMatch(disk -> disk.list().isEmpty())) {
      requireDifferent(
          found,
          disk -> Optional.of(true).filter(any -> disk.hasMaster()),
          "both have a catalog. Move master/ away from the one that has joined the other.");
    }
  }

  /**
   * Leaves out the new directories that do not exist, if a disk with data is not named. Such a name
   * is probably mistyped, and the disk's objects would be copied to the system's disk.
   */
  private static void leaveOutMistyped(
      List<FoundDisk> unlistedDisks,
      List<DiskList.Entry> missingDisks,
      List<FoundDisk> found,
      List<String> warnings) {
    Optional<DiskList.Entry> unnamed =
        missingDisks.stream()
            .filter(
                entry -> entry.worker() != null && found.stream().noneMatch(it -> it.isAt(entry)))
            .findFirst();
    for (FoundDisk disk : List.copyOf(unlistedDisks)) {
      if (unnamed.isPresent() && !disk.exists() && missingDisks.stream().noneMatch(disk::isAt)) {
        unlistedDisks.remove(disk);
        warnings.add(
            "%s does not exist, and is not created while the disk %s is missing. Correct the name, or create the directory to add it as a new disk."
                .formatted(disk.path(), unnamed.get().path()));
      }
    }
  }

  /**
   * Adds the directories that the list of disks lacks. An empty directory in the place of a missing
   * disk is used only if it was declared new.
   */
  private static void addNewDisks(
      List<FoundDisk> unlistedDisks,
      List<DiskList.Entry> usedDisks,
      List<DiskList.Entry> missingDisks,
      Supplier<UUID> newId) {
    // A directory that was the only disk of a server gets its number first, so that it keeps its
    // ports.
    unlistedDisks.sort(
        Comparator.comparing((FoundDisk disk) -> !disk.hasMaster())
            .thenComparing(FoundDisk::isEmpty)
            .thenComparing(disk -> !disk.hasSecret()));
    for (FoundDisk disk : unlistedDisks) {
      Optional<DiskList.Entry> former =
          missingDisks.stream().filter(entry -> disk.isEmpty() && disk.isAt(entry)).findAny();
      if (former.isEmpty()) {
        usedDisks.add(entry(newId.get(), freeDiskNumber(usedDisks, missingDisks), disk));
      } else if (disk.isReplacement()) {
        missingDisks.remove(former.get());
        usedDisks.add(entry(newId.get(), former.get().number(), disk));
      }
    }
  }

  private static DiskList.Entry entry(UUID id, int diskNumber, FoundDisk disk) {
    return new DiskList.Entry(
        id, diskNumber, disk.path().toString(), disk.workerIndex().orElse(null), null);
  }

  private static boolean isRemoved(Integer workerIndex, List<FoundDisk> found) {
    return workerIndex != null
        && found.stream()
            .anyMatch(disk ->
                disk.knowsOfRemoval(workerIndex)
                    || (disk.isRemoved() && disk.workerIndex().equals(Optional.of(workerIndex))));
  }

  private static int freeDiskNumber(
      List<DiskList.Entry> usedDisks, List<DiskList.Entry> missingDisks) {
    return IntStream.iterate(0, number -> number + 1)
        .filter(number -> usedDisks.stream().noneMatch(entry -> entry.number() == number))
        .filter(number -> missingDisks.stream().noneMatch(entry -> entry.number() == number))
        .findFirst()
        .orElseThrow();
  }

  private static void requireSameValue(
      List<FoundDisk> found, Function<FoundDisk, Optional<?>> property, String problem) {
    List<FoundDisk> having = found.stream().filter(it -> property.apply(it).isPresent()).toList();
    for (FoundDisk disk : having) {
      if (!property.apply(disk).equals(property.apply(having.get(0)))) {
        throw refusal(having.get(0), disk, problem);
      }
    }
  }

  private static void requireDifferent(
      List<FoundDisk> found, Function<FoundDisk, Optional<?>> property, String problem) {
    Map<Object, FoundDisk> seen = new HashMap<>();
    for (FoundDisk disk : found) {
      FoundDisk other = property.apply(disk).map(it -> seen.put(it, disk)).orElse(null);
      if (other != null) {
        throw refusal(other, disk, problem);
      }
    }
  }

  private static KittenException refusal(FoundDisk one, FoundDisk other, String problem) {
    return KittenException.invalid(one.path() + " and " + other.path() + " " + problem);
  }
}
