package io.kittenfs.store.blob;

import com.google.common.base.Suppliers;
import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.io.ByteStreams;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.kittenfs.files.Directories;
import io.kittenfs.files.IoAction;
import io.kittenfs.store.value.BlobId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The files of a store's large values: {@code staging/<id>} while one is written, {@code ab/<id>}
 * from then on, where {@code ab} are the id's first digits, and {@code damaged/<id>} when it turned
 * out to be damaged. A file is complete and synced before it gets its final name. A value that was
 * uploaded in parts or copied may be a directory instead, see {@link JoinedBlob}. Thread-safe.
 */
public final class BlobFiles {

  /** As many as an upload has parts. Without a limit, joining joined blobs would multiply them. */
  private static final int MAX_FILES_OF_A_BLOB = 10_000;

  private final Path directory;
  private final Path staging;
  private final Path damagedDirectory;
  private final Supplier<Boolean> suitsDirectWrites;
  private final Set<Path> syncedDirectories = new HashSet<>();

  /** The joined blobs that are open. Their readers open each part when they reach it. */
  private final Multiset<BlobId> openJoinedBlobs = HashMultiset.create();

  private final Multiset<BlobId> pinned = ConcurrentHashMultiset.create();

  /**
   * Complete blobs that remain in the staging directory, because the disk accepted no writes when
   * they should have been renamed.
   */
  private final Set<BlobId> stuckInStaging = ConcurrentHashMap.newKeySet();

  /**
   * @param directory used only for these files; its parent exists
   */
  public BlobFiles(Path directory) {
    this.directory = directory;
    this.staging = directory.resolve("staging");
    this.suitsDirectWrites = Suppliers.memoize(() -> DirectWrites.suit(directory));
    this.damagedDirectory = directory.resolve("damaged");
  }

  /**
   * Creates the directories, and completes or removes the files that were staged when the store
   * last ended. Call this first.
   *
   * @throws IOException when the directories cannot be created
   */
  public void open() throws IOException {
    Directories.create(directory);
    Directories.create(staging);
    for (Path staged : files(staging)) {
      recover(staged);
    }
    if (Files.isDirectory(damagedDirectory)) {
      files(damagedDirectory).forEach(BlobFiles::discard);
    }
  }

  /**
   * Completes a staged file that is whole, and removes any other. After a loss of power, a complete
   * file may be back under its staging name.
   */
  private void recover(Path staged) throws IOException {
    String name = staged.getFileName().toString();
    if (BlobId.isHex(name) && Files.isRegularFile(staged) && isWhole(staged, new BlobId(name))) {
      // The process may have been killed before it had synced the file.
      try (FileChannel file = FileChannel.open(staged, StandardOpenOption.WRITE)) {
        file.force(true);
        completeDurably(new BlobId(name));
      } catch (FileSystemException e) {
        if (Files.exists(staged)) {
          stuckInStaging.add(new BlobId(name));
        }
      }
    } else {
      discard(staged);
    }
  }

  private static boolean isWhole(Path staged, BlobId id) throws IOException {
    try (BlobFile file = BlobFile.open(staged, id)) {
      return file.hasChecksums() && ByteStreams.exhaust(file.stream()) == file.size();
    } catch (IOException e) {
      if (BlobReader.isDamage(e)) {
        return false;
      }
      throw e;
    }
  }

  /**
   * Creates a file for writing. The caller closes it.
   *
   * @throws IOException when the file exists already, or the disk fails
   */
  FileChannel stage(BlobId id) throws IOException {
    return FileChannel.open(
        staging.resolve(id.hex()), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
  }

  /** Lets the file of {@link #stage} be written directly; empty if that does not suit this disk. */
  Optional<DirectWrites> writeDirectly(BlobId id, FileChannel staged, ByteBuffer block) {
    return suitsDirectWrites.get()
        ? DirectWrites.open(staging.resolve(id.hex()), staged, block)
        : Optional.empty();
  }

  /** Opens a file that is being written, or was a moment ago. The caller closes it. */
  FileChannel openStaged(BlobId id) throws IOException {
    try {
      return FileChannel.open(staging.resolve(id.hex()));
    } catch (NoSuchFileException e) {
      return FileChannel.open(path(id));
    }
  }

  void renameStaged(BlobId from, BlobId to) throws IOException {
    Files.move(staging.resolve(from.hex()), staging.resolve(to.hex()));
  }

  /**
   * Gives a staged file its final name. The file must be synced, which makes its staging name
   * durable, too. The rename needs no sync: a crash leaves one of the two names, and {@link #open}
   * repeats the rename.
   */
  void complete(BlobId id) throws IOException {
    Path target = path(id);
    if (!Files.isDirectory(target.getParent())) {
      requireDisk();
      Files.createDirectories(target.getParent());
    }
    if (Files.isDirectory(target)) {
      // The target is a joined blob that has lost its index, and a rename cannot replace a
      // directory.
      delete(id);
    }
    Files.move(
        staging.resolve(id.hex()),
        target,
        StandardCopyOption.ATOMIC_MOVE,
        StandardCopyOption.REPLACE_EXISTING);
  }

  /**
   * Gives a staged blob its final name like {@link #complete}, and also syncs the rename. A blob
   * that is a directory of parts needs the sync, because after a crash {@link #open} repeats the
   * rename only for plain files.
   */
  private void completeDurably(BlobId id) throws IOException {
    Path fanOut = path(id).getParent();
    makeDurable(fanOut);
    complete(id);
    Directories.sync(fanOut);
  }

  /**
   * Makes a directory of blobs and its name durable, once in a process. An existing directory may
   * not be durable yet: another upload may just have created it, or a process that was killed
   * before it synced.
   */
  private void makeDurable(Path fanOut) throws IOException {
    synchronized (syncedDirectories) {
      if (!syncedDirectories.contains(fanOut)) {
        requireDisk();
        Files.createDirectories(fanOut);
        Directories.sync(directory);
        syncedDirectories.add(fanOut);
      }
    }
  }

  /**
   * Removes a damaged blob from this store. Its file stays in {@code damaged} until the store is
   * opened again.
   *
   * @throws IOException when the disk fails
   */
  public void setAside(BlobId id) throws IOException {
    try {
      requireDisk();
      Files.createDirectories(damagedDirectory);
      discard(damagedDirectory.resolve(id.hex()));
      Files.move(path(id), damagedDirectory.resolve(id.hex()), StandardCopyOption.REPLACE_EXISTING);
      Directories.sync(path(id).getParent());
    } catch (NoSuchFileException e) {
      // The blob was removed meanwhile.
    }
  }

  void discardStaged(BlobId id) {
    discard(staging.resolve(id.hex()));
  }

  private static void discard(Path staged) {
    try {
      MoreFiles.deleteRecursively(staged, RecursiveDeleteOption.ALLOW_INSECURE);
    } catch (IOException e) {
      // A leftover file only takes space, and the removal is tried again when the store next
      // opens.
    }
  }

  /** Whether a blob exists here. An existing blob is complete. */
  public boolean has(BlobId id) {
    return Files.isRegularFile(path(id)) || JoinedBlob.isAt(path(id));
  }

  /** Whether a blob exists here and has this size in bytes, according to its directory entry. */
  public boolean has(BlobId id, long size) {
    long length = path(id).toFile().length();
    return length == BlobTrailer.fileLength(size) || length == size || JoinedBlob.isAt(path(id));
  }

  /**
   * Opens a blob for reading. The caller closes it.
   *
   * @throws IOException when the blob does not exist here, or the disk fails
   */
  public BlobReader read(BlobId id) throws IOException {
    Path path = path(id);
    try {
      // One call tells both whether the blob exists and what it is, since it may appear at any
      // time.
      if (!Files.readAttributes(path, BasicFileAttributes.class).isDirectory()) {
        return BlobFile.open(path, id);
      }
    } catch (NoSuchFileException e) {
      requireDisk();
      throw e;
    }
    synchronized (openJoinedBlobs) {
      JoinedBlob blob = JoinedBlob.open(path, () -> release(id));
      openJoinedBlobs.add(id);
      return blob;
    }
  }

  /**
   * Throws if the disk was unmounted. In that state a missing file must not be treated as lost, and
   * no file may be created.
   */
  void requireDisk() throws IOException {
    Directories.requireExisting(directory.getParent());
  }

  private void release(BlobId id) {
    synchronized (openJoinedBlobs) {
      openJoinedBlobs.remove(id);
    }
  }

  /** Delays the removal of these blobs, which need not exist yet, while an action runs. */
  void whilePinned(List<BlobId> ids, IoAction action) throws IOException {
    pinned.addAll(ids);
    try {
      action.run();
    } finally {
      ids.forEach(pinned::remove);
    }
  }

  /** Whether a blob cannot be removed yet, because it is pinned or a reader needs its name. */
  boolean isInUse(BlobId id) {
    synchronized (openJoinedBlobs) {
      return openJoinedBlobs.contains(id) || pinned.contains(id);
    }
  }

  /**
   * The files of a blob, in their order.
   *
   * @throws IOException when one is missing or has no checksums
   */
  List<PartFile> filesOf(BlobId id) throws IOException {
    try (BlobReader blob = read(id)) {
      return blob instanceof JoinedBlob joined
          ? joined.parts()
          : List.of(PartFile.at(path(id), id));
    }
  }

  /** Creates a blob from the files of other blobs, as {@link #link} does. */
  void join(BlobContent blob, List<BlobId> parts) throws IOException {
    List<PartFile> all = new ArrayList<>();
    for (BlobId part : parts) {
      all.addAll(filesOf(part));
      if (all.size() > MAX_FILES_OF_A_BLOB) {
        throw new IOException("the parts have more than " + MAX_FILES_OF_A_BLOB + " files");
      }
    }
    link(blob, all);
  }

  /**
   * Creates a blob from files of this disk, durably and without copying them. Their other names can
   * be removed afterwards. Even one file gets a directory: its trailer has another id, and its time
   * could make it look like an old orphan.
   *
   * @throws IOException as {@link JoinedBlob#create}, or when the sizes of the parts do not add up
   *     to that of the blob
   */
  void link(BlobContent blob, List<PartFile> parts) throws IOException {
    if (parts.stream().mapToLong(PartFile::size).sum() != blob.size()) {
      throw new IOException("the parts do not have " + blob.size() + " bytes");
    }
    try {
      JoinedBlob.create(staging.resolve(blob.id().hex()), parts);
      completeDurably(blob.id());
    } finally {
      discardStaged(blob.id());
    }
  }

  /**
   * Removes a blob. Threads that are reading it can continue.
   *
   * @throws IOException when it cannot be removed now, for example on Windows while another program
   *     has it open
   */
  public void delete(BlobId id) throws IOException {
    if (!Files.isDirectory(path(id))) {
      Files.deleteIfExists(path(id));
      return;
    }
    // Rename the directory away in one step, because an existing blob must be complete.
    Path removed = staging.resolve(id.hex() + ".removed");
    synchronized (openJoinedBlobs) {
      if (openJoinedBlobs.contains(id)) {
        throw new IOException("blob " + id.hex() + " is being read");
      }
      Files.move(path(id), removed, StandardCopyOption.ATOMIC_MOVE);
    }
    discard(removed);
  }

  /** An action on a blob. */
  @FunctionalInterface
  public interface Visitor {
    /**
     * Visits one blob.
     *
     * @throws IOException ends the visit
     */
    void visit(BlobId id) throws IOException;
  }

  /**
   * Visits the blobs that were completed before this time, one directory after another, because all
   * names together may not fit into memory. Skips files that are not blobs.
   *
   * @throws IOException when the visitor throws one, or the disk fails
   */
  public void visitOlderThan(Instant time, Visitor visitor) throws IOException {
    for (Path fanOut : files(directory)) {
      if (!fanOut.equals(staging) && Files.isDirectory(fanOut)) {
        visitOlderThan(time, fanOut, visitor);
      }
    }
  }

  private void visitOlderThan(Instant time, Path fanOut, Visitor visitor) throws IOException {
    try (DirectoryStream<Path> blobs = Files.newDirectoryStream(fanOut, this::isBlob)) {
      for (Path blob : blobs) {
        if (Files.getLastModifiedTime(blob).toInstant().isBefore(time)) {
          visitor.visit(new BlobId(blob.getFileName().toString()));
        }
      }
    } catch (DirectoryIteratorException e) {
      throw e.getCause();
    }
  }

  private boolean isBlob(Path file) {
    String name = file.getFileName().toString();
    return BlobId.isHex(name) && file.equals(path(new BlobId(name)));
  }

  private Path path(BlobId id) {
    return (stuckInStaging.contains(id) ? staging : directory.resolve(id.hex().substring(0, 2)))
        .resolve(id.hex());
  }

  private static List<Path> files(Path directory) throws IOException {
    List<Path> files = new ArrayList<>();
    try (DirectoryStream<Path> stream = Files.newDirectoryStream(directory)) {
      stream.forEach(files::add);
    }
    return files;
  }
}
