package io.kittenfs.commands;

import io.kittenfs.client.KittenClientException;
import io.kittenfs.client.internal.RequestFailure;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.files.Directories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

/** The failure of a command, with its exit code. */
public final class CommandFailure extends IOException {
  public static final int FAILED = 1;
  public static final int USAGE = 2;
  public static final int NOT_FOUND = 3;
  static final int CONDITION_FAILED = 4;

  /** The exit code for a store that is unavailable. Nothing was stored. */
  public static final int UNAVAILABLE = 5;

  /** The exit code for a write whose outcome is unknown. The value may have been stored. */
  public static final int OUTCOME_UNKNOWN = 6;

  /** The exit code that shells report for any program whose reader has closed the pipe. */
  static final int CLOSED_PIPE = 141;

  private static final long serialVersionUID = 1L;

  /** How a node begins its 404 for a path that it lacks. */
  private static final String UNKNOWN_ROUTE = "There is no such route.";

  private static final int NO_STATUS = 0;
  private static final int UNREACHABLE = -1;

  private final int exitCode;
  private final int httpStatus;

  public CommandFailure(String message) {
    this(message, FAILED);
  }

  public CommandFailure(String message, int exitCode) {
    this(message, exitCode, NO_STATUS);
  }

  private CommandFailure(String message, int exitCode, int httpStatus) {
    super(message);
    this.exitCode = exitCode;
    this.httpStatus = httpStatus;
  }

  private static CommandFailure ofRequest(KittenClientException failure) {
    if (failure.getMessage().startsWith(UNKNOWN_ROUTE)) {
      return new CommandFailure(
          "The store does not know this request. Check that KITTEN_URL names its main port, and"
              + " that it runs the same version as this command.",
          FAILED,
          failure.code());
    }
    int exitCode = failure.mayHaveWritten() ? OUTCOME_UNKNOWN : exitCode(failure.code());
    int status = failure.code();
    if (failure instanceof RequestFailure request) {
      if (request.isTransient()) {
        exitCode = UNAVAILABLE;
      } else if (request.isPartial()) {
        exitCode = exitCodeAfterChanges(exitCode);
      }
      if (request.kind() == RequestFailure.Kind.UNREACHABLE) {
        status = UNREACHABLE;
      }
    }
    return new CommandFailure(failure.getMessage(), exitCode, status);
  }

  /** The exit code for a failure of a command that has stored something before. */
  public static int exitCodeAfterChanges(int exitCode) {
    return exitCode == UNAVAILABLE ? FAILED : exitCode;
  }

  /** The failure to find a key or a folder. */
  public static CommandFailure nothingUnder(String key) {
    return new CommandFailure("There is nothing under kv:" + key + ".", NOT_FOUND);
  }

  /** This failure, with a message that first says what the command had already done. */
  public CommandFailure afterPartialWork(String completedWorkMessage) {
    return new CommandFailure(
        completedWorkMessage + " " + getMessage(), exitCodeAfterChanges(exitCode), httpStatus);
  }

  /** This failure, with a further sentence at the end of its message. */
  public CommandFailure withHint(String sentence) {
    return new CommandFailure(getMessage() + " " + sentence, exitCode, httpStatus);
  }

  /** A failure that has changed nothing, and may end by itself. */
  public static CommandFailure unavailable(String message) {
    return new CommandFailure(message, UNAVAILABLE);
  }

  /** Converts any exception to a command failure with an exit code and a message for users. */
  public static CommandFailure of(Throwable failure) {
    if (failure instanceof CommandFailure refusal) {
      return refusal;
    }
    if (failure instanceof KittenClientException request) {
      return ofRequest(request);
    }
    if (failure instanceof UncheckedIOException wrapper) {
      return of(wrapper.getCause());
    }
    if (failure instanceof FileSystemException file) {
      return new CommandFailure(
          file.getFile()
              + ": "
              + (file instanceof NoSuchFileException
                  ? "no such file or folder"
                  : Directories.describeFailure(file)));
    }
    return new CommandFailure(
        failure instanceof IOException && failure.getMessage() != null
            ? failure.getMessage()
            : failure.toString());
  }

  /**
   * Whether the cause is a node, a disk or the network, so that a later attempt may succeed. This
   * includes status 502, with which a proxy reports such failures.
   */
  public boolean isTransient() {
    return exitCode == UNAVAILABLE
        || (exitCode == OUTCOME_UNKNOWN && !hasStatusOf(ErrorCode.INTERNAL))
        || hasStatusOf(ErrorCode.BAD_GATEWAY);
  }

  /**
   * This failure, with a message that names the variables of the second cluster, such as {@code
   * KITTEN_TO_URL}.
   */
  public CommandFailure withTargetVariableNames() {
    return new CommandFailure(
        getMessage().replaceAll("KITTEN_(?=URL|TOKEN|TLS_CA)", "KITTEN_TO_"), exitCode, httpStatus);
  }

  /** Whether the cluster has answered with the status of this code. */
  public boolean hasStatusOf(ErrorCode code) {
    return httpStatus == code.status();
  }

  /** Whether requests for other keys would fail, too. */
  public boolean concernsAllKeys() {
    return httpStatus == UNREACHABLE
        || httpStatus / 100 == 3
        || httpStatus == ServerVersionCheck.UPGRADE_REQUIRED
        || hasStatusOf(ErrorCode.UNAUTHENTICATED);
  }

  public int exitCode() {
    return exitCode;
  }

  /** The exit code for the status of a response, if nothing was changed. */
  private static int exitCode(int status) {
    return switch (status) {
      case 404 -> NOT_FOUND;
      case 412 -> CONDITION_FAILED;
      case 503, 504, 507 -> UNAVAILABLE;
      default -> FAILED;
    };
  }
}
