package io.kittenfs.commands.cp;

import io.kittenfs.client.Value;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.StoredFields;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.keys.ValueHeaders;
import io.kittenfs.model.history.GivenTimes;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The copy or move of one value within the cluster. The bytes do not pass through this program. */
record RemoteCopy(RemoteKeys keys, RemoteKeys.Entry source, String target, boolean isMove)
    implements Transfers.Transfer {

  /** The largest value that costs the store less to copy in vain than a request does. */
  private static final long MAX_SMALL_BYTES = 64 << 10;

  @Override
  public String name() {
    return "kv:" + source.key();
  }

  @Override
  public long size() {
    return source.size();
  }

  @Override
  public boolean isNeeded() throws IOException {
    return isMove || (hasTarget() && !isAlreadyCopied(currentTarget()));
  }

  @Override
  public boolean run() throws IOException {
    boolean isCopied = hasTarget() && (tryCopyToNewKey() || copyIfMissing());
    if (isMove) {
      try {
        keys.delete(source);
      } catch (CommandFailure e) {
        throw e.afterPartialWork("copied to kv:" + target + ", but deleting it failed.");
      }
    }
    return isCopied || isMove;
  }

  /** False for the marker of a folder that is copied to the top level, which needs none. */
  private boolean hasTarget() {
    return !target.isEmpty() || !Download.isFolder(source);
  }

  /**
   * Copies a small value in one request, because the target of a move is nearly always new. Returns
   * false after a refusal that {@link #copyIfMissing} may avoid.
   */
  private boolean tryCopyToNewKey() throws IOException {
    if (!isMove || source.size() > MAX_SMALL_BYTES) {
      return false;
    }
    try {
      keys.copy(source, target, Map.of("If-None-Match", "*"), source.times());
      return true;
    } catch (CommandFailure e) {
      if (Stream.of(ErrorCode.PRECONDITION_FAILED, ErrorCode.FORBIDDEN, ErrorCode.DISK_FULL)
          .noneMatch(e::hasStatusOf)) {
        throw e;
      }
      return false;
    }
  }

  /**
   * Copies unless the target has the value. Storing the same value again would push the earlier one
   * out of undo.
   */
  private boolean copyIfMissing() throws IOException {
    Optional<ExistingTarget> present = currentTarget();
    if (isAlreadyCopied(present)) {
      return false;
    }
    GivenTimes times = isMove ? source.times() : GivenTimes.NONE;
    // The undo of a folder restores only older values, so the time of a key must not go back.
    boolean wouldGoBack =
        times.modified().isPresent() && present.isPresent() && !isOlderThanSource(present.get());
    copy(wouldGoBack ? times.withoutModified() : times);
    return true;
  }

  /** The target as a HEAD shows it. Its times have whole seconds. */
  private record ExistingTarget(
      String digest, Map<String, String> fields, Instant modified, Optional<Instant> expires) {}

  /**
   * Reads the current metadata of the target key. Empty if the key does not exist, or if the token
   * may not read it.
   */
  private Optional<ExistingTarget> currentTarget() throws IOException {
    try (Value head = keys.send("HEAD", target)) {
      return Optional.of(
          new ExistingTarget(
              head.header(ValueHeaders.DIGEST).orElse(""),
              StoredFields.of(head),
              head.modifiedAt(),
              head.expiresAt()));
    } catch (CommandFailure e) {
      if (e.hasStatusOf(ErrorCode.NOT_FOUND) || e.hasStatusOf(ErrorCode.FORBIDDEN)) {
        return Optional.empty();
      }
      // A failed HEAD has no body with a reason, so let a listing throw the failure.
      var _ = keys.find(target);
      throw e;
    }
  }

  private boolean isOlderThanSource(ExistingTarget existingTarget) throws IOException {
    Instant limit = source.times().modified().orElseThrow();
    if (!existingTarget.modified().equals(truncatedToSeconds(limit))) {
      return existingTarget.modified().isBefore(limit);
    }
    // The seconds are equal, and a HEAD shows nothing finer. Get the milliseconds from a listing.
    return keys.find(target).flatMap(it -> it.times().modified()).map(limit::isAfter).orElse(true);
  }

  private static Instant truncatedToSeconds(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS);
  }

  private boolean isAlreadyCopied(Optional<ExistingTarget> existingTarget) throws IOException {
    Optional<Instant> expires = isMove ? source.times().expires() : Optional.empty();
    return existingTarget.isPresent()
        && source.hasDigest(existingTarget.get().digest())
        && existingTarget.get().expires().equals(expires.map(RemoteCopy::truncatedToSeconds))
        && existingTarget.get().fields().equals(fieldsOfSource())
        && (!isMove || isConfirmedByListing());
  }

  /** Confirms the copy by a list before its source is deleted; a proxy may cache a HEAD. */
  private boolean isConfirmedByListing() throws IOException {
    return keys.find(target)
        .filter(it -> it.digest().equals(source.digest()))
        .filter(it -> it.times().expires().equals(source.times().expires()))
        .isPresent();
  }

  private Map<String, String> fieldsOfSource() throws IOException {
    try (Value head = keys.send(source.call("HEAD"))) {
      return StoredFields.of(head);
    }
  }

  private void copy(GivenTimes times) throws IOException {
    try {
      keys.copy(source, target, Map.of(), times);
    } catch (CommandFailure e) {
      if (!e.hasStatusOf(ErrorCode.FORBIDDEN) || times.modified().isEmpty()) {
        throw e;
      }
      // A safe_write token may not set an earlier modification time, so copy without it.
      keys.copy(source, target, Map.of(), times.withoutModified());
    }
  }
}
