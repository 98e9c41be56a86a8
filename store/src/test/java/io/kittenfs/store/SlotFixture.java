package io.kittenfs.store;

import io.kittenfs.leveldb.EngineChoice;
import io.kittenfs.model.Key;
import io.kittenfs.model.cluster.SlotArrival;
import io.kittenfs.store.runtime.StoreOptions;
import io.kittenfs.store.transfer.SlotImport;
import io.kittenfs.store.transfer.StoreExport;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Helpers for tests of slots: small stores of cluster keys, keys of a slot, and the copying of a
 * move.
 */
final class SlotFixture {
  static final int SLOTS = 4;
  static final int INLINE_MAX = 64;
  static final int SOURCE = 3;
  static final int DESTINATION = 7;

  private SlotFixture() {}

  /** Opens a store of cluster keys with a few slots, none of which it owns. */
  static Store open(Path directory, EngineChoice engine, InstantSource clock) {
    return TestStores.open(directory, engine, new StoreOptions(SLOTS, false, INLINE_MAX), clock);
  }

  /** The number-th key of a slot. */
  static String key(int slot, int number) {
    return IntStream.iterate(0, next -> next + 1)
        .mapToObj(next -> "key" + next)
        .filter(key -> Key.of(key).hash().slot(SLOTS) == slot)
        .skip(number)
        .findFirst()
        .orElseThrow();
  }

  static byte[] everything(Store source, SlotArrival move) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (StoreExport export = source.slots().outgoing().export(move)) {
      export.writeTo(out);
    }
    return out.toByteArray();
  }

  static void take(Store destination, SlotArrival move, byte[] stream) throws IOException {
    try (SlotImport session = destination.slots().incoming().openImport(move)) {
      session.readFrom(new ByteArrayInputStream(stream));
    }
  }

  /** Sends all changes, a few at a time; returns the position up to which they were sent. */
  static long sendChanges(Store source, Store destination, SlotArrival move, long after, int limit)
      throws IOException {
    StoreExport.ChangesSummary changes = new StoreExport.ChangesSummary(after, 0, 0, true);
    while (changes.more()) {
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      try (StoreExport export = source.slots().outgoing().export(move)) {
        changes = export.writeChangesTo(out, changes.upTo(), limit);
      }
      take(destination, move, out.toByteArray());
    }
    return changes.upTo();
  }

  /** Moves a slot that the source owns, up to the confirmation. */
  static SlotArrival move(Store source, Store destination, int slot) throws IOException {
    SlotArrival move = source.slots().outgoing().beginMove(slot, DESTINATION);
    destination.slots().incoming().beginImport(move, SOURCE);
    take(destination, move, everything(source, move));
    sendChanges(source, destination, move, 0, 100);
    source.slots().outgoing().freeze(move);
    sendChanges(source, destination, move, 0, 100);
    destination.slots().incoming().sealImport(move);
    long last = source.slots().outgoing().release(List.of(move));
    destination.slots().incoming().takeOwnership(List.of(move), last);
    return move;
  }
}
