package io.kittenfs.kv.zip;

import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.keys.KeyCall;
import io.kittenfs.keys.KeyListing;
import io.kittenfs.keys.KeyOutcome;
import io.kittenfs.keys.ReadOptions;
import io.kittenfs.keys.Value;
import io.kittenfs.kv.request.ListStream;
import io.kittenfs.model.InternalKeys;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.wire.ListedKey;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Opens the values of selected files and folders, in order. Small values are read ahead in batches.
 * A pause of the stream drops them. A key that has been deleted meanwhile is left out, as it would
 * be in a later listing. Used by one thread.
 */
final class SelectedValues {
  private static final int SMALL_BYTES = 32 << 10;

  /** The most bytes of small values that are in memory. */
  private static final int MAX_READ_AHEAD_BYTES = 1 << 20;

  private final ClusterKeys keys;
  private final ListStream stream;
  private final List<String> selection;

  /** The last key that {@link #next} has handled. */
  private Position done = new Position(0, Optional.empty());

  /** The last key that was read ahead. */
  private Position ahead = done;

  /** The rest of the folder of {@link #ahead}; null until it is needed. */
  private KeyListing listing;

  private Deque<Entry> readAhead = new ArrayDeque<>(0);

  /** Starts small after a pause, because a slow client may take little before the next one. */
  private int readAheadBytes = MAX_READ_AHEAD_BYTES;

  /** A key and its value, which the caller closes. */
  record Selected(Key key, Value value) {}

  /**
   * @param path an index into the selection
   * @param key empty before the first key of that path
   */
  private record Position(int path, Optional<Key> key) {}

  /**
   * @param outcome of reading a small value; empty for a large one
   */
  private record Entry(Position position, Optional<KeyOutcome> outcome) {}

  /**
   * @param selection keys, and folders with their slash
   */
  SelectedValues(ClusterKeys keys, ListStream stream, List<String> selection) {
    this.keys = keys;
    this.stream = stream;
    this.selection = selection;
    stream.onPause(this::dropReadAhead);
  }

  private void dropReadAhead() {
    readAhead = new ArrayDeque<>(0);
    listing = null;
    ahead = done;
    readAheadBytes = SMALL_BYTES;
  }

  /** The next value; empty at the end. */
  Optional<Selected> next() throws IOException {
    while (!readAhead.isEmpty() || readNextBatch()) {
      Entry entry = readAhead.remove();
      done = entry.position();
      Key key = done.key().orElseThrow();
      Optional<Value> value =
          entry.outcome().isEmpty()
              ? keys.get(key, ReadOptions.NONE)
              : entry.outcome().get().found().flatMap(found -> open(key, found));
      if (value.isPresent()) {
        return Optional.of(new Selected(key, value.get()));
      }
    }
    return Optional.empty();
  }

  /** Reads small values up to the next large one. Returns false at the end. */
  private boolean readNextBatch() throws IOException {
    stream.resume();
    List<Position> positions = new ArrayList<>();
    List<KeyCall.Read> reads = new ArrayList<>();
    long bytes = 0;
    long size = 0;
    while (bytes < readAheadBytes
        && reads.size() < ClusterKeys.KEYS_PER_BATCH
        && size <= SMALL_BYTES) {
      size = advance();
      if (size < 0) {
        break;
      }
      positions.add(ahead);
      if (size <= SMALL_BYTES) {
        Key key = ahead.key().orElseThrow();
        reads.add(new KeyCall.Read(key, (int) size));
        bytes += size + key.text().length();
      }
    }
    readAheadBytes = Math.min(MAX_READ_AHEAD_BYTES, 2 * readAheadBytes);
    List<KeyOutcome> outcomes = keys.runAll(reads);
    for (int i = 0; i < positions.size(); i++) {
      readAhead.add(
          new Entry(
              positions.get(i),
              i < outcomes.size() ? Optional.of(outcomes.get(i)) : Optional.empty()));
    }
    return !positions.isEmpty();
  }

  /**
   * Moves {@link #ahead} to the next key, and returns the size to expect of its value; -1 at the
   * end.
   */
  private long advance() throws IOException {
    for (;
        ahead.path() < selection.size();
        ahead = new Position(ahead.path() + 1, Optional.empty())) {
      String path = selection.get(ahead.path());
      if (ZipRoute.isFolder(path)) {
        Optional<ListedKey> listed = nextInFolder(path);
        if (listed.isPresent()) {
          ahead = new Position(ahead.path(), Optional.of(listed.get().key()));
          return listed.get().entry().size();
        }
        listing = null;
      } else if (ahead.key().isEmpty()) {
        ahead = new Position(ahead.path(), Optional.of(Key.of(path)));
        return SMALL_BYTES;
      }
    }
    return -1;
  }

  private Optional<ListedKey> nextInFolder(String folder) {
    if (listing == null) {
      listing = keys.list(ListScope.of(folder), ahead.key(), ListStream.KEYS_AFTER_PAUSE);
    }
    Optional<ListedKey> next = listing.next();
    while (folder.isEmpty()
        && next.filter(it -> InternalKeys.isInReservedFolder(it.key().text())).isPresent()) {
      next = listing.next();
    }
    return next;
  }

  /** Opens a value that was read ahead. A value that is larger than expected is read again. */
  private Optional<Value> open(Key key, KeyOutcome.Found found) {
    return found
        .bytes()
        .map(all -> Channels.newChannel(new ByteArrayInputStream(all)))
        .map(content -> new Value(found.info(), Optional.empty(), content, false))
        .or(() -> keys.get(key, ReadOptions.NONE));
  }
}
