package io.kittenfs.kv.move;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.google.common.collect.Iterators;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kittenfs.access.Credential;
import io.kittenfs.access.http.AccessControl;
import io.kittenfs.access.http.KeyActions;
import io.kittenfs.access.http.SideActions;
import io.kittenfs.api.ListingEntry;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.error.PreconditionFailedException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.request.EntityTags;
import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.keys.CopiedValues;
import io.kittenfs.keys.CopySteps;
import io.kittenfs.keys.KeyCall;
import io.kittenfs.keys.KeyOutcome;
import io.kittenfs.keys.PutOptions;
import io.kittenfs.keys.ReadOptions;
import io.kittenfs.keys.ReadSource;
import io.kittenfs.keys.ValueInfo;
import io.kittenfs.keys.WriteResult;
import io.kittenfs.kv.request.DeletionId;
import io.kittenfs.kv.request.WriteHeaders;
import io.kittenfs.model.BucketName;
import io.kittenfs.model.IdempotencyKey;
import io.kittenfs.model.Key;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.bucket.Versioning;
import io.kittenfs.model.event.EventType;
import io.kittenfs.model.history.GivenTimes;
import io.kittenfs.model.history.Removal;
import io.kittenfs.wire.UpgradeGate;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

/** Moves objects for one request. */
public final class KeyMover {
  /** A larger value takes long enough to copy that its tags and its expiry are checked again. */
  private static final long MAX_SMALL_BYTES = 64 << 10;

  private final Exchange exchange;
  private final ClusterKeys keys;
  private final AccessControl control;
  private final UpgradeGate upgrade;
  private final Optional<Credential> token;
  private final String author;
  private final DeletionId deletion;

  /**
   * The answer to a move.
   *
   * @param key the source
   * @param status 201 if the target is new, otherwise 200
   * @param etag of the target
   * @param restored whether the source has got its former value back; null unless that was asked
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Moved(String key, int status, String etag, Boolean restored) {}

  private record Target(boolean isNew, String etag) {}

  public KeyMover(Exchange exchange, ClusterKeys keys, AccessControl control, UpgradeGate upgrade) {
    this.exchange = exchange;
    this.keys = keys;
    this.control = control;
    this.upgrade = upgrade;
    this.token = control.tokenOf(exchange);
    this.author = WriteHeaders.author(exchange);
    this.deletion = DeletionId.of(exchange);
  }

  /**
   * Adds the write of a move's target to the access log, and checks the rights. Call this on the
   * thread of the request; the result runs the move on any thread.
   */
  public Supplier<Moved> prepare(KeyMove move, Optional<IdempotencyKey> once) {
    IntConsumer status = exchange.notes().noteListedKey("PUT", move.to().text(), "");
    try {
      requireRights(move);
    } catch (KittenException e) {
      status.accept(e.code().status());
      throw e;
    }
    return () -> {
      Target target;
      try {
        target = store(move, once);
      } catch (KittenException e) {
        status.accept(e.code().status());
        throw e;
      }
      int code = target.isNew() ? 201 : 200;
      status.accept(code);
      boolean isRestored = vacate(move, once);
      return new Moved(
          move.from().text(), code, target.etag(), move.restores() ? isRestored : null);
    };
  }

  private void requireRights(KeyMove move) {
    require(KeyActions.GET, move.from());
    require(KeyActions.of("DELETE"), move.from());
    require(KeyActions.of("PUT"), move.to());
    control.history().refusePastBucket(move.from().text());
    control.history().refusePastBucket(move.to().text());
    token.ifPresent(it -> control.bucketCreation().refuseIfDenied(it, move.to().text()));
    if (move.restores()) {
      require(KeyActions.WRITE, move.from());
      control.requireOwnHistory(exchange, move.from().text());
      if (holds(move.from())) {
        throw new KittenException(
            ErrorCode.FORBIDDEN, "The right safe_write allows no undo. Nothing was changed.");
      }
    }
  }

  private void require(KeyActions actions, Key key) {
    token.ifPresent(it ->
        actions
            .all()
            .forEach(action -> control.require(it, action, key.text(), actions.isForKey())));
  }

  private boolean may(KeyActions actions, Key key) {
    return token.stream()
        .allMatch(it ->
            actions.all().stream()
                .allMatch(action -> it.grants().allow(action, key.text(), actions.isForKey())));
  }

  private boolean holds(Key key) {
    return token.filter(it -> it.grants().holdFormerValueOf(key.text())).isPresent();
  }

  private Target store(KeyMove move, Optional<IdempotencyKey> once) {
    Precondition condition =
        move.replaced()
            .map(etag ->
                etag.equals(KeyMove.ANY) ? new Precondition.None() : Precondition.matching(etag))
            .orElseGet(Precondition.Absent::new);
    List<String> request = List.of(move.from().text(), move.etag(), move.replaced().orElse(""));
    ChangeOptions change =
        new ChangeOptions(
            condition,
            once.map(key -> key.forCopy(request)),
            holds(move.to()),
            author,
            EventType.COPY);
    try {
      return copy(move, change, once);
    } catch (KittenException e) {
      return earlierTarget(move, change, once, e);
    }
  }

  private Target copy(KeyMove move, ChangeOptions change, Optional<IdempotencyKey> once) {
    ValueInfo source =
        CopySteps.source(
            keys,
            move.from(),
            ReadOptions.NONE.matching(new EntityTags(false, List.of(move.etag()))));
    Optional<ValueInfo> present = move.replaced().flatMap(any -> keys.head(move.to()));
    // When an interrupted move is repeated, a second write would push the replaced value out of
    // undo.
    if (change.condition() instanceof Precondition.None
        && may(KeyActions.GET, move.to())
        && present.filter(it -> !it.isDamaged() && isSameObject(it, source)).isPresent()) {
      return new Target(false, present.get().etag());
    }
    WriteResult written =
        restoreOriginal(move, source, once)
            .orElseGet(() ->
                keys.put(
                    move.to(),
                    options(move, source, present).withChange(change),
                    new CopiedValues(keys).add(move.from(), source)));
    // A change of the tags or of the expiry keeps the ETag, so the deletion would not notice it.
    afterCopy(
        move,
        () -> {
          Optional<ValueInfo> now =
              source.size() > MAX_SMALL_BYTES ? unchangedSource(move) : Optional.of(source);
          Optional<Instant> end = written.expires().map(it -> it.truncatedTo(ChronoUnit.SECONDS));
          if (!now.stream()
              .allMatch(it -> hasSameProperties(it, source) && it.expires().equals(end))) {
            throw changedMeanwhile();
          }
          return now;
        });
    return new Target(written.isNew() || move.replaced().isEmpty(), written.etag());
  }

  /** Whether a move is an undo that may find its object among the old versions of its target. */
  private boolean mayRestoreOriginal(KeyMove move) {
    return move.isBack()
        && move.replaced().isEmpty()
        && upgrade.isOpen()
        && control.rules().of(move.to().text()).versioning() == Versioning.ENABLED
        && !holds(move.to())
        && may(KeyActions.GET, move.to())
        && may(KeyActions.WRITE, move.to());
  }

  /** Brings back the version that a move has left behind. Unlike a copy, that takes no room. */
  private Optional<WriteResult> restoreOriginal(
      KeyMove move, ValueInfo source, Optional<IdempotencyKey> once) {
    if (!mayRestoreOriginal(move)) {
      return Optional.empty();
    }
    ChangeOptions change =
        new ChangeOptions(
            new Precondition.Absent(), once.map(key -> key.forBatchLine(2)), false, author);
    return MoveSources.lastDeletedVersion(keys, move.to())
        .filter(id ->
            keys.head(
                    move.to(),
                    ReadOptions.NONE.withSource(new ReadSource.Version(Optional.of(id), true)))
                .filter(old -> !old.isDamaged() && isSameObject(old, source))
                .isPresent())
        .flatMap(id -> keys.restore(move.to(), change, Optional.of(id)));
  }

  /** The target of an earlier attempt at a move whose source is gone. Otherwise throws. */
  private Target earlierTarget(
      KeyMove move, ChangeOptions change, Optional<IdempotencyKey> once, KittenException failure) {
    try {
      return targetOf(CopySteps.earlierResult(keys, move.to(), change, failure));
    } catch (KittenException e) {
      // That attempt may have found the object at the target or among its versions, and so
      // written no copy.
      boolean isDeleted =
          (change.condition() instanceof Precondition.None || mayRestoreOriginal(move))
              && once.isPresent()
              && (e.code() == ErrorCode.NOT_FOUND || e.code() == ErrorCode.PRECONDITION_FAILED)
              && unchangedSource(move).isEmpty()
              && wasVacated(move, once);
      if (!isDeleted) {
        throw e;
      }
      return new Target(
          move.replaced().isEmpty(), keys.head(move.to()).map(ValueInfo::etag).orElse(null));
    }
  }

  /**
   * Repeats the last step of a move whose source has changed, so only a remembered one succeeds.
   */
  private boolean wasVacated(KeyMove move, Optional<IdempotencyKey> once) {
    KeyCall.Undo restore = new KeyCall.Undo(move.from(), ofSource(move, once, 0), Optional.empty());
    return (move.restores()
            && KeyOutcome.attempt(() -> keys.run(restore)) instanceof KeyOutcome.Written)
        || KeyOutcome.attempt(() -> keys.run(deletion(move, once))) instanceof KeyOutcome.Removed;
  }

  private static Target targetOf(WriteResult written) {
    return new Target(written.isNew(), written.etag());
  }

  private static boolean isSameObject(ValueInfo one, ValueInfo other) {
    return one.digest().isPresent()
        && one.digest().equals(other.digest())
        && hasSameProperties(one, other);
  }

  private static boolean hasSameProperties(ValueInfo one, ValueInfo other) {
    return one.expires().equals(other.expires()) && movingFields(one).equals(movingFields(other));
  }

  private static RepresentationFields movingFields(ValueInfo value) {
    return value.fields().withoutLock().without(RepresentationFields.ARRIVED_AT);
  }

  private PutOptions options(KeyMove move, ValueInfo source, Optional<ValueInfo> present) {
    SideActions.requireForInheritedTags(
        source.fields(),
        move.from(),
        move.to(),
        (action, key) -> require(KeyActions.forKey(action), key));
    if (source.expires().isPresent()) {
      require(KeyActions.WRITE, move.to());
    }
    // A head has only whole seconds.
    Optional<ListingEntry> exact =
        source.expires().isPresent() || move.modified().isEmpty()
            ? lookUp(move.from())
            : Optional.empty();
    Instant modified =
        move.modified().or(() -> exact.map(ListingEntry::modifiedAt)).orElse(source.modified());
    // The undo of a folder restores only older values, so the time of a key must not go back.
    boolean keepsTime =
        !holds(move.to()) && present.stream().allMatch(it -> isOlder(move.to(), it, modified));
    return PutOptions.of(movingFields(source))
        .withDigest(source.digest())
        .withTimes(
            new GivenTimes(
                Optional.of(modified).filter(any -> keepsTime),
                source.expires().map(end -> exact.map(ListingEntry::expiresAt).orElse(end))))
        .withOverdraws(upgrade.isOpen() && mayOverdraw(move, source));
  }

  private Optional<ListingEntry> lookUp(Key key) {
    return Optional.ofNullable(
        Iterators.getNext(MoveSources.ofKeys(keys, List.of(key.text())), null));
  }

  private boolean isOlder(Key key, ValueInfo value, Instant time) {
    return value.modified().equals(time.truncatedTo(ChronoUnit.SECONDS))
        ? lookUp(key).stream().allMatch(it -> it.modifiedAt().isBefore(time))
        : value.modified().isBefore(time);
  }

  /** Whether the deletion of the source will give the room back, or an undo returns to a bucket. */
  private boolean mayOverdraw(KeyMove move, ValueInfo source) {
    if (holds(move.from()) || holds(move.to())) {
      return false;
    }
    return BucketName.of(move.from()).equals(BucketName.of(move.to()))
        ? !KeyMove.leavesVersion(
            control.rules().of(move.from().text()).versioning(),
            source.version().filter(it -> !it.id().isNull()).isPresent())
        : move.isBack() && may(KeyActions.WRITE, move.to());
  }

  private Optional<ValueInfo> unchangedSource(KeyMove move) {
    return keys.head(move.from()).filter(it -> it.matchesEtag(move.etag()));
  }

  /** Deletes the source. Returns whether it has got its former value back instead. */
  private boolean vacate(KeyMove move, Optional<IdempotencyKey> once) {
    return afterCopy(
        move,
        () -> {
          if (move.restores()
              && keys.restore(move.from(), ofSource(move, once, 0), Optional.empty()).isPresent()) {
            return true;
          }
          if (!keys.run(deletion(move, once)).hasChanged()) {
            throw changedMeanwhile();
          }
          return false;
        });
  }

  private KeyCall.Delete deletion(KeyMove move, Optional<IdempotencyKey> once) {
    return new KeyCall.Delete(
        move.from(), ofSource(move, once, 1), deletion.addTo(Removal.OF_PRESENT_VALUE));
  }

  private ChangeOptions ofSource(KeyMove move, Optional<IdempotencyKey> once, int changeNumber) {
    return new ChangeOptions(
        Precondition.matching(move.etag()),
        once.map(key -> key.forBatchLine(changeNumber)),
        holds(move.from()),
        author);
  }

  private static KittenException changedMeanwhile() {
    return new PreconditionFailedException(Optional.empty());
  }

  /** Runs a step after the copy. Its failure must not claim that nothing was stored. */
  @CanIgnoreReturnValue
  private static <T> T afterCopy(KeyMove move, Supplier<T> step) {
    try {
      return step.get();
    } catch (KittenException e) {
      String copied = "The object was copied to " + move.to() + ", but ";
      if (e.code() == ErrorCode.PRECONDITION_FAILED) {
        throw new KittenException(
            ErrorCode.CONFLICT, copied + "the original has changed meanwhile. Check both.", e);
      }
      boolean isOutage = e.code().status() >= 500 && e.code().status() != 507;
      throw new KittenException(
          isOutage ? ErrorCode.OUTCOME_UNKNOWN : ErrorCode.CONFLICT,
          copied
              + "deleting the original failed. "
              + e.getMessage().replaceAll(" Nothing was \\w+\\.", ""),
          e);
    }
  }
}
