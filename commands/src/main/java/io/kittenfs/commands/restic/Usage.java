package io.kittenfs.commands.restic;

import com.google.common.hash.HashCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Walks through snapshots, and marks one good copy of each blob that they need. */
public final class Usage {
  private final Index index;
  private final BlobReader reader;
  private final List<Snapshots.Snapshot> damagedSnapshots = new ArrayList<>();

  /** The trees below which a blob is lost. A tree is walked only once, however many share it. */
  private final Set<HashCode> damagedTrees = new HashSet<>();

  private Usage(Index index, BlobReader reader) {
    this.index = index;
    this.reader = reader;
  }

  static Usage mark(Index index, BlobReader reader, List<Snapshots.Snapshot> snapshots)
      throws IOException {
    Usage usage = new Usage(index, reader);
    for (Snapshots.Snapshot snapshot : snapshots) {
      if (!usage.markTree(snapshot.tree())) {
        usage.damagedSnapshots.add(snapshot);
      }
    }
    return usage;
  }

  /** The snapshots that need a blob of which the repository has no good copy. */
  public List<Snapshots.Snapshot> damagedSnapshots() {
    return damagedSnapshots;
  }

  /** Returns whether the tree is whole. */
  private boolean markTree(HashCode tree) throws IOException {
    if (!damagedTrees.contains(tree) && !isMarked(index.goodCopies(tree, Blob.Type.TREE))) {
      try {
        reader.forEachNode(
            tree,
            node -> {
              if (!markNode(node)) {
                damagedTrees.add(tree);
              }
            });
      } catch (DamageException e) {
        damagedTrees.add(tree);
      }
      if (!markBlob(tree, Blob.Type.TREE)) {
        damagedTrees.add(tree);
      }
    }
    return !damagedTrees.contains(tree);
  }

  private boolean markNode(Node node) throws IOException {
    boolean isWhole = node.tree().isEmpty() || markTree(node.tree().get());
    for (String chunk : node.chunks()) {
      isWhole &= markBlob(HashCode.fromString(chunk), Blob.Type.DATA);
    }
    return isWhole;
  }

  private static boolean isMarked(List<Index.Copy> copies) {
    return copies.stream().anyMatch(copy -> copy.is(Index.Flag.USED));
  }

  /** Of several copies, the one that stays is read first: the others may be there to replace it. */
  private boolean markBlob(HashCode id, Blob.Type type) throws IOException {
    List<Index.Copy> copies = index.goodCopies(id, type);
    if (isMarked(copies)) {
      return true;
    }
    for (Index.Copy copy : copies) {
      if (copies.size() == 1 || isReadable(copy)) {
        copy.mark(Index.Flag.USED);
        return true;
      }
    }
    return false;
  }

  private boolean isReadable(Index.Copy copy) throws IOException {
    try (Buffer plain = reader.read(copy).orElse(null)) {
      return plain != null;
    }
  }
}
