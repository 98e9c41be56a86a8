package io.kittenfs.commands.foreign;

import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.targets.S3Address;
import io.kittenfs.commands.targets.S3Clients;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.Set;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** A request that another S3 server has not fulfilled, even after retries. */
public final class ForeignFailure extends IOException {
  private static final long serialVersionUID = 1;

  private static final Set<String> NOT_IMPLEMENTED_CODES =
      Set.of("NotImplemented", "XNotImplemented", "UnsupportedOperation");

  /** Why a request has failed. */
  public enum Kind {
    NO_ANSWER,
    NOT_IMPLEMENTED,
    /** The bucket has no such setting, or the version no such lock. */
    NOT_SET,
    /** The bucket or version was deleted or replaced since it was listed. */
    GONE,
    /** Any other error, such as a missing right. */
    REFUSED
  }

  private final Kind kind;

  ForeignFailure(Kind kind, String message, Throwable cause) {
    super(message, cause);
    this.kind = kind;
  }

  ForeignFailure(S3Address address, SdkException cause) {
    this(kindOf(cause), describe(S3Clients.failure(address, cause)), cause);
  }

  private static String describe(IOException failure) {
    return CommandFailure.of(failure).getMessage()
        + (failure instanceof AccessDeniedException
            ? " (403). The keys need all rights to list and read, also for settings, tags and locks."
            : "");
  }

  private static Kind kindOf(SdkException cause) {
    if (!(cause instanceof S3Exception answer) || answer.awsErrorDetails() == null) {
      return Kind.NO_ANSWER;
    }
    String code = String.valueOf(answer.awsErrorDetails().errorCode());
    int status = answer.statusCode();
    if (status == 501 || NOT_IMPLEMENTED_CODES.contains(code)) {
      return Kind.NOT_IMPLEMENTED;
    }
    if (status / 100 == 4 && code.matches(".*(Configuration|Policy$|TagSet).*") && status != 403) {
      return Kind.NOT_SET;
    }
    return status == 404 || status == 412 ? Kind.GONE : Kind.REFUSED;
  }

  public Kind kind() {
    return kind;
  }
}
