package io.kittenfs.commands.legacy;

import io.kittenfs.client.Value;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.StoredFields;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.model.history.GivenTimes;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Moves objects through a server of 1.3.0, which can only copy and delete them. */
public final class OldMoves {
  private OldMoves() {}

  /** Whether a server, or a proxy before it, may have refused a plan because it lacks the route. */
  public static boolean lacksRoute(CommandFailure refusal) {
    return Stream.of(
            ErrorCode.NOT_FOUND,
            ErrorCode.METHOD_NOT_ALLOWED,
            ErrorCode.FORBIDDEN,
            ErrorCode.INVALID_REQUEST)
        .anyMatch(refusal::hasStatusOf);
  }

  /** Copies an object unless the target has it already, and then deletes it. */
  public static void move(RemoteKeys keys, RemoteKeys.Entry source, String target)
      throws IOException {
    Optional<RemoteKeys.Entry> present = findIfAllowed(keys, target);
    if (present.isEmpty() || !isSameObject(keys, source, present.get())) {
      boolean wouldGoBack =
          present
              .flatMap(it -> it.times().modified())
              .filter(time -> !time.isBefore(source.times().modified().orElse(time)))
              .isPresent();
      copy(keys, source, target, wouldGoBack ? source.times().withoutModified() : source.times());
    }
    try {
      keys.delete(source);
    } catch (CommandFailure e) {
      throw e.afterPartialWork("copied to kv:" + target + ", but deleting it failed.");
    }
  }

  private static Optional<RemoteKeys.Entry> findIfAllowed(RemoteKeys keys, String key)
      throws IOException {
    try {
      return keys.find(key);
    } catch (CommandFailure e) {
      if (!e.hasStatusOf(ErrorCode.FORBIDDEN)) {
        throw e;
      }
      return Optional.empty();
    }
  }

  private static boolean isSameObject(RemoteKeys keys, RemoteKeys.Entry one, RemoteKeys.Entry other)
      throws IOException {
    if (!one.digest().equals(other.digest())
        || !one.times().expires().equals(other.times().expires())) {
      return false;
    }
    try (Value first = keys.send(one.call("HEAD"));
        Value second = keys.send(other.call("HEAD"))) {
      return !RemoteKeys.isDamaged(second)
          && StoredFields.of(first).equals(StoredFields.of(second));
    }
  }

  private static void copy(
      RemoteKeys keys, RemoteKeys.Entry source, String target, GivenTimes times)
      throws IOException {
    try {
      keys.copy(source, target, Map.of(), times);
    } catch (CommandFailure e) {
      if (!e.hasStatusOf(ErrorCode.FORBIDDEN) || times.modified().isEmpty()) {
        throw e;
      }
      // A safe_write token may not set an earlier modification time.
      keys.copy(source, target, Map.of(), times.withoutModified());
    }
  }
}
