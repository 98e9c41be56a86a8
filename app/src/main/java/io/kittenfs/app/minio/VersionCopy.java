package io.kittenfs.app.minio;

import io.kittenfs.app.imports.Findings;
import io.kittenfs.app.imports.ImportedVersion;
import io.kittenfs.app.imports.Proof;
import io.kittenfs.app.imports.ProvedBody;
import io.kittenfs.app.minio.drives.MinioVersion;
import io.kittenfs.client.Value;
import io.kittenfs.client.internal.Call;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.bucket.BucketSettings;
import io.kittenfs.model.bucket.Versioning;
import io.kittenfs.model.history.GivenOrigin;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/** Stores one version from MinIO's drives. Storing it twice changes nothing. */
public record VersionCopy(
    RemoteKeys keys, ImportedVersion<MinioVersion> version, BucketSettings bucket) {
  /** The place of a version is taken, so that no repetition can store it. */
  static final class OtherObjectException extends IOException {
    private static final long serialVersionUID = 1;

    private OtherObjectException() {
      super("the store has another object with this key, which stays.");
    }
  }

  /** Stores the version unless the store has its bytes already. Replaces nothing. */
  public Proof store() throws IOException {
    if (version.source().size() > ImportedVersion.SMALL_BYTES) {
      Optional<String> there = storedDigest();
      if (there.isPresent()) {
        return requireSameBytes(there);
      }
    }
    RepresentationFields fields = version.source().fields(version.key(), Findings.IGNORED);
    String author = GivenOrigin.minioAuthorName(version.source().facts().id());
    try {
      return version.put(
          keys,
          bucket.lock().enabled() ? fields : fields.withoutLock(),
          hasVersions() ? Optional.of(version.placeWithAuthor(author)) : Optional.empty(),
          hasVersions() ? Map.of() : Map.of("If-None-Match", "*"));
    } catch (CommandFailure e) {
      if (!e.hasStatusOf(ErrorCode.PRECONDITION_FAILED)) {
        throw e;
      }
      return requireSameBytes(storedDigest());
    }
  }

  private boolean hasVersions() {
    return bucket.versioning() != Versioning.OFF;
  }

  /**
   * Fails unless the store has the same bytes. An equal ETag is not enough, because the store does
   * not verify the ETag of an upload in parts.
   */
  private Proof requireSameBytes(Optional<String> storedDigest) throws IOException {
    ProvedBody body = new ProvedBody(version.source());
    if (!storedDigest.equals(Optional.of(Metadata.reprDigestOf(body.readSha256())))) {
      throw new OtherObjectException();
    }
    return body.proof();
  }

  /** The {@code Repr-Digest} of what the store has in the place of this version. */
  private Optional<String> storedDigest() throws IOException {
    try (Value there =
        keys.send(
            hasVersions()
                ? Call.ofVersion("HEAD", version.key(), version.place().id().text())
                : Call.ofKey("HEAD", version.key()))) {
      return Optional.of(there.header("Repr-Digest").orElse(""));
    } catch (CommandFailure e) {
      if (!e.hasStatusOf(ErrorCode.NOT_FOUND)) {
        throw e;
      }
      return Optional.empty();
    }
  }
}
