package io.kittenfs.commands.snapshots;

import com.google.common.base.Ascii;
import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.Iterables;
import com.google.common.collect.ListMultimap;
import com.google.common.hash.HashCode;
import io.kittenfs.commands.Display;
import io.kittenfs.commands.restic.Repository;
import io.kittenfs.commands.restic.Snapshots.Snapshot;
import io.kittenfs.text.WireName;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A snapshot that KittenFS has made.
 *
 * @param time when it began
 * @param number is higher than that of all snapshots before it
 * @param since the number of the first snapshot with which later ones are compared
 * @param stop why no snapshot may be removed after this one
 */
public record BackupSnapshot(
    HashCode id,
    Instant time,
    HashCode tree,
    Facts facts,
    long number,
    long since,
    Optional<Stop> stop) {

  private static final String TAG = "kittenfs";

  /** How a snapshot came to be. */
  public enum Kind implements WireName {
    /** The server has made it, and removes it when it is due. */
    SCHEDULED,
    /** A command has made it. Only restic removes it. */
    MANUAL,
    /** It repeats the snapshot that was restored into a new store, and so makes that an owner. */
    RESTORED
  }

  /**
   * What a run knows of its snapshot.
   *
   * @param store the id of the store
   * @param objects counts the present objects, whose size is {@code bytes}
   * @param addedBytes what it has added to the repository
   * @param damagedPacks the packs that were known to be damaged, which the next run reads again
   */
  @RecordBuilder
  public record Facts(
      String store,
      Kind kind,
      boolean isComplete,
      long objects,
      long bytes,
      long addedBytes,
      List<HashCode> damagedPacks)
      implements BackupSnapshotFactsBuilder.With {}

  static List<String> tagsOf(Facts facts, long number, long since, Optional<Stop> stop) {
    List<String> tags = new ArrayList<>();
    tags.add(TAG);
    tags.add("store=" + facts.store());
    tags.add("kind=" + facts.kind().wireName());
    tags.add("complete=" + facts.isComplete());
    tags.add("objects=" + facts.objects());
    tags.add("bytes=" + facts.bytes());
    tags.add("added=" + facts.addedBytes());
    tags.add("number=" + number);
    tags.add("since=" + since);
    stop.ifPresent(why -> tags.add("stop=" + why.wireName()));
    facts.damagedPacks().forEach(pack -> tags.add("damaged=" + pack));
    return tags;
  }

  /** Empty for a snapshot of another program, and for one whose tags somebody has changed. */
  static Optional<BackupSnapshot> of(Snapshot snapshot) {
    ListMultimap<String, String> tags = ArrayListMultimap.create();
    for (String tag : snapshot.tags()) {
      int end = tag.indexOf('=');
      tags.put(end < 0 ? tag : tag.substring(0, end), tag.substring(end + 1));
    }
    UnaryOperator<String> value = name -> Iterables.getOnlyElement(tags.get(name));
    try {
      Facts facts =
          new Facts(
              value.apply("store"),
              Kind.valueOf(Ascii.toUpperCase(value.apply("kind"))),
              Boolean.parseBoolean(value.apply("complete")),
              Long.parseLong(value.apply("objects")),
              Long.parseLong(value.apply("bytes")),
              Long.parseLong(value.apply("added")),
              tags.get("damaged").stream().map(HashCode::fromString).toList());
      return Optional.of(
              new BackupSnapshot(
                  snapshot.id(),
                  snapshot.time(),
                  snapshot.tree(),
                  facts,
                  Long.parseLong(value.apply("number")),
                  Long.parseLong(value.apply("since")),
                  tags.get("stop").stream().findAny().map(Ascii::toUpperCase).map(Stop::valueOf)))
          .filter(_ -> tags.containsKey(TAG));
    } catch (NoSuchElementException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  public boolean isOf(String store) {
    return facts.store().equals(store);
  }

  /** Whether it was read from a store, and does not just repeat another snapshot. */
  public boolean isBackup() {
    return facts.kind() != Kind.RESTORED;
  }

  /** The day on which it began, in UTC. */
  LocalDate day() {
    return LocalDate.ofInstant(time, ZoneOffset.UTC);
  }

  /** The first digits of its id, as restic shows it. */
  public String name() {
    return Repository.shortName(id);
  }

  @Override
  public String toString() {
    return "snapshot " + name() + " of " + Display.timeInSeconds(time);
  }
}
