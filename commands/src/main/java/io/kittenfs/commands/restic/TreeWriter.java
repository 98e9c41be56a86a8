package io.kittenfs.commands.restic;

import static com.google.common.base.Verify.verify;

import com.google.common.base.Splitter;
import com.google.common.collect.Comparators;
import com.google.common.hash.HashCode;
import com.google.common.io.Closer;
import io.kittenfs.commands.TempFiles;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/**
 * Stores the trees of a snapshot. It takes the files in the order of {@link #PATH_ORDER}, and so
 * needs only the folders on one path at a time. Not thread-safe.
 */
public final class TreeWriter implements Closeable {
  /** Sorts the names in each folder as their bytes in UTF-8 do, which is what restic expects. */
  public static final Comparator<String> PATH_ORDER = TreeWriter::comparePaths;

  /**
   * The attribute of a folder that has the further entries of its parent. The format limits the
   * size of a tree, and restic reads each into memory.
   */
  public static final String CONTINUATION = "kittenfs.continuation";

  /** About a million and a half objects. */
  public static final long DEFAULT_MAX_TREE_BYTES = 1_500_000_000;

  private static final byte[] START = "{\"nodes\":[".getBytes(StandardCharsets.UTF_8);
  private static final byte[] END = "]}\n".getBytes(StandardCharsets.UTF_8);

  private final PackWriter packs;
  private final TempFiles tempFiles;
  private final long maxTreeBytes;

  /** The root, and the folders on the path to the last file. */
  private final List<Folder> open = new ArrayList<>();

  /** The names on that path, without continuations. */
  private final List<String> path = new ArrayList<>();

  private final class Folder {
    private final String name;
    private final boolean isContinuation;
    private final Buffer json = new Buffer(tempFiles);
    private final OutputStream out;
    private String lastName = "";

    /** That of its newest entry, so that a folder that has not changed has the same tree. */
    private Instant time = Instant.EPOCH;

    Folder(String name, boolean isContinuation) throws IOException {
      this.name = name;
      this.isContinuation = isContinuation;
      out = json.openStream();
      out.write(START);
    }

    void append(String plainName, Node node) throws IOException {
      verify(comparePaths(lastName, plainName) < 0, "the names in a tree must ascend");
      if (!lastName.isEmpty()) {
        out.write(',');
      }
      out.write(Repository.JSON.writeValueAsBytes(node));
      lastName = plainName;
      time = Comparators.max(time, node.mtime());
    }

    HashCode store() throws IOException {
      try (json) {
        out.write(END);
        return packs.add(Blob.Type.TREE, json.bytes());
      }
    }
  }

  public TreeWriter(PackWriter packs, TempFiles tempFiles, long maxTreeBytes) throws IOException {
    this.packs = packs;
    this.tempFiles = tempFiles;
    this.maxTreeBytes = maxTreeBytes;
    open.add(new Folder("", false));
  }

  private static int comparePaths(String one, String other) {
    for (int i = 0; i < Math.min(one.length(), other.length()); i++) {
      if (one.charAt(i) != other.charAt(i)) {
        return Integer.compare(rank(one.codePointAt(i)), rank(other.codePointAt(i)));
      }
    }
    return Integer.compare(one.length(), other.length());
  }

  private static int rank(int codePoint) {
    return codePoint == '/' ? -1 : codePoint;
  }

  /**
   * Adds a file.
   *
   * @param filePath differs from all others, and is not the path of a folder
   * @param file makes the node from the last name in the path
   */
  public void add(String filePath, Function<String, Node> file) throws IOException {
    List<String> names = Splitter.on('/').splitToList(filePath);
    int depth = names.size() - 1;
    while (path.size() > depth || !path.equals(names.subList(0, path.size()))) {
      endFolder();
    }
    while (path.size() < depth) {
      makeRoom();
      path.add(names.get(path.size()));
      open.add(new Folder(path.getLast(), false));
    }
    makeRoom();
    open.getLast().append(names.getLast(), file.apply(names.getLast()));
  }

  private void makeRoom() throws IOException {
    Folder full = open.getLast();
    if (full.json.size() > maxTreeBytes && !full.lastName.isEmpty()) {
      open.add(new Folder(full.lastName + "~more", true));
    }
  }

  private void endFolder() throws IOException {
    Folder folder = open.removeLast();
    List<Node.Attribute> attributes =
        folder.isContinuation
            ? List.of(new Node.Attribute(CONTINUATION, new byte[] {1}))
            : List.of();
    open.getLast()
        .append(folder.name, Node.ofFolder(folder.name, folder.time, folder.store(), attributes));
    if (!folder.isContinuation) {
      path.removeLast();
    }
  }

  /** Stores the folders that are left, and returns the id of the root. */
  public HashCode finish() throws IOException {
    while (open.size() > 1) {
      endFolder();
    }
    return open.removeLast().store();
  }

  @Override
  public void close() throws IOException {
    try (Closer closer = Closer.create()) {
      open.forEach(folder -> closer.register(folder.json));
    }
  }
}
