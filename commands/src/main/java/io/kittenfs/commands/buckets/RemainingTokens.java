package io.kittenfs.commands.buckets;

import io.kittenfs.api.Token;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.wire.TokenInfo;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** Names the tokens and users whose rights in a deleted bucket would also open a new one. */
final class RemainingTokens {
  private RemainingTokens() {}

  /** The lines to print after the deletion; none if no token names the bucket. */
  static List<String> linesFor(RemoteKeys keys, String bucket) throws IOException {
    List<String> names;
    try {
      names =
          Stream.of(keys.ask("/tokens", TokenInfo[].class))
              .filter(it -> namesBucket(it.token(), bucket))
              .map(RemainingTokens::line)
              .toList();
    } catch (CommandFailure e) {
      if (!e.hasStatusOf(ErrorCode.FORBIDDEN)) {
        throw e;
      }
      return List.of(
          "Tokens for "
              + bucket
              + " stay, and will open a new bucket of this name. An admin can list them with `kittenfs token ls`.");
    }
    return names.isEmpty()
        ? names
        : Stream.concat(
                Stream.of(
                    "These keep their rights in "
                        + bucket
                        + ", and will have them in a new bucket of this name:"),
                names.stream())
            .toList();
  }

  private static boolean namesBucket(Token token, String bucket) {
    return token.prefixes() != null
        && token.prefixes().stream()
            .anyMatch(prefix -> prefix.startsWith(bucket + "/") || bucket.startsWith(prefix));
  }

  private static String line(TokenInfo it) {
    return it.belongsToUser() || it.belongsToPerson()
        ? "  user " + it.token().name()
        : "  token " + it.token().name() + " (" + it.token().id() + ")";
  }
}
