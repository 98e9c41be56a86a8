package io.kittenfs.app;

import java.io.IOException;

/** The failure of a command, with its exit code. */
final class Refusal extends IOException {
  static final int FAILED = 1;
  static final int USAGE = 2;
  static final int NOT_FOUND = 3;
  static final int CONDITION_FAILED = 4;

  /** Nothing was stored. */
  static final int UNAVAILABLE = 5;

  /** The value may have been stored. */
  static final int UNKNOWN = 6;

  private static final long serialVersionUID = 1L;

  private final int exitCode;

  Refusal(String message) {
    this(message, FAILED);
  }

  Refusal(String message, int exitCode) {
    super(message);
    this.exitCode = exitCode;
  }

  int exitCode() {
    return exitCode;
  }

  /** The exit code for the status of a response. */
  static int exitCode(int status) {
    return switch (status) {
      case 404 -> NOT_FOUND;
      case 412 -> CONDITION_FAILED;
      case 503, 507 -> UNAVAILABLE;
      case 504 -> UNKNOWN;
      default -> FAILED;
    };
  }
}
