package io.kittenfs.app.minio.drives;

import com.google.common.collect.Multimaps;
import com.google.common.hash.Funnels;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kittenfs.app.imports.Findings;
import io.kittenfs.app.imports.Loss;
import io.kittenfs.app.imports.Proof;
import io.kittenfs.app.imports.RecordedDigest;
import io.kittenfs.app.imports.SourceVersion;
import io.kittenfs.app.minio.drives.XlMeta.Layout;
import io.kittenfs.app.minio.drives.XlMeta.Shard;
import io.kittenfs.app.minio.drives.XlMeta.Version;
import io.kittenfs.model.RepresentationFields;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A version with its shards on all drives. Its last block is written only after all its bytes were
 * verified.
 *
 * @param mayHaveRandomParts whether the operator has said that the ETags of parts may be random
 */
public record MinioVersion(
    Version facts, List<Shard> shards, State state, boolean mayHaveRandomParts)
    implements SourceVersion {
  /**
   * Whether enough drives have the version for MinIO to serve it, as decided by the {@link Quorum}.
   */
  enum State {
    SERVED,
    /** The version may exist, but too few drives have it. */
    IN_DOUBT,
    REMNANT
  }

  /** With {@code --no-compat}, MinIO returns a random UUID as the ETag. */
  private static final String UUID_AS_ETAG = ".{12}4...[89ab].{15}";

  public MinioVersion withRandomParts() {
    return new MinioVersion(facts, shards, state, true);
  }

  @Override
  public boolean isMarker() {
    return facts.layout().isEmpty();
  }

  @Override
  public boolean isNull() {
    return facts.id().equals(XlMeta.NULL_VERSION_ID);
  }

  @Override
  public long size() {
    return facts.size();
  }

  @Override
  public long nanos() {
    return facts.nanos();
  }

  /** The header fields that this version keeps in KittenFS. */
  public RepresentationFields fields(String key, Findings findings) {
    return MinioHeaders.of(name(key), facts, findings);
  }

  @Override
  public String name(String key) {
    return key + (isNull() ? "" : " (version " + facts.id() + ")");
  }

  /**
   * Throws if this version cannot be read: too few drives agree on it, it is encrypted, compressed
   * or in another storage tier, or too many of its part files are missing.
   */
  @Override
  public void requireReadable() throws Loss.LossException {
    if (state != State.SERVED) {
      throw Loss.DAMAGED.because("too few drives agree on it.");
    }
    Map<String, String> internal = facts.internal();
    if (internal.keySet().stream().anyMatch(name -> name.contains("encrypt"))) {
      throw Loss.ENCRYPTED.because("only MinIO can decrypt it.");
    }
    if (internal.containsKey("x-minio-internal-compression")) {
      throw Loss.COMPRESSED.because("MinIO has compressed it.");
    }
    if (internal.getOrDefault("x-minio-internal-transition-status", "").equals("complete")) {
      throw Loss.TIERED.because("its bytes are in another store.");
    }
    if (size() > 0) {
      for (Map.Entry<Long, Long> part : layout().parts().entrySet()) {
        if (part.getValue() > 0) {
          requireFiles(part.getKey());
        }
      }
    }
  }

  private void requireFiles(long partNumber) throws Loss.LossException {
    int found = 0;
    Path missing = null;
    for (Shard shard : shardsWithoutSymlinks()) {
      if (shard.inlineAt().isEmpty()
          && !Files.isRegularFile(shard.fileOf(partNumber), LinkOption.NOFOLLOW_LINKS)) {
        missing = shard.fileOf(partNumber);
      } else if (++found == layout().dataShards()) {
        return;
      }
    }
    throw BlockReader.tooFewShards(
        layout(), missing == null ? "its directory is a link." : missing + " is missing.");
  }

  private List<Shard> shardsWithoutSymlinks() {
    return shards.stream()
        .filter(shard -> shard.inlineAt().isPresent() || !Files.isSymbolicLink(shard.directory()))
        .toList();
  }

  private Layout layout() {
    return facts.layout().orElseThrow();
  }

  byte[] bytes() throws IOException {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    copyTo(all);
    return all.toByteArray();
  }

  @CanIgnoreReturnValue
  @Override
  public Proof copyTo(OutputStream out) throws IOException {
    if (size() == 0) {
      return Proof.DIGEST;
    }
    List<RecordedDigest> digests = digests();
    List<RecordedDigest.Comparison> comparisons =
        digests.stream().map(digest -> digest.compare(layout().parts().values())).toList();
    OutputStream compared = RecordedDigest.streamInto(comparisons);
    boolean mustMatch = digests.stream().anyMatch(digest -> !mayBeRandom(digest));
    boolean hasWitness = !mustMatch;
    BlockReader blocks = blocks();
    while (blocks.next()) {
      blocks.writeTo(compared);
      if (!mustMatch && !blocks.compareWithParity()) {
        hasWitness = false;
      }
      if (blocks.hasNext()) {
        blocks.writeTo(out);
      }
    }
    boolean matches = comparisons.stream().anyMatch(RecordedDigest.Comparison::matches);
    if (mustMatch && !matches) {
      throw Loss.DAMAGED.because(
          "its bytes do not match the ETag or checksum that MinIO recorded."
              + (digests.stream().allMatch(it -> it.parts() > 0 && it.algorithm().equals("md5"))
                  ? " If MinIO ran with --no-compat, see the manual."
                  : ""));
    }
    blocks.writeTo(out);
    return matches ? Proof.DIGEST : hasWitness ? Proof.PARITY : Proof.NONE;
  }

  /**
   * The SHA-256 of the bytes that result from joining the shards by the numbers that their drives
   * have recorded. Empty if these numbers are right.
   */
  public Optional<HashCode> sha256WithWrongShardOrder() throws IOException {
    if (size() == 0 || shards.stream().allMatch(it -> it.number() == it.recordedNumber())) {
      return Optional.empty();
    }
    List<Integer> order =
        IntStream.rangeClosed(1, layout().dataShards()).mapToObj(this::trueShardNumber).toList();
    Hasher hasher = Hashing.sha256().newHasher();
    BlockReader blocks = blocks();
    while (blocks.next()) {
      blocks.writeTo(Funnels.asOutputStream(hasher), order);
    }
    return Optional.of(hasher.hash());
  }

  /**
   * The true number of the shard that a drive has recorded under this number. A drive that has
   * failed since is assumed to have recorded its position, as the others have.
   */
  private int trueShardNumber(int number) {
    return shards.stream()
        .filter(shard -> shard.recordedNumber() == number)
        .findFirst()
        .map(Shard::number)
        .orElse(layout().distribution().get(number - 1));
  }

  private BlockReader blocks() {
    return new BlockReader(
        layout(), Multimaps.index(shardsWithoutSymlinks(), Shard::number), size());
  }

  private List<RecordedDigest> digests() {
    return Stream.concat(
            RecordedDigest.ofEtag(facts.etag()).stream(),
            RecordedDigest.ofChecksum(MinioHeaders.checksum(facts)).stream())
        .filter(digest -> digest.parts() == 0 || digest.parts() == layout().parts().size())
        .toList();
  }

  /**
   * Whether an ETag may be random instead of an MD5. Some versions of MinIO add "-1" to a random
   * ETag, which then looks like that of an upload in one part. Only a real multipart upload has the
   * internal header {@code x-minio-internal-actual-size}.
   */
  private boolean mayBeRandom(RecordedDigest digest) {
    return digest.algorithm().equals("md5")
        && (facts.etag().matches(UUID_AS_ETAG)
            || (mayHaveRandomParts && digest.parts() > 0)
            || (digest.parts() == 1
                && !facts.internal().containsKey("x-minio-internal-actual-size")));
  }
}
