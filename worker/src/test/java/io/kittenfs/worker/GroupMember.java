package io.kittenfs.worker;

import com.google.common.hash.Hashing;
import io.kittenfs.cluster.local.LocalWorkers;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.files.SpaceGuard;
import io.kittenfs.fixture.FilesBelow;
import io.kittenfs.http.RawClient;
import io.kittenfs.http.server.HttpService;
import io.kittenfs.http.server.LoopbackSettings;
import io.kittenfs.leveldb.EngineChoice;
import io.kittenfs.model.cluster.NodeAddress;
import io.kittenfs.model.cluster.NodeIdentity;
import io.kittenfs.model.cluster.NodeUrl;
import io.kittenfs.store.Store;
import io.kittenfs.store.TestStores;
import io.kittenfs.store.blob.BlobContent;
import io.kittenfs.store.blob.BlobPeers;
import io.kittenfs.store.blob.BlobReader;
import io.kittenfs.store.blob.OutgoingBlob;
import io.kittenfs.store.keys.StoreAccess;
import io.kittenfs.store.runtime.StoreOptions;
import io.kittenfs.store.value.BlobId;
import io.kittenfs.worker.blobs.GroupBlobRoutes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;

/** The part of a worker that sends and receives files of large values: one copy of one group. */
final class GroupMember implements AutoCloseable {
  static final int GROUP = 65_536;
  static final String FILES = "/local/groups/" + GROUP + "/blobs/";
  private static final long MIN_FREE = 1 << 20;

  /** Free bytes on its disk. */
  final AtomicLong free = new AtomicLong(1L << 40);

  final Store store;
  private final UUID uuid = UUID.randomUUID();
  private final Path directory;
  private final HttpService http;

  GroupMember(Path directory) {
    this.directory = directory;
    this.store =
        TestStores.open(
            directory,
            EngineChoice.AUTO,
            StoreOptions.clusterStore(),
            InstantSource.system(),
            new SpaceGuard(free::get, MIN_FREE));
    StoreAccess access = use -> use.use(store);
    this.http =
        HttpService.start(
            LoopbackSettings.anyPort(),
            () -> NodeIdentity.ofWorker(uuid, Optional.empty()),
            new GroupBlobRoutes(
                    group ->
                        Optional.of(access)
                            .filter(it -> group == GROUP)
                            .orElseThrow(() ->
                                new KittenException(
                                    ErrorCode.NOT_FOUND,
                                    "This disk has no copy in disk set " + group + ".")),
                    new LocalWorkers(),
                    _ -> Optional.empty())
                ::addTo);
  }

  /** A file with these bytes and a new random id. */
  static BlobContent blob(byte[] bytes) {
    return new BlobContent(
        BlobId.random(new Random()), Hashing.sha256().hashBytes(bytes), bytes.length);
  }

  /** Sends a complete file, and waits for a majority. */
  static void replicate(BlobPeers peers, BlobContent blob, byte[] bytes) {
    peers
        .replicate(
            new OutgoingBlob.CompleteBlob(
                blob, Optional.empty(), () -> new ByteArrayInputStream(bytes)))
        .awaitMajority();
  }

  static String upload(BlobContent blob) {
    return FILES + blob.id().hex() + "?size=" + blob.size() + "&sha256=" + blob.digest();
  }

  NodeAddress address() {
    return NodeAddress.of(NodeUrl.parse(http.url()), uuid);
  }

  RawClient client() {
    return new RawClient(address().url().port());
  }

  void fillDisk() {
    free.set(MIN_FREE);
  }

  void receive(BlobContent blob, byte[] bytes) throws IOException {
    store.blobs().incoming().receive(blob, () -> new ByteArrayInputStream(bytes));
  }

  /** The bytes of a file; empty when it is not here. */
  Optional<byte[]> file(BlobId id) throws IOException {
    try (BlobReader file = store.blobs().open(id).orElse(null)) {
      return file == null ? Optional.empty() : Optional.of(file.stream().readAllBytes());
    }
  }

  /** How many files it has, including those that are being written. */
  int files() {
    return FilesBelow.list(directory.resolve("blobs")).size();
  }

  @Override
  public void close() throws IOException {
    http.close();
    store.close();
  }
}
