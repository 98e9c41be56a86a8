package io.kittenfs.s3.operations;

import io.kittenfs.access.Action;
import io.kittenfs.access.http.AccessControl;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.settings.S3Settings;
import io.kittenfs.keys.KeyOperations;
import io.kittenfs.keys.ReadOptions;
import io.kittenfs.keys.ReadSource;
import io.kittenfs.keys.ValueInfo;
import io.kittenfs.model.VersionId;
import io.kittenfs.model.bucket.PublicPrefixes;
import io.kittenfs.model.bucket.Versioning;
import io.kittenfs.s3.protocol.S3Error;
import io.kittenfs.s3.protocol.Signer;
import io.kittenfs.s3.protocol.Target;
import java.util.List;
import java.util.Optional;

/** Checks what a signer, or the public, may do to one object. Thread-safe. */
public record ObjectRights(AccessControl control, S3Settings settings) {
  /** Whether the bucket policy lets anybody run this action on the object. */
  public boolean isPublic(Action action, Target object) {
    PublicPrefixes open = control.rules().ofBucket(object.bucket()).publicPrefixes();
    List<String> prefixes =
        switch (action) {
          case PUT_OBJECT, ABORT_MULTIPART_UPLOAD, LIST_MULTIPART_UPLOAD_PARTS -> open.put();
          case DELETE_OBJECT -> open.delete();
          default -> List.of();
        };
    return settings.likeMinio()
        && !prefixes.isEmpty()
        && prefixes.stream().anyMatch(object.text()::startsWith);
  }

  public void require(Signer signer, Action action, Target object) {
    if (!isPublic(action, object) || signer.isDenied(action, object.text())) {
      if (signer.equals(Signer.NOBODY)) {
        throw S3Error.denied("This is not public. Sign the request, or the policy of the form.");
      }
      signer.token().ifPresent(token -> control.require(token, action, object.text()));
    }
  }

  /**
   * Checks an action, and also the matching action for versions if the id may name an old version.
   */
  public void require(Signer signer, Action action, Target object, String versionId) {
    require(signer, action, object);
    if (mayBeOld(object, versionId) && (action == Action.DELETE_OBJECT || action.verb().reads())) {
      require(
          signer,
          action.verb().reads() ? Action.GET_OBJECT_VERSION : Action.DELETE_OBJECT_VERSION,
          object);
    }
  }

  /**
   * Completes the check of a read. This node may not know yet that the bucket has versions, so the
   * owner of the key decides whether {@code null} is the object itself.
   */
  public void requireForRead(
      Signer signer, Target object, Optional<VersionId> id, KeyOperations keys) {
    if (id.filter(VersionId::isNull).isEmpty()) {
      return;
    }
    try {
      require(signer, Action.GET_OBJECT_VERSION, object);
    } catch (S3Error | KittenException e) {
      ReadOptions newest =
          ReadOptions.NONE.withSource(new ReadSource.Version(Optional.empty(), false));
      if (keys.head(object.key(), newest).flatMap(ValueInfo::version).isPresent()) {
        throw e;
      }
    }
  }

  /**
   * The version that a permitted deletion removes. Without the right for versions, {@code null} is
   * an ordinary deletion, which keeps the version if this node's setting is outdated.
   */
  static Optional<VersionId> toRemove(Signer signer, Target object, Optional<VersionId> id) {
    return id.filter(
        named ->
            !named.isNull()
                || signer
                    .token()
                    .map(it -> it.grants().allow(Action.DELETE_OBJECT_VERSION, object.text(), true))
                    .orElse(true));
  }

  /**
   * Whether an id may name an old version, judged by this node's versioning setting. Empty text
   * means no id.
   */
  public boolean mayBeOld(Target object, String id) {
    return !id.isEmpty()
        && (!id.equals(VersionId.NULL.text())
            || control.rules().ofBucket(object.bucket()).versioning() != Versioning.OFF);
  }
}
