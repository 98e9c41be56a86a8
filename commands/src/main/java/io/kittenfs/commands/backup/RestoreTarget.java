package io.kittenfs.commands.backup;

import io.kittenfs.api.ListingEntry;
import io.kittenfs.client.Value;
import io.kittenfs.client.internal.Call;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.selection.KeyVersions;
import io.kittenfs.commands.selection.UndoLimits;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.model.InternalKeys;
import io.kittenfs.model.Key;
import io.kittenfs.model.ObjectLock;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.history.GivenVersion;
import io.kittenfs.wire.KvProtocol;
import java.io.IOException;
import java.io.OutputStream;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** Stores saved values in a cluster, and loses nothing there without consent. Thread-safe. */
final class RestoreTarget {
  private static final int MAX_ATTEMPTS = 8;

  /**
   * How often a value is read before it counts as damaged. A single failure may be caused by the
   * network.
   */
  private static final int READ_ATTEMPTS = 3;

  /** What a restore has done with a value. */
  enum Outcome {
    RESTORED,
    THERE,
    EXPIRED,
    /** A former value that the cluster cannot take. */
    LEFT_OUT
  }

  /** Decides about a change that undo cannot revert. */
  interface Consent {
    /** Throws unless the key may be replaced. */
    void require(String key, String why) throws IOException;
  }

  private final RemoteKeys keys;
  private final KeyVersions versions;
  private final Consent consent;
  private final InstantSource clock;
  private final boolean isOnlyMissing;
  private final boolean isDryRun;

  private volatile boolean hasLostIds;
  private volatile boolean hasLostAuthors;
  private volatile boolean clusterAcceptsAuthors = true;

  /** Empty until a node has reported whether undo is off. */
  private Optional<UndoLimits> undoLimits = Optional.empty();

  private final AtomicLong replacingBytes = new AtomicLong();

  /**
   * @param isOnlyMissing whether keys that have another value are left as they are
   */
  RestoreTarget(
      RemoteKeys keys,
      Consent consent,
      InstantSource clock,
      boolean isOnlyMissing,
      boolean isDryRun) {
    this.keys = keys;
    this.versions = new KeyVersions(keys);
    this.consent = consent;
    this.clock = clock;
    this.isOnlyMissing = isOnlyMissing;
    this.isDryRun = isDryRun;
  }

  /**
   * Stores a value, unless the key has it already: storing it again would push out the value that
   * is kept for undo.
   */
  Outcome store(SavedValue saved) throws IOException {
    Optional<Outcome> withId =
        saved.times().version().isPresent() && !isDryRun ? storeWithId(saved) : Optional.empty();
    if (withId.isPresent()) {
      return withId.get();
    }
    SavedValue value = saved.withoutId();
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      Outcome asNew = putObject(value, Map.of("If-None-Match", "*"));
      if (asNew != Outcome.THERE || isOnlyMissing) {
        return asNew;
      }
      Optional<Outcome> outcome = replace(value);
      if (outcome.isPresent()) {
        return outcome.get();
      }
    }
    throw new CommandFailure("others keep changing it");
  }

  /** Stores a value as a new version. It keeps its author, if the cluster and the token allow. */
  private Outcome putObject(SavedValue value, Map<String, String> condition) throws IOException {
    boolean isRefused = false;
    if (clusterAcceptsAuthors && !InternalKeys.isUploadOrWebhookKey(Key.of(value.key()))) {
      try {
        return put(value.asNewVersionWithAuthor(), KvProtocol.VERSIONS_ROUTE, condition);
      } catch (CommandFailure e) {
        if (e.concernsAllKeys() || !Settings.isNotOffered(e)) {
          throw e;
        }
        isRefused = true;
      }
    }
    Outcome outcome = put(value, "/kv", condition);
    if (isRefused) {
      clusterAcceptsAuthors = false;
    }
    if (outcome == Outcome.RESTORED && !clusterAcceptsAuthors && !value.storedBy().isEmpty()) {
      hasLostAuthors = true;
    }
    return outcome;
  }

  /**
   * Whether any restored value records the restoring token as its author, instead of the token that
   * originally stored it.
   */
  boolean hasLostAuthors() {
    return hasLostAuthors;
  }

  /**
   * Stores a value under its saved version id. Empty if the caller must store it as a new version
   * instead.
   */
  private Optional<Outcome> storeWithId(SavedValue value) throws IOException {
    Outcome outcome = addVersion(value);
    if (outcome == Outcome.LEFT_OUT || (outcome == Outcome.THERE && !existsAndEnsureLock(value))) {
      hasLostIds = true;
    } else if (outcome == Outcome.EXPIRED) {
      var _ = addVersion(value.asExpired());
      return Optional.of(outcome);
    }
    // The key may still be missing, because the cluster may have a later deletion.
    return outcome == Outcome.RESTORED && keys.exists(value.key())
        ? Optional.of(outcome)
        : Optional.empty();
  }

  /** Whether a present value became a new version, because the cluster does not take its id. */
  boolean hasLostIds() {
    return hasLostIds;
  }

  /** Adds a former value to the history of its key. No present value changes. */
  Outcome addFormerValue(SavedValue value) throws IOException {
    GivenVersion place = value.times().version().orElseThrow();
    if (place.kind() == GivenVersion.Kind.HELD && isUndoOff()) {
      return Outcome.LEFT_OUT;
    }
    if (place.kind() != GivenVersion.Kind.MARKER && existsAndEnsureLock(value)) {
      return Outcome.THERE;
    }
    Outcome outcome = isDryRun ? Outcome.RESTORED : addVersion(value);
    return outcome == Outcome.THERE ? Outcome.LEFT_OUT : outcome;
  }

  /**
   * Whether the cluster has a version already. If its lock is weaker there, the saved lock is
   * applied.
   */
  private boolean existsAndEnsureLock(SavedValue value) throws IOException {
    ObjectLock there;
    try (Value head =
        keys.send(
            Call.ofVersion(
                "HEAD", value.key(), value.times().version().orElseThrow().id().text()))) {
      there = ObjectLock.parse(head.header(RepresentationFields.LOCK).orElse(""));
    } catch (CommandFailure e) {
      if (e.concernsAllKeys() || !Settings.isNotOffered(e)) {
        throw e;
      }
      return false;
    }
    if (!isDryRun && !there.atLeast(value.lock()).equals(there)) {
      var _ = put(value, KvProtocol.VERSIONS_ROUTE, Map.of());
    }
    return true;
  }

  /**
   * Stores a value under its version id. Returns {@code THERE} if the key has a value that is in
   * the way.
   */
  private Outcome addVersion(SavedValue value) throws IOException {
    boolean isPresent =
        value
            .times()
            .version()
            .filter(place -> place.kind() == GivenVersion.Kind.VERSION && place.ended().isEmpty())
            .isPresent();
    try {
      return put(
          value, KvProtocol.VERSIONS_ROUTE, isPresent ? Map.of("If-None-Match", "*") : Map.of());
    } catch (CommandFailure e) {
      if (!e.concernsAllKeys()
          && (Settings.isNotOffered(e)
              || e.hasStatusOf(ErrorCode.CONFLICT)
              || (isPresent && e.hasStatusOf(ErrorCode.INVALID_REQUEST)))) {
        return Outcome.LEFT_OUT;
      }
      throw e;
    }
  }

  /**
   * Replaces the present value of a key, with consent if undo would lose something. Empty if the
   * key has changed meanwhile.
   */
  private Optional<Outcome> replace(SavedValue value) throws IOException {
    Map<String, String> condition;
    Optional<String> loss;
    try (Value present = keys.send("HEAD", value.key())) {
      boolean isSame = value.matchesResponse(present);
      if (isSame && isReadable(value.key(), READ_ATTEMPTS)) {
        return Optional.of(Outcome.THERE);
      }
      if (present.header("ETag").isEmpty()) {
        throw new CommandFailure(
            "a proxy has removed its ETag. Set KITTEN_URL to the server itself.");
      }
      condition = Map.of("If-Match", present.etag());
      loss = isSame ? lossByRepair(value.key()) : lossByReplacement(present, value.body().length());
    } catch (CommandFailure e) {
      if (e.hasStatusOf(ErrorCode.NOT_FOUND)) {
        return Optional.empty();
      }
      if (!e.hasStatusOf(ErrorCode.FORBIDDEN)) {
        throw e;
      }
      condition = Map.of();
      loss = Optional.of("this token cannot read what undo keeps");
    }
    if (loss.isPresent()) {
      consent.require(value.key(), loss.get());
    }
    return isDryRun
        ? Optional.of(Outcome.RESTORED)
        : Optional.of(putObject(value, condition)).filter(outcome -> outcome != Outcome.THERE);
  }

  /** Reads the whole value, because a damaged value still has the right header fields. */
  private boolean isReadable(String key, int attempts) throws IOException {
    try (Value present = keys.send("GET", key)) {
      RemoteKeys.copy(present, OutputStream.nullOutputStream());
      return true;
    } catch (CommandFailure e) {
      if (e.concernsAllKeys()
          || e.hasStatusOf(ErrorCode.UNAVAILABLE)
          || e.hasStatusOf(ErrorCode.NOT_FOUND)) {
        throw e;
      }
      return attempts > 1 && isReadable(key, attempts - 1);
    }
  }

  /**
   * Describes what would be lost if an unreadable value were overwritten with its saved copy; empty
   * if nothing would be.
   */
  private Optional<String> lossByRepair(String key) throws IOException {
    return versions
        .undoValueOf(key)
        .filter(former -> !KeyVersions.isHeld(former))
        .map(former -> "it cannot be read, and would displace the earlier version that undo keeps");
  }

  /** Why undo could not bring back the present value of a key after it was replaced. */
  private Optional<String> lossByReplacement(Value present, long newSize) throws IOException {
    long bytes = replacingBytes.addAndGet(newSize);
    if (present.header(KvProtocol.VERSION_ID_HEADER).isPresent()) {
      return Optional.empty();
    }
    if (isUndoOff()) {
      return Optional.of("the store keeps nothing for undo");
    }
    return undoLimits().lacksRoomAfter(bytes)
        ? Optional.of("a nearly full disk has no room for undo")
        : Optional.empty();
  }

  private boolean isUndoOff() throws IOException {
    return undoLimits().isOff().orElseThrow();
  }

  private synchronized UndoLimits undoLimits() throws IOException {
    if (undoLimits.isEmpty()) {
      undoLimits = Optional.of(UndoLimits.of(keys)).filter(it -> it.isOff().isPresent());
    }
    return undoLimits.orElseThrow(() ->
        CommandFailure.unavailable("the server does not tell now whether undo is on. Try again."));
  }

  /**
   * Stores a saved value as the held value of its key. This succeeds only if the cluster has
   * neither a current nor a former value for that key.
   */
  Outcome storeAsHeld(SavedValue value) throws IOException {
    try {
      Optional<ListingEntry> former = versions.undoValueOf(value.key());
      if (former.isPresent()) {
        return value.hasContentOf(former.get()) ? Outcome.THERE : Outcome.LEFT_OUT;
      }
      Outcome outcome =
          isUndoOff() ? Outcome.LEFT_OUT : put(value, SavedValue.HELD_ROUTE, Map.of());
      return outcome == Outcome.THERE ? Outcome.LEFT_OUT : outcome;
    } catch (CommandFailure e) {
      if (!e.concernsAllKeys()
          && (Settings.isNotOffered(e) || e.hasStatusOf(ErrorCode.INVALID_REQUEST))) {
        return Outcome.LEFT_OUT;
      }
      throw e;
    }
  }

  /**
   * Sends a value. A dry run only returns the outcome that a write with the condition "key is new"
   * would have.
   */
  private Outcome put(SavedValue value, String route, Map<String, String> condition)
      throws IOException {
    if (isDryRun) {
      if (value.times().expires().filter(end -> !end.isAfter(clock.instant())).isPresent()) {
        return Outcome.EXPIRED;
      }
      return keys.exists(value.key()) ? Outcome.THERE : Outcome.RESTORED;
    }
    try {
      value.put(keys, route, condition);
      return Outcome.RESTORED;
    } catch (CommandFailure e) {
      if (e.hasStatusOf(ErrorCode.GONE)) {
        return Outcome.EXPIRED;
      }
      if (e.hasStatusOf(ErrorCode.PRECONDITION_FAILED)) {
        return Outcome.THERE;
      }
      throw e;
    }
  }
}
