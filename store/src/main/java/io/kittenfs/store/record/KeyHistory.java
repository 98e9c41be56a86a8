package io.kittenfs.store.record;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.leveldb.Cursor;
import io.kittenfs.model.Key;
import io.kittenfs.model.KeyHash;
import io.kittenfs.model.VersionId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads the values of one key in all layers, the newest first. Each entry takes one seek in each
 * layer that has several. An instance caches what it has read, so create a new one after a change.
 * Not thread-safe.
 */
public final class KeyHistory {
  /** The present value and all former ones. */
  public static final ImmutableSet<Layer> ALL_LAYERS =
      Sets.immutableEnumSet(Layer.VALUES, Layer.KEPT, Layer.HELD, Layer.VERSIONS);

  /** The layers that S3 knows: the present value and the old versions. */
  public static final ImmutableSet<Layer> VERSION_LAYERS =
      Sets.immutableEnumSet(Layer.VALUES, Layer.VERSIONS);

  private static final Comparator<HistoryEntry> BY_ID = Comparator.comparingLong(HistoryEntry::id);

  /** Looks up rows of the database in the order of their keys. */
  @FunctionalInterface
  public interface RowSeeker {
    /**
     * The value of the first row whose key has this prefix and is at least {@code from}; null if
     * there is none.
     */
    byte[] first(byte[] prefix, byte[] from);

    /** A seek that uses a cursor, and moves it. */
    static RowSeeker of(Cursor cursor) {
      return (prefix, from) -> {
        cursor.seek(from);
        return cursor.nextWithin(prefix) ? cursor.value() : null;
      };
    }
  }

  private final StoreView view;
  private final RowSeeker seek;
  private final NameEntry nameEntry;
  private final int generation;
  private final KeyHash hash;
  private final Map<Layer, Optional<HistoryEntry>> entriesAtFixedAddress =
      new EnumMap<>(Layer.class);

  /**
   * @param nameEntry the key's entry in an index of former values
   * @param generation the generation of the present values
   */
  public KeyHistory(
      StoreView view, RowSeeker seek, NameEntry nameEntry, int generation, KeyHash hash) {
    this.view = view;
    this.seek = seek;
    this.nameEntry = nameEntry;
    this.generation = generation;
    this.hash = hash;
  }

  /** The history of a key in a generation of its slot. */
  public static KeyHistory of(StoreView view, RowSeeker seek, int slot, int generation, Key key) {
    return new KeyHistory(
        view, seek, view.formerValuesIndexEntry(slot, key), generation, key.hash());
  }

  /** How many former values the key has in a layer. */
  public int count(Layer layer) {
    return nameEntry.recordCountIn(layer.generationNumber(generation));
  }

  /** The entries of some layers with an id below this one. Reads each when it is needed. */
  public Stream<HistoryEntry> entriesOlderThan(long id, Set<Layer> layers) {
    return Stream.iterate(
            newestOlderThan(id, layers),
            Optional::isPresent,
            last -> newestOlderThan(last.orElseThrow().id(), layers))
        .map(Optional::orElseThrow);
  }

  /** The newest entry of some layers. */
  public Optional<HistoryEntry> newest(Set<Layer> layers) {
    return newestOlderThan(Long.MAX_VALUE, layers);
  }

  /** The newest entry of some layers with an id below this one. */
  public Optional<HistoryEntry> newestOlderThan(long id, Set<Layer> layers) {
    List<HistoryEntry> candidates = new ArrayList<>();
    for (Layer layer : layers) {
      entryAtFixedAddress(layer).filter(entry -> entry.id() < id).ifPresent(candidates::add);
      newestEntryByIdBelow(layer, id).ifPresent(candidates::add);
    }
    return candidates.stream().max(BY_ID);
  }

  /** The entry with an id. */
  public Optional<HistoryEntry> find(VersionId id, Set<Layer> layers) {
    for (Layer layer : layers) {
      Optional<HistoryEntry> found =
          entryAtFixedAddress(layer)
              .filter(entry ->
                  id.isNull()
                      ? !entry.isForUndo() && !entry.metadata().hasId()
                      : entry.id() == id.value())
              .or(() ->
                  mayHaveEntriesById(layer) && !id.isNull()
                      ? entryAt(layer, hash.withId(id.value()))
                      : Optional.empty());
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  /** The value that undo brings back: the newest former one that has not expired. */
  public Optional<HistoryEntry> newestRestorable(ExpiryTime time) {
    return entriesOlderThan(Long.MAX_VALUE, Layer.WITH_FORMER_VALUES)
        .filter(entry -> !entry.isMarker() && !time.hasExpired(entry.record()))
        .findFirst();
  }

  /**
   * The other versions that share the bytes of an entry (its twins). Twins form a ring in which
   * each has the id of the next; the list is in that order, so its last element points back to the
   * given entry.
   */
  public List<HistoryEntry> versionsSharingBytesWith(HistoryEntry entry) {
    List<HistoryEntry> twins = new ArrayList<>();
    for (long id = entry.metadata().origin().twin(); id != 0 && id != entry.id(); ) {
      HistoryEntry next =
          find(new VersionId(id), VERSION_LAYERS)
              .filter(any -> twins.size() <= count(Layer.VERSIONS))
              .orElseThrow(KeyHistory::damagedHistoryException);
      twins.add(next);
      id = next.metadata().origin().twin();
    }
    return twins;
  }

  /** The entry whose record has the bytes of this one: itself, or a twin. */
  public HistoryEntry entryWithBytesOf(HistoryEntry entry) {
    return entry.isLink()
        ? versionsSharingBytesWith(entry).stream()
            .filter(twin -> !twin.isLink())
            .findAny()
            .orElseThrow(KeyHistory::damagedHistoryException)
        : entry;
  }

  /**
   * Returns the entry with its bytes, size and digest filled in from the version that stores them,
   * if the entry is only a link. The result is for readers and must not be written back.
   */
  public HistoryEntry withBytes(HistoryEntry entry) {
    return entry.isLink()
        ? new HistoryEntry(
            entry.layer(), entry.record().withBytesOf(entryWithBytesOf(entry).record()))
        : entry;
  }

  private static KittenException damagedHistoryException() {
    return new KittenException(
        ErrorCode.INTERNAL, "The history of an object on this disk is damaged.");
  }

  /**
   * The entry of a layer that is stored at a fixed address instead of under its id: the present
   * value, the kept value, a held value without an origin, or the version {@code null}. A layer has
   * at most one such entry per key.
   */
  private Optional<HistoryEntry> entryAtFixedAddress(Layer layer) {
    if (layer != Layer.VALUES && count(layer) == 0) {
      return Optional.empty();
    }
    return entriesAtFixedAddress.computeIfAbsent(
        layer, first -> entryAt(layer, layer == Layer.VERSIONS ? hash.withId(0) : hash));
  }

  private Optional<HistoryEntry> entryAt(Layer layer, KeyHash address) {
    return view.record(nameEntry.slot(), layer.generationNumber(generation), address)
        .map(record -> new HistoryEntry(layer, record));
  }

  /**
   * Whether a layer may have entries of this key under their ids. Without this check, a seek might
   * pass the deleted rows of many other keys.
   */
  private boolean mayHaveEntriesById(Layer layer) {
    return (layer == Layer.HELD || layer == Layer.VERSIONS) && count(layer) > 0;
  }

  private Optional<HistoryEntry> newestEntryByIdBelow(Layer layer, long exclusiveMaxId) {
    if (!mayHaveEntriesById(layer) || exclusiveMaxId <= 1) {
      return Optional.empty();
    }
    byte[] from =
        RowKeys.record(
            nameEntry.slot(), layer.generationNumber(generation), hash.withId(exclusiveMaxId - 1));
    Optional<HistoryEntry> found = firstEntryFrom(layer, from);
    if (found.isEmpty() || found.get().address().equals(hash.withId(found.get().id()))) {
      return found;
    }
    // The row that was found is the unordered entry, whose address lies among the others, so skip
    // it.
    byte[] its =
        RowKeys.record(nameEntry.slot(), layer.generationNumber(generation), found.get().address());
    return firstEntryFrom(layer, Arrays.copyOf(its, its.length + 1));
  }

  private Optional<HistoryEntry> firstEntryFrom(Layer layer, byte[] startRowKey) {
    byte[] any = RowKeys.record(nameEntry.slot(), layer.generationNumber(generation), hash);
    return Optional.ofNullable(seek.first(Arrays.copyOf(any, any.length - Long.BYTES), startRowKey))
        .map(row -> new HistoryEntry(layer, Formats.decode(row, StoredRecord::decode)));
  }
}
