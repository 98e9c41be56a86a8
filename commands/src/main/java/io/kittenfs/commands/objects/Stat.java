package io.kittenfs.commands.objects;

import io.kittenfs.api.ListingEntry;
import io.kittenfs.client.Value;
import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.CommandContext;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.Display;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.selection.FolderHints;
import io.kittenfs.commands.selection.KeyVersions;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.http.Query;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.ObjectLock;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.wire.KvProtocol;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Parameters;

/** Shows the properties of a key. */
@Command(
    name = "stat",
    description =
        "Shows the size, times, checksum and headers of an object, and the version that undo can bring back.")
public final class Stat extends ClientCommand {
  @Parameters(paramLabel = "kv:KEY", description = "Such as kv:photos/cat.jpg.")
  private String keyArgument;

  public Stat(CommandContext context) {
    super(context);
  }

  @Override
  protected int run(RemoteKeys keys) throws IOException {
    String key = keyOrFolder(keyArgument);
    Optional<String> kept = keptValueOf(keys, key).map(Stat::describe);
    try (Value head = keys.send("HEAD", key)) {
      print(key, head);
    } catch (CommandFailure e) {
      if (e.hasStatusOf(ErrorCode.NOT_FOUND) && kept.isPresent()) {
        throw new CommandFailure(
            e.getMessage() + " Undo keeps " + kept.get() + ".", CommandFailure.NOT_FOUND);
      }
      throw new FolderHints(keys).suggestList(key, e);
    }
    kept.ifPresent(text -> print("Undo", text));
    return ExitCode.OK;
  }

  private void print(String key, Value value) throws CommandFailure {
    String digest =
        value
            .header("Repr-Digest")
            .orElseThrow(
                () -> new CommandFailure("The answer is not that of a store. Check KITTEN_URL."));
    print("Key", key);
    print("Size", Long.toString(value.size()));
    print("Modified", Display.timeInSeconds(value.modifiedAt()));
    value
        .header(KvProtocol.RULE_EXPIRY_HEADER)
        .map(Stat::describeRuleExpiry)
        .or(() -> value.expiresAt().map(Display::timeInSeconds))
        .ifPresent(text -> print("Expires", text));
    print("ETag", value.etag());
    print("SHA-256", Metadata.parseReprDigest(digest).toString());
    for (String name : RepresentationFields.STORED_FIELD_NAMES) {
      value
          .header(name)
          .filter(any -> !name.equals(RepresentationFields.LOCK))
          .ifPresent(text -> print(name, text));
    }
    value
        .header(RepresentationFields.LOCK)
        .map(text -> ObjectLock.parse(text).describe(true))
        .filter(text -> !text.isEmpty())
        .ifPresent(text -> print("Locked", text));
    value.header(KvProtocol.TAGS_WITHHELD_HEADER).ifPresent(any -> print("Hidden", "the tags"));
    value
        .header(KvProtocol.LOCK_WITHHELD_HEADER)
        .ifPresent(any -> print("Hidden", "the retention or the legal hold"));
  }

  private static String describeRuleExpiry(String header) {
    Query parts = new Query(header);
    return Display.timeInSeconds(Instant.parse(parts.get("at").orElseThrow()))
        + ", by the lifecycle rule "
        + parts.get("rule").orElseThrow();
  }

  private void print(String name, String value) {
    out().printf("%-20s %s%n", name + ":", printable(value));
  }

  /** The value that undo keeps for a key; empty also if the token may not list. */
  private static Optional<ListingEntry> keptValueOf(RemoteKeys keys, String key)
      throws IOException {
    try {
      return new KeyVersions(keys).undoValueOf(key);
    } catch (CommandFailure e) {
      if (e.hasStatusOf(ErrorCode.FORBIDDEN) || e.hasStatusOf(ErrorCode.UNAUTHENTICATED)) {
        return Optional.empty();
      }
      throw e;
    }
  }

  private static String describe(ListingEntry keptValue) {
    return "%d bytes from %s, deleted or replaced at %s"
        .formatted(
            keptValue.size(),
            Display.timeInSeconds(keptValue.modifiedAt()),
            Display.timeInSeconds(keptValue.deletedAt()));
  }
}
