package io.kittenfs.error;

import java.util.Objects;

/**
 * A refusal or failure with a code for programs and a human-readable detail. The detail is shown to
 * users: it names the remedy, and never contains a path on this machine's disk or a stack trace.
 */
public class KittenException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** The detail that users see for any internal error; the log has the cause. */
  public static final String INTERNAL_ERROR_DETAIL = "Internal error of this server. See its log.";

  private final ErrorCode code;

  /**
   * @param code what kind of failure this is
   * @param detail a sentence for the user: what was wrong and what to do about it
   */
  public KittenException(ErrorCode code, String detail) {
    super(detail);
    this.code = Objects.requireNonNull(code);
  }

  /**
   * @param code what kind of failure this is
   * @param detail a sentence for the user: what was wrong and what to do about it
   * @param cause for the log of this node only
   */
  public KittenException(ErrorCode code, String detail, Throwable cause) {
    super(detail, cause);
    this.code = Objects.requireNonNull(code);
  }

  /** The refusal of a request that is wrong in itself. */
  public static KittenException invalid(String detail) {
    return new KittenException(ErrorCode.INVALID_REQUEST, detail);
  }

  /** The kind of failure. */
  public ErrorCode code() {
    return code;
  }
}
