package io.kittenfs.commands.restic;

import com.google.common.collect.Lists;
import com.google.common.hash.HashCode;
import com.google.common.io.ByteSource;
import io.kittenfs.commands.Sequence;
import io.kittenfs.files.IoAction;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.NoSuchFileException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/** Reads blobs, and proves each by its id. Not thread-safe. */
public final class BlobReader {
  private static final int BLOCK_BYTES = 256 << 10;
  private static final int MAX_BLOCKS = 32;

  private final Repository repository;
  private final Index index;
  private final boolean readsNeighbours;
  private final IoAction findMorePacks;

  /** The blocks that were used last, the oldest first. */
  private final SequencedMap<Block, ByteSource> blocks = new LinkedHashMap<>();

  private record Block(String path, long number) {}

  /**
   * @param readsNeighbours whether to fetch a small blob with the bytes around it, which saves
   *     requests if many blobs are read
   * @param findMorePacks runs before a blob counts as missing
   */
  BlobReader(Repository repository, Index index, boolean readsNeighbours, IoAction findMorePacks) {
    this.repository = repository;
    this.index = index;
    this.readsNeighbours = readsNeighbours;
    this.findMorePacks = findMorePacks;
  }

  /** Whether the repository has a copy of a blob that is not known to be damaged. */
  public boolean has(HashCode id, Blob.Type type) {
    return !index.goodCopies(id, type).isEmpty();
  }

  /**
   * The plain bytes of a blob. The caller closes them.
   *
   * @throws DamageException if no copy has them
   */
  public Buffer read(HashCode id, Blob.Type type) throws IOException {
    Optional<Buffer> plain = readAnyCopy(id, type);
    if (plain.isEmpty()) {
      findMorePacks.run();
      plain = readAnyCopy(id, type);
    }
    return plain.orElseThrow(
        () -> new DamageException("a part of it is damaged or missing in the repository"));
  }

  private Optional<Buffer> readAnyCopy(HashCode id, Blob.Type type) throws IOException {
    for (Index.Copy copy : index.goodCopies(id, type)) {
      Optional<Buffer> plain = read(copy);
      if (plain.isPresent()) {
        return plain;
      }
    }
    return Optional.empty();
  }

  /** The plain bytes of one copy. If it is damaged, marks it and returns nothing. */
  Optional<Buffer> read(Index.Copy copy) throws IOException {
    Blob blob = copy.blob();
    try (Buffer sealed = fetch(copy);
        Buffer packed = repository.newBuffer()) {
      if (repository.key().unseal(sealed.bytes(), packed.openStream())) {
        Buffer plain =
            blob.plainLength() == 0
                ? Buffer.filledBy(repository.around().tempFiles(), packed.bytes()::copyTo)
                : repository.compression().decompress(packed.bytes(), blob.plainLength());
        if (Repository.idOf(plain.bytes()).equals(blob.id())) {
          return Optional.of(plain);
        }
        plain.close();
      }
    } catch (NoSuchFileException e) {
      // A missing pack is damage, as wrong bytes are.
    }
    copy.mark(Index.Flag.DAMAGED);
    return Optional.empty();
  }

  private Buffer fetch(Index.Copy copy) throws IOException {
    Blob blob = copy.blob();
    String path = copy.pack().path();
    return Buffer.filledBy(
        repository.around().tempFiles(),
        sealed -> {
          if (!readsNeighbours || blob.length() > BLOCK_BYTES) {
            Storage.Range range = new Storage.Range(blob.offset(), blob.length());
            repository.storage().read(path, Optional.of(range), sealed);
            return;
          }
          OutputStream out = sealed.openStream();
          long end = (long) blob.offset() + blob.length();
          for (long at = blob.offset(); at < end; at += BLOCK_BYTES - at % BLOCK_BYTES) {
            block(new Block(path, at / BLOCK_BYTES)).slice(at % BLOCK_BYTES, end - at).copyTo(out);
          }
        });
  }

  private ByteSource block(Block block) throws IOException {
    ByteSource bytes = blocks.get(block);
    if (bytes == null) {
      try (Buffer buffer = repository.newBuffer()) {
        Storage.Range range = new Storage.Range(block.number() * BLOCK_BYTES, BLOCK_BYTES);
        repository.storage().read(block.path(), Optional.of(range), buffer);
        bytes = ByteSource.wrap(buffer.bytes().read());
      }
    }
    blocks.putLast(block, bytes);
    if (blocks.size() > MAX_BLOCKS) {
      blocks.pollFirstEntry();
    }
    return bytes;
  }

  /** Visits the entries of a tree in the order of their names. */
  public void forEachNode(HashCode tree, Sequence.Visitor<Node> visitor) throws IOException {
    try (Buffer json = read(tree, Blob.Type.TREE)) {
      JsonList.forEach(json.bytes(), "nodes", Node.class, visitor);
    }
  }

  /** The bytes of a file with these chunks. Each chunk is read when its turn comes. */
  public ByteSource contentOf(List<String> chunks) {
    return ByteSource.concat(Lists.transform(chunks, this::chunk));
  }

  private ByteSource chunk(String id) {
    return new ByteSource() {
      @Override
      public InputStream openStream() throws IOException {
        try (Buffer plain = BlobReader.this.read(HashCode.fromString(id), Blob.Type.DATA)) {
          return new ByteArrayInputStream(plain.bytes().read());
        }
      }
    };
  }
}
