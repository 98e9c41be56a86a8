package io.kittenfs.kv.zip;

import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.keys.KeyCall;
import io.kittenfs.keys.KeyOperations;
import io.kittenfs.keys.KeyOutcome;
import io.kittenfs.keys.ReadOptions;
import io.kittenfs.keys.Value;
import io.kittenfs.model.Key;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads the values of keys, and passes them on in order. Small values are read ahead in batches. A
 * key that has been deleted meanwhile is left out, as it would be in a later listing. Not
 * thread-safe.
 */
final class ValueQueue {

  private static final int SMALL_BYTES = 32 << 10;

  /** The most bytes of small values that are in memory. */
  private static final int MAX_READ_AHEAD_BYTES = 1 << 20;

  private final KeyOperations keys;
  private final Receiver receiver;
  private final List<KeyCall.Read> queuedSmallReads = new ArrayList<>();
  private long queuedBytes;

  /** Takes a value, which is closed afterwards. */
  @FunctionalInterface
  interface Receiver {
    void take(Key key, Value value) throws IOException;
  }

  ValueQueue(KeyOperations keys, Receiver receiver) {
    this.keys = keys;
    this.receiver = receiver;
  }

  /** Adds a key to read. The size is the one last seen for its value, and may be out of date. */
  void add(Key key, long size) throws IOException {
    if (size > SMALL_BYTES) {
      flush();
      passToReceiver(key, keys.get(key, ReadOptions.NONE));
      return;
    }
    queuedSmallReads.add(new KeyCall.Read(key, (int) size));
    queuedBytes += size;
    if (queuedBytes >= MAX_READ_AHEAD_BYTES
        || queuedSmallReads.size() == ClusterKeys.KEYS_PER_BATCH) {
      flush();
    }
  }

  /** Reads the queued small values, and passes them to the receiver. */
  void flush() throws IOException {
    List<KeyOutcome> outcomes = keys.runAll(queuedSmallReads);
    for (int i = 0; i < queuedSmallReads.size(); i++) {
      Key key = queuedSmallReads.get(i).key();
      passToReceiver(key, outcomes.get(i).found().flatMap(found -> open(key, found)));
    }
    queuedSmallReads.clear();
    queuedBytes = 0;
  }

  /** Opens a value that was read ahead. A value that has outgrown its listed size is read again. */
  private Optional<Value> open(Key key, KeyOutcome.Found found) {
    return found
        .bytes()
        .map(all -> Channels.newChannel(new ByteArrayInputStream(all)))
        .map(content -> new Value(found.info(), Optional.empty(), content, false))
        .or(() -> keys.get(key, ReadOptions.NONE));
  }

  private void passToReceiver(Key key, Optional<Value> found) throws IOException {
    if (found.isPresent()) {
      try (Value value = found.get()) {
        receiver.take(key, value);
      }
    }
  }
}
