package io.kittenfs.s3.operations;

import io.kittenfs.http.Exchange;
import io.kittenfs.http.access.AccessControl;
import io.kittenfs.http.access.CrossOrigin;
import io.kittenfs.http.server.S3Settings;
import io.kittenfs.model.AccessToken;
import io.kittenfs.model.AccessToken.Right;
import io.kittenfs.model.PublicPrefixes;
import io.kittenfs.model.VersionId;
import io.kittenfs.model.Versioning;
import io.kittenfs.s3.protocol.Parameters;
import io.kittenfs.s3.protocol.S3Error;
import io.kittenfs.s3.protocol.Signer;
import io.kittenfs.s3.protocol.Target;
import java.util.Set;

/** The rights that each operation needs. Safe for use by many threads. */
public final class Permissions {
  private final AccessControl control;
  private final S3Settings settings;

  public Permissions(AccessControl control, S3Settings settings) {
    this.control = control;
    this.settings = settings;
  }

  /** Refuses a request that neither its signer nor the public may send. */
  public void require(
      Exchange exchange, Signer signer, Operation operation, Target target, Parameters parameters) {
    String start = target.isObject() ? target.text() : target.text() + parameters.text("prefix");
    // Who may only list objects must not see their metadata.
    if (isPublic(operation, target, start)
        && !mayBeOld(target, parameters)
        && (!Listings.wantsMetadata(parameters) || open(target).mayReadAll(start))) {
      CrossOrigin.share(exchange, control.rules().ofBucket(target.bucket()).cors());
      if (operation == Operation.GET_OBJECT && signer.equals(Signer.NOBODY)) {
        refuseChosenFields(parameters);
      }
    } else if (signer.equals(Signer.NOBODY)) {
      throw S3Error.denied("This is not public. Sign the request.");
    } else {
      signer
          .token()
          .ifPresent(token -> require(token, exchange.method(), operation, target, start));
      if (signer.holds() && !Set.of("GET", "HEAD").contains(exchange.method())) {
        requireSafe(signer.token().orElseThrow(), operation, parameters);
      }
    }
  }

  /** Old versions are never public: their owner has deleted or replaced them. */
  private boolean mayBeOld(Target target, Parameters parameters) {
    String id = parameters.text(Versions.PARAMETER);
    return !id.isEmpty()
        && (!id.equals(VersionId.NULL.text())
            || control.rules().ofBucket(target.bucket()).versioning() != Versioning.OFF);
  }

  /** Otherwise anybody could present a public picture as a page or a program. MinIO allows it. */
  private void refuseChosenFields(Parameters parameters) {
    if (!settings.likeMinio() && ObjectFields.areReplacedBy(parameters)) {
      throw new S3Error(
          400,
          "InvalidRequest",
          "The parameters response-* need a signature. Remove them, or use a signed URL.");
    }
  }

  private boolean isPublic(Operation operation, Target target, String start) {
    return switch (operation) {
      case GET_OBJECT -> open(target).mayRead(start);
      case LIST_OBJECTS -> open(target).mayList(start);
      case HEAD_BUCKET -> open(target).mayList(target.text());
      case GET_LOCATION -> !open(target).equals(PublicPrefixes.NONE);
      default -> false;
    };
  }

  private PublicPrefixes open(Target target) {
    return control.rules().ofBucket(target.bucket()).open();
  }

  private void require(
      AccessToken token, String method, Operation operation, Target target, String start) {
    switch (operation) {
      case LIST_BUCKETS -> control.require(token, Right.READ);
      case HEAD_BUCKET, GET_LOCATION -> {
        if (!isVisible(token, target.text())) {
          throw S3Error.denied("The token is for other buckets.");
        }
      }
      case POLICY, LIFECYCLE, BUCKET_LOCK -> {
        if (method.equals("GET")) {
          control.require(token, method, target.text());
        } else {
          control.require(token, Right.ADMIN);
        }
      }
      case CREATE_BUCKET, DELETE_OBJECTS, UNSUPPORTED -> {
        // The first two check for themselves.
      }
      case DELETE_BUCKET, CORS, BUCKET_TAGS, ENCRYPTION ->
          control.require(token, method, target.text());
      default -> control.require(token, method, start);
    }
  }

  /** Refuses the changes that hold nothing, and so cannot be undone. */
  private static void requireSafe(AccessToken token, Operation operation, Parameters parameters) {
    if (operation == Operation.TAGS) {
      throw S3Error.denied("The right safe_write changes no tags, because that cannot be undone.");
    }
    if (operation == Operation.CORS || operation == Operation.BUCKET_TAGS) {
      throw S3Error.denied("The right safe_write changes no settings of a bucket.");
    }
    if (UploadIds.isOfAnother(parameters.text("uploadId"), token)) {
      throw S3Error.denied("The right safe_write changes no upload that another token began.");
    }
  }

  /** Whether a token is for any key with this prefix. */
  public static boolean isVisible(AccessToken token, String start) {
    return token.isFor(start) || token.prefixes().stream().anyMatch(it -> it.startsWith(start));
  }
}
