package io.kittenfs.store.keys;

import static io.kittenfs.error.KittenException.invalid;

import com.google.common.base.Suppliers;
import com.google.common.hash.HashCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.keys.DigestClaims;
import io.kittenfs.keys.PutOptions;
import io.kittenfs.model.Checksum;
import io.kittenfs.model.Digests;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.store.blob.ParallelDigest;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.DigestInputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * Checks one body, and the value in it, against the digests in the request's header fields. Used by
 * one thread.
 */
final class DigestCheck implements AutoCloseable {
  private final DigestClaims claims;
  private final Map<DigestClaims.Claim, Supplier<byte[]>> digests = new LinkedHashMap<>();

  private final Supplier<byte[]> sha256;
  private final Optional<HashCode> knownMd5;
  private final boolean wantsMd5;
  private final Optional<Checksum> checksum;
  private final Semaphore digestThreadPermits;

  /** Computes the MD5; null unless the request wants one that is not known already. */
  private ParallelDigest md5;

  private final Supplier<byte[]> md5OfValue = Suppliers.memoize(() -> md5.digest());

  /**
   * @param sha256 returns the SHA-256 of the value, after its last byte
   * @param knownMd5 the MD5 of the value, if the source of the body checks it
   */
  DigestCheck(
      PutOptions options,
      Supplier<byte[]> sha256,
      Optional<HashCode> knownMd5,
      Semaphore digestThreadPermits) {
    this.sha256 = sha256;
    this.knownMd5 = knownMd5;
    this.digestThreadPermits = digestThreadPermits;
    this.claims = options.digests();
    this.wantsMd5 = options.wantsMd5();
    this.checksum = options.fields().requestedChecksumAlgorithm().map(Checksum::of);
  }

  /** Wraps the body to compute its digests. It must be read to its end. */
  InputStream digestingBody(InputStream body) {
    InputStream watched = body;
    for (DigestClaims.Claim claim : claims.ofBody()) {
      watched = new DigestInputStream(watched, startDigest(claim));
    }
    return watched;
  }

  /**
   * Wraps the destination of a body that is itself the value, to compute the body's digests.
   *
   * @param value from {@link #digestingValue}
   */
  OutputStream digestingBody(OutputStream value) {
    OutputStream watched = value;
    for (DigestClaims.Claim claim : claims.ofBody()) {
      if (claim.algorithm().equals("MD5") && md5 != null) {
        digests.put(claim, md5OfValue);
      } else {
        watched = new DigestOutputStream(watched, startDigest(claim));
      }
    }
    return watched;
  }

  /** Wraps the destination of the value to compute its digests. Returns it if all are known. */
  OutputStream digestingValue(OutputStream value) {
    OutputStream watched = checksum.map(sum -> sum.watching(value)).orElse(value);
    for (DigestClaims.Claim claim : claims.ofValue()) {
      if (claim.algorithm().equals("SHA-256")) {
        digests.put(claim, sha256);
      } else {
        watched = new DigestOutputStream(watched, startDigest(claim));
      }
    }
    if (!wantsMd5 || knownMd5.isPresent()) {
      return watched;
    }
    md5 = new ParallelDigest(Digests.of("MD5"), digestThreadPermits);
    Checksum.Sink sink = md5::update;
    return sink.watching(watched);
  }

  private MessageDigest startDigest(DigestClaims.Claim claim) {
    MessageDigest digest = Digests.of(claim.algorithm());
    digests.put(claim, digest::digest);
    return digest;
  }

  /**
   * Compares the digests, once everything has been read.
   *
   * @return the fields of the value, with its MD5 and its checksum if the request wants them
   * @throws KittenException INVALID_REQUEST when a digest differs from the claimed one
   */
  RepresentationFields verify(RepresentationFields fields) {
    digests.forEach((claim, digest) -> {
      byte[] found = digest.get();
      if (!Arrays.equals(found, claim.digest().asBytes())) {
        throw invalid(
            "The received bytes do not match the "
                + claim.field()
                + ": their "
                + claim.algorithm()
                + " is "
                + Base64.getEncoder().encodeToString(found)
                + ". Nothing was stored; send them again.");
      }
    });
    RepresentationFields all =
        wantsMd5
            ? fields.withMd5(knownMd5.orElseGet(() -> HashCode.fromBytes(md5OfValue.get())))
            : fields;
    return checksum.map(sum -> all.withChecksum(sum.result().get())).orElse(all);
  }

  @Override
  public void close() {
    if (md5 != null) {
      md5.release();
    }
  }
}
