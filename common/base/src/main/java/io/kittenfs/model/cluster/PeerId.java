package io.kittenfs.model.cluster;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.random.RandomGenerator;

/**
 * The id of a voter in replicated groups: the index of a worker and a random nonce. A worker that
 * has lost its disk, and with it the record of its Raft votes, gets a new nonce, so that it cannot
 * vote twice in one term. Written {@code w3-1f2e3d4c}. Immutable.
 *
 * @param worker the index of the worker
 * @param nonce eight lower-case hex digits, drawn when the directory of its votes was made
 */
public record PeerId(int worker, String nonce) {
  /** Checks what arrives from other nodes. */
  public PeerId {
    Member.requireIndex(worker);
    if (nonce == null || !nonce.matches("[0-9a-f]{8}")) {
      throw new IllegalArgumentException("the name of a vote is eight hex digits");
    }
  }

  /** A new id for this worker. */
  public static PeerId random(int worker, RandomGenerator random) {
    return new PeerId(worker, String.format("%08x", random.nextInt()));
  }

  /**
   * Parses an id.
   *
   * @throws IllegalArgumentException when the text is not one
   */
  @JsonCreator
  public static PeerId parse(String text) {
    if (!text.matches("w[0-9]{1,5}-[0-9a-f]{8}")) {
      throw new IllegalArgumentException("no peer of a replicated group: " + text);
    }
    int dash = text.indexOf('-');
    return new PeerId(Integer.parseInt(text.substring(1, dash)), text.substring(dash + 1));
  }

  /** The id as text, such as {@code w3-1f2e3d4c}, which {@link #parse} reads. */
  @JsonValue
  @Override
  public String toString() {
    return "w" + worker + "-" + nonce;
  }
}
