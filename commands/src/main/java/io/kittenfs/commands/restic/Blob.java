package io.kittenfs.commands.restic;

import com.google.common.hash.HashCode;
import io.kittenfs.text.WireName;

/**
 * A blob in a pack.
 *
 * @param id the SHA-256 of its plain bytes
 * @param length of the encrypted bytes
 * @param plainLength 0 unless it is compressed
 */
public record Blob(HashCode id, Type type, int offset, int length, int plainLength) {
  /** What a blob has. A pack has blobs of one type. */
  public enum Type implements WireName {
    DATA,
    TREE
  }
}
