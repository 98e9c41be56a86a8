package io.kittenfs.store;

import io.kittenfs.leveldb.Engine;
import io.kittenfs.store.blob.BlobContent;
import io.kittenfs.store.blob.BlobReader;
import io.kittenfs.store.runtime.StoreOptions;
import io.kittenfs.store.transfer.SnapshotInstall;
import io.kittenfs.store.transfer.StoreSnapshot;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/** Stores whose log does not lead, and the copying of one to another. */
final class FollowingStores {
  private FollowingStores() {}

  static Store open(Path directory, Engine engine, StoreOptions options, InstantSource clock)
      throws IOException {
    return TestStores.open(directory, engine, options, TestStores.log(LogToBeLed::new), clock);
  }

  /** Makes a store equal to another one; returns the rows. */
  static byte[] copy(Store from, Store to) throws IOException {
    try (StoreSnapshot snapshot = from.snapshot();
        SnapshotInstall install = to.startInstall()) {
      byte[] rows = rows(snapshot);
      install.receiveRows(new ByteArrayInputStream(rows));
      receiveMissing(from, install);
      install.finish();
      return rows;
    }
  }

  static byte[] rows(StoreSnapshot snapshot) throws IOException {
    ByteArrayOutputStream rows = new ByteArrayOutputStream();
    snapshot.writeRows(rows);
    return rows.toByteArray();
  }

  static byte[] bytes(Store source, BlobContent blob) throws IOException {
    try (BlobReader file = source.blobs().open(blob.id()).orElseThrow()) {
      return file.stream().readAllBytes();
    }
  }

  /** Receives the missing large values; returns their number. */
  static int receiveMissing(Store source, SnapshotInstall install) throws IOException {
    List<BlobContent> missing = new ArrayList<>();
    install.forEachMissingBlob(missing::add);
    for (BlobContent blob : missing) {
      install.receive(blob, new ByteArrayInputStream(bytes(source, blob)));
    }
    return missing.size();
  }
}
