package io.kittenfs.commands.diff;

import com.google.common.io.CountingOutputStream;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.diff.Item.Kind;
import io.kittenfs.commands.diff.Pairs.Pair;
import io.kittenfs.model.Digests;
import java.io.IOException;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * Compares the two items of a pair. Thread-safe.
 *
 * @param readsAll whether stored digests are ignored
 */
record Comparison(Side first, Side second, boolean comparesProperties, boolean readsAll) {

  /** The evidence that two contents are equal. */
  enum Proof {
    /** The contents differ, or were not compared. */
    NONE,
    /** At least one content was not read. */
    DIGEST,
    BYTES
  }

  record Result(List<Difference> differences, Proof proof) {}

  /** Fails only if the following pairs would fail, too. */
  Result compare(Pair pair) throws CommandFailure {
    List<Difference> found = new ArrayList<>();
    try {
      return new Result(found, compare(pair, found));
    } catch (IOException e) {
      CommandFailure failure = CommandFailure.of(e);
      if (failure.isTransient() || failure.concernsAllKeys()) {
        throw failure;
      }
      found.add(Difference.unknown(pair, failure.getMessage()));
      return new Result(found, Proof.NONE);
    }
  }

  private Proof compare(Pair pair, List<Difference> found) throws IOException {
    Item one = pair.first();
    Item other = pair.second();
    for (Item item : Arrays.asList(one, other)) {
      if (item != null && item.problem() != null) {
        throw new CommandFailure(item.problem());
      }
    }
    if (!isContent(one) || !isContent(other)) {
      String inFirst = presence(pair, one, other);
      String inSecond = presence(pair, other, one);
      if (!Objects.equals(inFirst, inSecond)) {
        found.add(Difference.of(pair, Difference.PRESENCE, inFirst, inSecond));
      }
      return Proof.NONE;
    }
    if (comparesProperties) {
      Map<String, String> ofFirst = first.properties(one);
      Map<String, String> ofSecond = second.properties(other);
      Set<String> names = new TreeSet<>(ofFirst.keySet());
      names.addAll(ofSecond.keySet());
      names.stream()
          .filter(name -> !Objects.equals(ofFirst.get(name), ofSecond.get(name)))
          .forEach(
              name -> found.add(Difference.of(pair, name, ofFirst.get(name), ofSecond.get(name))));
    }
    if (one.size() != other.size()) {
      found.add(
          Difference.of(pair, "size", Long.toString(one.size()), Long.toString(other.size())));
      return Proof.NONE;
    }
    Proof proof = proveEqual(new Content(first, one), new Content(second, other));
    if (proof == Proof.NONE) {
      found.add(Difference.of(pair, Difference.CONTENT, null, null));
    }
    return proof;
  }

  private static boolean isContent(Item item) {
    return item != null && item.kind() == Kind.CONTENT;
  }

  /** What a side has, in words. Null for nothing, and for what only stands for a folder. */
  private static String presence(Pair pair, Item item, Item counterpart) {
    if (item == null || item.kind() == Kind.FOLDER) {
      return null;
    }
    if (item.kind() == Kind.DELETE_MARKER) {
      return "delete marker";
    }
    if (item.size() == 0 && counterpart != null && counterpart.kind() == Kind.FOLDER) {
      return null;
    }
    return pair.isNewest() ? "object" : "old version";
  }

  private Proof proveEqual(Content one, Content other) throws IOException {
    // A folder has no digests, and is read in any case. Reading S3 may cost money, so it is last.
    boolean isInOrder = first instanceof FolderSide || second instanceof S3Side;
    Content near = isInOrder ? one : other;
    Content far = isInOrder ? other : one;
    if (readsAll) {
      near.read(false);
      far.read(false);
    } else {
      boolean needsMd5 = far.digests.sha256() == null && far.digests.md5() != null;
      if (!near.digests.decide(far.digests)
          && (near.digests.sha256() == null || (needsMd5 && near.digests.md5() == null))) {
        near.read(needsMd5);
      }
      if (!near.digests.decide(far.digests)) {
        far.read(false);
      }
    }
    if (near.digests.suggestDifference(far.digests)) {
      return Proof.NONE;
    }
    return near.isRead && far.isRead ? Proof.BYTES : Proof.DIGEST;
  }

  /** The content of an item, with its stored digests until it is read. */
  private static final class Content {
    final Side side;
    final Item item;
    ContentDigests digests;
    boolean isRead;

    Content(Side side, Item item) {
      this.side = side;
      this.item = item;
      this.digests = item.digests();
    }

    void read(boolean withMd5) throws IOException {
      MessageDigest sha256 = Digests.of("SHA-256");
      MessageDigest md5 = Digests.of("MD5");
      CountingOutputStream bytes = new CountingOutputStream(OutputStream.nullOutputStream());
      side.read(
          item,
          new DigestOutputStream(withMd5 ? new DigestOutputStream(bytes, md5) : bytes, sha256));
      if (bytes.getCount() != item.size()) {
        throw new CommandFailure("its size has changed since it was listed. Compare again.");
      }
      digests =
          new ContentDigests(
              HexFormat.of().formatHex(sha256.digest()),
              withMd5 ? HexFormat.of().formatHex(md5.digest()) : null,
              null);
      isRead = true;
    }
  }
}
