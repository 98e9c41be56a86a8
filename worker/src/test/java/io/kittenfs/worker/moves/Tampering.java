package io.kittenfs.worker.moves;

import io.kittenfs.model.cluster.SlotArrival;
import io.kittenfs.store.Store;
import io.kittenfs.store.TestStores;
import io.kittenfs.store.database.SlotStatus;
import io.kittenfs.store.transfer.SlotImport;
import io.kittenfs.store.transfer.StoreExport;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Puts a record into the destination's copy that the source does not have. */
final class Tampering {
  private Tampering() {}

  /** A record that the source had once and then deleted, as a stream. */
  static byte[] stray(MoveFixture fixture) {
    Store source = fixture.source.store();
    SlotStatus moving = source.slots().status(MoveFixture.SLOT);
    TestStores.put(source, fixture.keys.get(39), "stray");
    ByteArrayOutputStream stream = new ByteArrayOutputStream();
    SlotArrival arrival = new SlotArrival(MoveFixture.SLOT, moving.epoch() + 1, moving.move());
    try (StoreExport export = source.slots().outgoing().export(arrival)) {
      export.writeTo(stream);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    fixture.delete(source, fixture.keys.get(39));
    return stream.toByteArray();
  }

  /** Writes it into what the destination receives. */
  static void add(MoveFixture fixture, byte[] stray) {
    Store destination = fixture.destination.store();
    SlotStatus importing = destination.slots().status(MoveFixture.SLOT);
    try (SlotImport session = destination.slots().incoming().openImport(importing.arrival())) {
      session.readFrom(new ByteArrayInputStream(stray));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
