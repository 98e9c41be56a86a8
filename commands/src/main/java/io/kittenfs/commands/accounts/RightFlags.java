package io.kittenfs.commands.accounts;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import com.google.common.collect.Maps;
import com.google.common.collect.Streams;
import io.kittenfs.access.Action;
import io.kittenfs.access.Credential.Right;
import io.kittenfs.access.Grant.PrefixAndVerbs;
import io.kittenfs.access.OwnRights;
import io.kittenfs.client.Body;
import io.kittenfs.client.internal.Call;
import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.text.WireName;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The flags that say what a token or a user may do. */
final class RightFlags {
  @Option(
      names = "--bucket",
      paramLabel = "NAME",
      description = "The bucket or folder to which the rights apply; may be repeated.")
  private List<String> folders = new ArrayList<>();

  @Option(
      names = "--rights",
      split = ",",
      paramLabel = "RIGHT",
      description = "Any of read, write, safe_write and admin. The default is read,write.")
  private List<String> rights;

  @Option(
      names = "--grant",
      paramLabel = "ACTIONS:FOLDER",
      description =
          "Allow only these actions in a folder, such as list,get:inbox. Use it instead of --bucket and --rights; may be repeated.")
  private List<String> grants = new ArrayList<>();

  /** The folders that the flags name, each with its slash. */
  List<String> prefixes(ClientCommand command) {
    return Stream.concat(
            folders.stream(), grants.stream().map(text -> text.substring(text.indexOf(':') + 1)))
        .map(folder -> prefix(command, folder))
        .toList();
  }

  private static String prefix(ClientCommand command, String folder) {
    if (folder.matches("[^/]*,[^/]*")) {
      throw command.usageError(
          "No bucket has a comma in its name. Repeat the flag for each bucket, or end the name of a folder with a slash.");
    }
    return RemoteKeys.folder(command.keyOrFolder(folder));
  }

  /** Whether the flags name a bucket or a folder. */
  boolean nameFolders() {
    return !folders.isEmpty() || !grants.isEmpty();
  }

  /** Whether any of the flags was given. */
  boolean areGiven() {
    return nameFolders() || rights != null;
  }

  /** The rights of {@code --rights}, or its default. */
  List<Right> rights(ClientCommand command) {
    return parseNames(
        command,
        "--rights",
        Objects.requireNonNullElse(rights, List.of("read", "write")),
        Right.values());
  }

  /** The grants of {@code --grant}. */
  private List<PrefixAndVerbs> grants(ClientCommand command) {
    if (!folders.isEmpty() || !grants.stream().allMatch(text -> text.contains(":"))) {
      throw command.usageError(
          "Write a grant as in --grant list,put:inbox, and leave --bucket out.");
    }
    return Streams.zip(
            prefixes(command).stream(),
            grants.stream(),
            (prefix, text) ->
                new PrefixAndVerbs(
                    prefix,
                    parseNames(
                        command,
                        "--grant",
                        Splitter.on(',').splitToList(text.substring(0, text.indexOf(':'))),
                        Action.Verb.values())))
        .toList();
  }

  /** One grant for each bucket or folder that the flags name. */
  List<PrefixAndVerbs> asGrants(ClientCommand command) {
    if (grants.isEmpty()) {
      List<Action.Verb> verbs = OwnRights.verbsOf(rights(command));
      return prefixes(command).stream().map(prefix -> new PrefixAndVerbs(prefix, verbs)).toList();
    }
    if (rights != null) {
      throw command.usageError("A grant names its own actions. Leave --rights out.");
    }
    return grants(command);
  }

  /**
   * The fields of {@code POST /tokens} that give these rights; for all keys if no flag names a
   * folder.
   */
  Map<String, Object> fields(ClientCommand command) {
    Map<String, Object> fields = new TreeMap<>();
    List<String> prefixes = prefixes(command);
    if (rights != null || grants.isEmpty()) {
      fields.put("rights", rights(command));
    }
    if (!grants.isEmpty()) {
      fields.put("grants", grants(command));
    } else if (!prefixes.isEmpty()) {
      fields.put("prefixes", prefixes);
    }
    return fields;
  }

  /** The grant that gives these rights in all buckets. */
  PrefixAndVerbs grantForAllBuckets(ClientCommand command) {
    return new PrefixAndVerbs("", OwnRights.verbsOf(rights(command)));
  }

  /** Creates a token with these fields of {@code POST /tokens}. */
  <T> T create(
      ClientCommand command, RemoteKeys keys, Map<String, Object> fields, Class<T> answerType)
      throws IOException {
    warnOfMissingBuckets(command, keys);
    return keys.ask(
        Call.of("POST", "/tokens").withBody(Body.of(WireJson.write(fields))), answerType);
  }

  void warnOfMissingBuckets(ClientCommand command, RemoteKeys keys) throws IOException {
    for (String prefix : prefixes(command)) {
      command.warnIfNoBucket(keys, prefix, ", so it has no quota");
    }
  }

  private static <T extends WireName> List<T> parseNames(
      ClientCommand command, String flag, List<String> typedNames, T[] values) {
    Map<String, T> known = Maps.uniqueIndex(List.of(values), WireName::wireName);
    List<String> words = typedNames.stream().map(word -> Ascii.toLowerCase(word.strip())).toList();
    if (!known.keySet().containsAll(words)) {
      throw command.usageError(flag + " takes some of " + String.join(", ", known.keySet()) + ".");
    }
    return words.stream().map(known::get).toList();
  }
}
