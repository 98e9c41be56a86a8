package io.kittenfs.commands.restic;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JacksonException;
import com.google.common.collect.Lists;
import com.google.common.hash.HashCode;
import io.kittenfs.files.IoAction;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;

/**
 * Fills an {@link Index} from the index files of a repository, and writes them. Not thread-safe.
 */
final class IndexFiles {
  /** Keeps a file well below the 8 MiB that the format asks for. */
  private static final int MAX_BLOBS_PER_FILE = 20_000;

  private final Repository repository;
  private final Index index;
  private final List<HashCode> files = new ArrayList<>();

  /** The numbers of the files that are damaged, or repeat a pack of another one. */
  private final BitSet flawedFiles = new BitSet();

  private record FileJson(List<PackJson> packs) {}

  private record PackJson(String id, List<BlobJson> blobs) {}

  @JsonInclude(JsonInclude.Include.NON_NULL)
  private record BlobJson(
      String id, Blob.Type type, int offset, int length, Integer uncompressedLength) {
    static BlobJson of(Blob blob) {
      return new BlobJson(
          blob.id().toString(),
          blob.type(),
          blob.offset(),
          blob.length(),
          blob.plainLength() == 0 ? null : blob.plainLength());
    }

    Blob blob() {
      return new Blob(
          HashCode.fromString(id),
          type,
          offset,
          length,
          Objects.requireNonNullElse(uncompressedLength, 0));
    }
  }

  IndexFiles(Repository repository, Index index) {
    this.repository = repository;
    this.index = index;
  }

  /** Reads all files. The packs of a damaged one stay unknown until the packs are listed. */
  void load() throws IOException {
    for (HashCode id : repository.list(Repository.INDEX)) {
      int file = files.size();
      files.add(id);
      try (Buffer json = repository.loadJson(Repository.INDEX, id)) {
        JsonList.forEach(json.bytes(), "packs", PackJson.class, pack -> add(pack, file));
      } catch (DamageException | NoSuchFileException | JacksonException e) {
        flawedFiles.set(file);
      }
    }
  }

  private void add(PackJson pack, int file) throws IOException {
    HashCode id = HashCode.fromString(pack.id());
    if (index.pack(id).isPresent()) {
      flawedFiles.set(file);
    } else {
      var _ = index.add(id, pack.blobs().stream().map(BlobJson::blob).toList(), file);
    }
  }

  /** Writes files for the packs that none names. Those packs must be in the storage. */
  void saveNewPacks() throws IOException {
    List<Index.Pack> batch = new ArrayList<>();
    int blobCount = 0;
    for (Index.Pack pack : index.packs()) {
      if (pack.file() == Index.NO_FILE && !pack.is(Index.Flag.OBSOLETE)) {
        int more = pack.copies().size();
        if (blobCount + more > MAX_BLOBS_PER_FILE) {
          save(batch);
          blobCount = 0;
        }
        batch.add(pack);
        blobCount += more;
      }
    }
    save(batch);
  }

  private void save(List<Index.Pack> batch) throws IOException {
    if (batch.isEmpty()) {
      return;
    }
    List<PackJson> packs =
        Lists.transform(
            batch,
            it -> new PackJson(it.id().toString(), Lists.transform(it.blobs(), BlobJson::of)));
    files.add(repository.save(Repository.INDEX, new FileJson(packs)));
    batch.forEach(pack -> pack.setFile(files.size() - 1));
    batch.clear();
  }

  /**
   * Replaces the files that are flawed or name an obsolete pack. Afterwards none names such a pack.
   *
   * @param beforeDeletion runs after the new files are written
   */
  void dropObsoletePacks(IoAction beforeDeletion) throws IOException {
    BitSet replaced = (BitSet) flawedFiles.clone();
    for (Index.Pack pack : index.packs()) {
      if (pack.is(Index.Flag.OBSOLETE) && pack.file() != Index.NO_FILE) {
        replaced.set(pack.file());
      }
    }
    for (Index.Pack pack : index.packs()) {
      if (pack.file() != Index.NO_FILE && replaced.get(pack.file())) {
        pack.setFile(Index.NO_FILE);
      }
    }
    saveNewPacks();
    beforeDeletion.run();
    for (int file : replaced.stream().toArray()) {
      repository.delete(Repository.INDEX, files.get(file));
    }
  }
}
