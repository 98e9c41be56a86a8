package io.kittenfs.commands.restic;

import com.google.common.base.Throwables;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import com.google.common.hash.HashingOutputStream;
import com.google.common.io.ByteSource;
import com.google.common.io.Closer;
import com.google.common.io.MoreFiles;
import io.kittenfs.files.IoAction;
import io.kittenfs.tasks.Scheduler;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Stores the blobs that a repository lacks. It fills packs in temporary files, and sends each while
 * the next is filled. A large blob is packed while the caller gets the next. Used by one thread at
 * a time.
 */
public final class PackWriter implements Closeable {
  /** The size of the blobs into which a file is cut. */
  public static final int CHUNK_BYTES = 2 << 20;

  private static final int MAX_BLOBS_PER_PACK = 10_000;
  private static final int MAX_UPLOADS = 3;

  /** A smaller blob is packed in less time than it takes to wake another thread. */
  private static final int MIN_BYTES_FOR_A_THREAD = 32 << 10;

  private final Repository repository;
  private final Index index;
  private final Scheduler scheduler;
  private final BlobPacker packer;
  private final Map<Blob.Type, OpenPack> openPacks = new EnumMap<>(Blob.Type.class);
  private final Deque<CompletableFuture<Void>> uploads = new ArrayDeque<>();
  private long addedBytes;

  /** The work on the last blob. It owns the open packs until it ends. */
  private CompletableFuture<Void> packing = CompletableFuture.completedFuture(null);

  /** A pack that is being filled. */
  private record OpenPack(Path file, HashingOutputStream out, SequencedMap<HashCode, Blob> blobs) {
    int size() {
      return blobs.isEmpty()
          ? 0
          : blobs.lastEntry().getValue().offset() + blobs.lastEntry().getValue().length();
    }
  }

  PackWriter(Repository repository, Index index) {
    this.repository = repository;
    this.index = index;
    this.packer = new BlobPacker(repository);
    this.scheduler = repository.around().scheduler();
  }

  /** Stores a blob unless the repository has it, and returns its id. */
  public HashCode add(Blob.Type type, ByteSource plain) throws IOException {
    HashCode id = Repository.idOf(plain);
    await(packing);
    if (index.goodCopies(id, type).isEmpty()
        && !(openPacks.containsKey(type) && openPacks.get(type).blobs().containsKey(id))) {
      addCopy(id, type, plain);
    }
    return id;
  }

  /** Stores a blob with this id, even if the repository has it. */
  void addCopy(HashCode id, Blob.Type type, ByteSource plain) throws IOException {
    await(packing);
    if (openPacks.containsKey(type) && isFull(openPacks.get(type))) {
      finish(type);
    }
    OpenPack pack = openPack(type);
    if (plain.size() < MIN_BYTES_FOR_A_THREAD || plain.size() > CHUNK_BYTES) {
      append(pack, id, type, plain);
    } else {
      ByteSource copy = ByteSource.wrap(plain.read());
      packing = start("backup-packing", () -> append(pack, id, type, copy));
    }
  }

  private boolean isFull(OpenPack pack) {
    return pack.size() >= repository.around().packBytes()
        || pack.blobs().size() == MAX_BLOBS_PER_PACK;
  }

  private void append(OpenPack pack, HashCode id, Blob.Type type, ByteSource plain)
      throws IOException {
    pack.blobs().put(id, packer.write(id, type, plain, pack.out(), pack.size()));
  }

  private OpenPack openPack(Blob.Type type) throws IOException {
    if (!openPacks.containsKey(type)) {
      Path file = repository.around().tempFiles().create();
      HashingOutputStream out =
          new HashingOutputStream(
              Hashing.sha256(), new BufferedOutputStream(Files.newOutputStream(file), 256 << 10));
      openPacks.put(type, new OpenPack(file, out, new LinkedHashMap<>()));
    }
    return openPacks.get(type);
  }

  private void finish(Blob.Type type) throws IOException {
    awaitUploads(MAX_UPLOADS - 1);
    OpenPack pack = openPacks.get(type);
    List<Blob> blobs = List.copyOf(pack.blobs().values());
    PackHeader.write(blobs, repository, pack.out());
    pack.out().close();
    String path = index.add(pack.out().hash(), blobs, Index.NO_FILE).path();
    addedBytes += PackHeader.packSize(blobs);
    openPacks.remove(type);
    uploads.add(start("backup-upload", () -> upload(pack.file(), path)));
  }

  private void upload(Path file, String path) throws IOException {
    try (Closeable _ = () -> Files.delete(file)) {
      repository.storage().write(path, MoreFiles.asByteSource(file));
    }
  }

  private CompletableFuture<Void> start(String threadName, IoAction work) {
    return CompletableFuture.runAsync(
        () -> {
          try {
            work.run();
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        },
        scheduler.threads(threadName));
  }

  private void await(CompletableFuture<Void> work) throws IOException {
    try {
      scheduler.join(work);
    } catch (CompletionException e) {
      if (e.getCause() instanceof UncheckedIOException failure) {
        throw failure.getCause();
      }
      Throwables.throwIfUnchecked(e.getCause());
      throw e;
    }
  }

  /** A failed upload stays in the queue, so that no later call takes its pack for stored. */
  private void awaitUploads(int remaining) throws IOException {
    while (uploads.size() > remaining) {
      await(uploads.getFirst());
      var _ = uploads.removeFirst();
    }
  }

  /** Returns when the storage has all blobs that were added. */
  void flush() throws IOException {
    await(packing);
    for (Blob.Type type : List.copyOf(openPacks.keySet())) {
      finish(type);
    }
    awaitUploads(0);
  }

  /** The size of the packs that it has made. */
  public long addedBytes() {
    return addedBytes;
  }

  /** Drops the packs that are not full, and waits for the uploads that have begun. */
  @Override
  public void close() throws IOException {
    var _ = scheduler.awaitUninterruptibly(packing, Scheduler.FOREVER);
    for (CompletableFuture<Void> upload : uploads) {
      var _ = scheduler.awaitUninterruptibly(upload, Scheduler.FOREVER);
    }
    try (Closer closer = Closer.create()) {
      closer.register(packer);
      for (OpenPack pack : openPacks.values()) {
        closer.register(() -> Files.delete(pack.file()));
        closer.register(pack.out());
      }
    }
  }
}
