package io.kittenfs.commands.restic;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Sets;
import com.google.common.hash.HashCode;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Reads the files in snapshots as a repository has them at one moment, without a lock. */
public final class Inspection implements Closeable {
  private final Repository repository;
  private final Index index;
  private final BlobReader reader;
  private final Map<HashCode, Map<String, String>> trees = new HashMap<>();
  private final Set<HashCode> readBlobs = new HashSet<>();
  private final Cache cache;

  /** The blobs that were read from each pack. It is valid until a test changes a pack. */
  public static final class Cache {
    private final Map<Place, List<Node>> nodes = new HashMap<>();
    private final Map<Place, String> texts = new HashMap<>();
  }

  private record Place(HashCode pack, HashCode blob) {}

  public Inspection(Repository repository, boolean isStrict) throws IOException {
    this(repository, isStrict, new Cache());
  }

  /**
   * Reads the index.
   *
   * @param isStrict whether to rely on the index as restic does: it must name every blob that is
   *     read, and no pack that is missing
   */
  public Inspection(Repository repository, boolean isStrict, Cache cache) throws IOException {
    this.repository = repository;
    this.cache = cache;
    index = new Index(repository.around().tempFiles());
    new IndexFiles(repository, index).load();
    reader = new BlobReader(repository, index, false, () -> {});
    if (isStrict) {
      assertThat(Sets.difference(indexedPacks(), storedPacks())).as("missing packs").isEmpty();
    } else {
      new Inventory(repository, index).update();
    }
  }

  private Set<HashCode> storedPacks() throws IOException {
    return Set.copyOf(repository.list(Repository.PACKS));
  }

  private Set<HashCode> indexedPacks() {
    Set<HashCode> ids = new HashSet<>();
    index.packs().forEach(pack -> ids.add(pack.id()));
    return ids;
  }

  /** The text of each file below a tree, by its path. */
  public Map<String, String> filesOf(HashCode tree) throws IOException {
    if (!trees.containsKey(tree)) {
      Map<String, String> files = new TreeMap<>();
      for (Node node : nodesOf(tree)) {
        add(node, files);
      }
      trees.put(tree, files);
    }
    return trees.get(tree);
  }

  private void add(Node node, Map<String, String> files) throws IOException {
    if (node.tree().isPresent()) {
      String folder = node.attribute(TreeWriter.CONTINUATION).isPresent() ? "" : node.name() + "/";
      filesOf(node.tree().get()).forEach((path, text) -> files.put(folder + path, text));
      return;
    }
    StringBuilder text = new StringBuilder();
    for (String chunk : node.chunks()) {
      text.append(textOf(HashCode.fromString(chunk)));
    }
    files.put(node.name(), text.toString());
  }

  /** Where the reader takes a blob from. */
  private Place placeOf(HashCode blob, Blob.Type type) throws DamageException {
    readBlobs.add(blob);
    List<Index.Copy> copies = index.goodCopies(blob, type);
    if (copies.isEmpty()) {
      throw new DamageException("no pack has " + blob);
    }
    return new Place(copies.getFirst().pack().id(), blob);
  }

  private List<Node> nodesOf(HashCode tree) throws IOException {
    List<Node> nodes = cache.nodes.get(placeOf(tree, Blob.Type.TREE));
    if (nodes == null) {
      nodes = new ArrayList<>();
      reader.forEachNode(tree, nodes::add);
      cache.nodes.put(placeOf(tree, Blob.Type.TREE), nodes);
    }
    return nodes;
  }

  private String textOf(HashCode chunk) throws IOException {
    String text = cache.texts.get(placeOf(chunk, Blob.Type.DATA));
    if (text == null) {
      try (Buffer plain = reader.read(chunk, Blob.Type.DATA)) {
        text = plain.bytes().asCharSource(StandardCharsets.UTF_8).read();
      }
      cache.texts.put(placeOf(chunk, Blob.Type.DATA), text);
    }
    return text;
  }

  /** Requires that the trees and files read so far fill at least 80 % of the stored blobs. */
  public void requireLittleWaste() throws IOException {
    assertThat(storedPacks()).as("the stored packs").isEqualTo(indexedPacks());
    Set<HashCode> needed = new HashSet<>(readBlobs);
    long all = 0;
    long used = 0;
    for (Index.Pack pack : index.packs()) {
      for (Blob blob : pack.blobs()) {
        all += blob.length();
        used += needed.remove(blob.id()) ? blob.length() : 0;
      }
    }
    assertThat(5 * used).as("five times the bytes in use").isGreaterThanOrEqualTo(4 * all);
  }

  @Override
  public void close() throws IOException {
    index.close();
  }
}
