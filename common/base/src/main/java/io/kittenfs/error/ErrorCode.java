package io.kittenfs.error;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * The kind of a failure, in terms that a caller can act on, and its HTTP status. No other place
 * decides a status.
 */
public enum ErrorCode {
  /** The request itself is wrong; repeating it unchanged cannot succeed. */
  INVALID_REQUEST(400),
  /** The cluster has a secret, and the request has no valid credentials. */
  UNAUTHENTICATED(401),
  /**
   * The request is understood and refused: a token without the right, a browser, a foreign host, a
   * path outside the import directory.
   */
  FORBIDDEN(403),
  /** No such key, worker or route. */
  NOT_FOUND(404),
  /** The route exists, but not with this method. */
  METHOD_NOT_ALLOWED(405),
  /** The body did not arrive in time; nothing was stored. */
  REQUEST_TIMEOUT(408),
  /** The request conflicts with the present state, which the detail describes. */
  CONFLICT(409),
  /** The requested object existed, but is no longer needed. */
  GONE(410),
  /** A condition of the request (If-Match, If-None-Match) does not hold. */
  PRECONDITION_FAILED(412),
  /** This node's store does not own the key's slot; the request belongs elsewhere. */
  NOT_OWNER(421, "not-owner"),
  /** This node has a copy of the key's slot but does not lead its group; nothing happened. */
  NOT_LEADER(421, "not-leader"),
  /** The request is meant for another node; this one did nothing. */
  MISDIRECTED(421, "misdirected"),
  /** The key's slot is moving to another worker: nothing was stored, try again in a moment. */
  SLOT_FROZEN(503, "frozen"),
  /**
   * A step of a slot move refers to an import of slots that this store does not know; nothing
   * changed.
   */
  UNKNOWN_IMPORT(409, "unknown-import"),
  /** The value is larger than this node accepts. */
  VALUE_TOO_LARGE(413),
  /** A different request had the same Idempotency-Key. */
  KEY_REUSED(422),
  /** Another client has locked the key. */
  LOCKED(423),
  /** No byte of the value lies in the requested range. */
  RANGE_NOT_SATISFIABLE(416),
  /** The request line is too long for the owner of the key. */
  URL_TOO_LONG(414),
  /** The headers are too long for the owner of the key. */
  HEADERS_TOO_LARGE(431),
  /** The request needs a feature that this server does not have. */
  NOT_IMPLEMENTED(501),
  /** A defect of this server, not a mistake of the caller. */
  INTERNAL(500),
  /** Another node that this request needs failed or cannot be reached. */
  BAD_GATEWAY(502),
  /** A temporary failure: nothing was stored, and the same request may succeed later. */
  UNAVAILABLE(503),
  /** The outcome is unknown: the write may or may not have been stored. */
  OUTCOME_UNKNOWN(504),
  /** The disk is nearly full; nothing was stored. Reads and deletes go on. */
  DISK_FULL(507),
  /** The write would take its bucket beyond its quota; nothing was stored. */
  QUOTA_EXCEEDED(507, "quota-exceeded");

  private final int status;
  private final String reason;

  ErrorCode(int status) {
    this(status, null);
  }

  ErrorCode(int status, String reason) {
    this.status = status;
    this.reason = reason;
  }

  /** Whether a write that failed with this code may have been stored. */
  public boolean mayHaveWritten() {
    return this == OUTCOME_UNKNOWN || this == INTERNAL;
  }

  /** The HTTP status of an answer with this code. */
  public int status() {
    return status;
  }

  /**
   * The member {@code reason} of a problem document with this code, which distinguishes codes of
   * the same status; empty when the status is enough.
   */
  public Optional<String> reason() {
    return Optional.ofNullable(reason);
  }

  /**
   * Converts another node's error response to a code. An internal error of that node becomes
   * BAD_GATEWAY, and so does any status that KittenFS nodes never return.
   *
   * @param status of the answer
   * @param reason of its problem document, or null
   */
  public static ErrorCode ofAnswer(int status, String reason) {
    return Stream.of(values())
        .filter(code -> reason != null && reason.equals(code.reason))
        .findAny()
        .orElseGet(() -> ofAnswer(status));
  }

  private static ErrorCode ofAnswer(int status) {
    return Stream.of(values())
        .filter(code -> code.status == status && code.reason == null)
        .filter(code -> code != INTERNAL && code != NOT_IMPLEMENTED)
        .findAny()
        .orElse(BAD_GATEWAY);
  }
}
