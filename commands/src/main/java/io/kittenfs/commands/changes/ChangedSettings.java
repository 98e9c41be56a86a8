package io.kittenfs.commands.changes;

import com.google.common.collect.Maps;
import io.kittenfs.api.Token;
import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.model.BucketName;
import io.kittenfs.model.Key;
import io.kittenfs.wire.BucketInfo;
import io.kittenfs.wire.KvProtocol;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reports the settings and tokens that an attacker may have changed, since an undo restores only
 * objects.
 */
record ChangedSettings(ClientCommand command, RemoteKeys keys) {

  /**
   * Prints the settings of a folder's bucket that were changed after a time, and the newer tokens.
   */
  void report(String folder, Instant time) throws IOException {
    Optional<String> bucket =
        Optional.of(folder)
            .filter(Key::isWithinMaxLength)
            .filter(it -> !it.isEmpty())
            .map(Key::of)
            .flatMap(BucketName::of);
    if (bucket.isPresent()) {
      List<String> changed =
          read(KvProtocol.BUCKETS_ROUTE + "/" + bucket.get(), BucketInfo.class)
              .map(BucketInfo::settingsChangedAt)
              .stream()
              .flatMap(times -> Maps.filterValues(times, time::isBefore).keySet().stream())
              .map(name -> name.replace('_', ' '))
              .toList();
      if (!changed.isEmpty()) {
        command
            .messages()
            .printf(
                "Changed since then, and not put back: %s. Check them with `kittenfs bucket info %s`.%n",
                String.join(", ", changed), bucket.get());
      }
    }
    List<String> tokens =
        read("/tokens", Token[].class).stream()
            .flatMap(Stream::of)
            .filter(token -> token.createdAt() != null && !token.createdAt().isBefore(time))
            .map(Token::name)
            .toList();
    if (!tokens.isEmpty()) {
      command
          .messages()
          .printf(
              "Tokens created since then: %s. Check them with `kittenfs token ls`.%n",
              ClientCommand.printable(String.join(", ", tokens)));
    }
  }

  /** The document at a path; empty if the store has none, or this token may not read it. */
  private <T> Optional<T> read(String path, Class<T> type) throws IOException {
    try {
      return Optional.of(keys.ask(path, type));
    } catch (CommandFailure e) {
      if (e.isTransient()) {
        command
            .messages()
            .println("It is unknown whether settings have changed since then. " + e.getMessage());
      }
      return Optional.empty();
    }
  }
}
