package io.kittenfs.wire;

import java.io.IOException;
import java.util.UUID;

/**
 * The members of a problem document (RFC 9457) that describe another node's refusal.
 *
 * @param detail a sentence for the user; null when the document has none
 * @param reason a name for programs; null when the document has none
 * @param slot the slot that the refusal is about; null when it is about none
 * @param epoch the latest known epoch of that slot; null when unknown
 * @param successor the index of a worker in the group that took the slot, if possible its leader;
 *     null when unknown
 * @param successorUrl the URL of that worker; null when unknown
 * @param successorUuid the identity of that worker; null when unknown
 * @param group the id of the replicated group that took the slot, or that the refusing node does
 *     not lead; null when no replicated group is meant
 * @param term the latest term of that group that the node knows; null when unknown
 * @param leader the index of the worker that leads the group in that term; null when unknown
 * @param leaderUrl the URL of that worker; null when unknown
 * @param leaderUuid the identity of that worker; null when unknown
 */
public record ProblemDocument(
    String detail,
    String reason,
    Integer slot,
    Long epoch,
    Integer successor,
    String successorUrl,
    UUID successorUuid,
    Integer group,
    Long term,
    Integer leader,
    String leaderUrl,
    UUID leaderUuid) {
  /** A document without any members. */
  public static final ProblemDocument EMPTY =
      new ProblemDocument(null, null, null, null, null, null, null, null, null, null, null, null);

  /** Adds a detail if the document has none. */
  public ProblemDocument {
    detail =
        detail == null ? "Another server refused the request without giving a reason." : detail;
  }

  /** Reads a document; {@link #EMPTY} if the bytes are none. */
  public static ProblemDocument parse(byte[] body) {
    try {
      return WireJson.read(body, ProblemDocument.class);
    } catch (IOException e) {
      return EMPTY;
    }
  }
}
