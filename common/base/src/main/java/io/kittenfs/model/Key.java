package io.kittenfs.model;

import static io.kittenfs.error.KittenException.invalid;

import com.google.common.base.Utf8;
import com.google.common.primitives.UnsignedBytes;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.cluster.SlotTable;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** A key: a UTF-8 string of 1 to 1,088 bytes, ordered by those bytes. Immutable. */
public final class Key implements Comparable<Key> {
  /**
   * The longest key, in bytes of UTF-8: S3 allows 1,024 bytes for the name of an object and 63 for
   * a bucket, and a slash joins them. Rows and streams are read with the same limit, so a lower one
   * would make longer keys that are stored already unreadable.
   */
  public static final int MAX_BYTES = 1088;

  private final byte[] utf8;
  private final String text;

  // Computed on first use; two threads at once get the same result.
  private KeyHash hash;

  private Key(byte[] utf8, String text) {
    this.utf8 = utf8;
    this.text = text;
  }

  /**
   * The key of this text.
   *
   * @throws KittenException INVALID_REQUEST when empty, too long or holding an unpaired surrogate
   */
  public static Key of(String text) {
    byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
    // An unpaired surrogate becomes a question mark.
    Key key = ofUtf8(utf8);
    if (!key.text.equals(text)) {
      throw notUtf8();
    }
    return key;
  }

  /**
   * The key with these bytes, which the caller must not change afterwards.
   *
   * @throws KittenException INVALID_REQUEST when empty, too long or not UTF-8
   */
  public static Key ofUtf8(byte[] utf8) {
    if (!Utf8.isWellFormed(utf8)) {
      throw notUtf8();
    }
    return new Key(checkLength(utf8), new String(utf8, StandardCharsets.UTF_8));
  }

  private static byte[] checkLength(byte[] utf8) {
    if (utf8.length == 0) {
      throw invalid(
          "The key is empty. Give 1 to " + MAX_BYTES + " bytes after the route, or ?key=.");
    }
    if (utf8.length > MAX_BYTES) {
      throw invalid(
          "The key has " + utf8.length + " bytes of UTF-8; at most " + MAX_BYTES + " are allowed.");
    }
    return utf8;
  }

  private static KittenException notUtf8() {
    return invalid("The key is not valid UTF-8. Percent-encode its UTF-8 bytes.");
  }

  /** Whether a text is not too long for a key. */
  public static boolean isWithinMaxLength(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length <= MAX_BYTES;
  }

  /** The key's bytes, shared: callers must not change them. */
  public byte[] utf8() {
    return utf8;
  }

  /** The key as text. */
  public String text() {
    return text;
  }

  /** SHA-512/256 of the key's UTF-8 bytes, by which the key is found on disk. */
  public KeyHash hash() {
    KeyHash known = hash;
    if (known == null) {
      known = KeyHash.of(utf8);
      hash = known;
    }
    return known;
  }

  /** The slot of this key among those of a cluster. */
  public int slot() {
    return hash().slot(SlotTable.SLOTS);
  }

  @Override
  public int compareTo(Key other) {
    return UnsignedBytes.lexicographicalComparator().compare(utf8, other.utf8);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Key key && Arrays.equals(utf8, key.utf8);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(utf8);
  }

  @Override
  public String toString() {
    return text;
  }
}
