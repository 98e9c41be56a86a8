package io.kittenfs.commands.accounts;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import io.kittenfs.access.Action;
import io.kittenfs.access.Credential;
import io.kittenfs.api.Token;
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
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The flags that say what a new token or user may do. */
final class RightFlags {
  @Option(
      names = {"--bucket", "--folder"},
      paramLabel = "NAME",
      description = "Limit it to this bucket or folder; may be repeated.")
  private List<String> folders = new ArrayList<>();

  @Option(
      names = "--rights",
      split = ",",
      paramLabel = "RIGHT",
      description = "Of read, write, safe_write and admin; read,write by default.")
  private List<String> rights;

  @Option(
      names = "--grant",
      paramLabel = "ACTIONS:FOLDER",
      description = "Instead of both, such as list,get,put,delete:inbox; may be repeated.")
  private List<String> grants = new ArrayList<>();

  /** The folders that the flags name, each with its slash. */
  List<String> prefixes(ClientCommand command) {
    return Stream.concat(
            folders.stream(), grants.stream().map(text -> text.substring(text.indexOf(':') + 1)))
        .map(folder -> RemoteKeys.folder(command.keyOrFolder(folder)))
        .toList();
  }

  /** Creates the token, with these further fields of {@code POST /tokens}. */
  Token create(ClientCommand command, RemoteKeys keys, Map<String, Object> extraFields)
      throws IOException {
    Map<String, Object> fields = new TreeMap<>(extraFields);
    List<String> prefixes = prefixes(command);
    if (rights != null || grants.isEmpty()) {
      fields.put(
          "rights",
          checkedNames(
              command,
              "--rights",
              Objects.requireNonNullElse(rights, List.of("read", "write")),
              Credential.Right.values()));
    }
    if (!grants.isEmpty()) {
      if (!folders.isEmpty() || !grants.stream().allMatch(text -> text.contains(":"))) {
        throw command.usageError(
            "Write a grant as in --grant list,put:inbox, and leave --bucket out.");
      }
      fields.put(
          "grants",
          IntStream.range(0, grants.size())
              .mapToObj(
                  i ->
                      Map.of(
                          "prefix",
                          prefixes.get(i),
                          "actions",
                          checkedNames(
                              command,
                              "--grant",
                              Splitter.on(',')
                                  .splitToList(
                                      grants.get(i).substring(0, grants.get(i).indexOf(':'))),
                              Action.Verb.values())))
              .toList());
    } else if (!prefixes.isEmpty()) {
      fields.put("prefixes", prefixes);
    }
    for (String prefix : prefixes) {
      command.warnIfNoBucket(keys, prefix, ", so no quota limits this token");
    }
    return keys.ask(
        Call.of("POST", "/tokens").withBody(Body.of(WireJson.write(fields))), Token.class);
  }

  private static List<String> checkedNames(
      ClientCommand command, String flag, List<String> typedNames, WireName[] validNames) {
    List<String> known = Stream.of(validNames).map(WireName::wireName).toList();
    List<String> words = typedNames.stream().map(word -> Ascii.toLowerCase(word.strip())).toList();
    if (!known.containsAll(words)) {
      throw command.usageError(flag + " takes some of " + String.join(", ", known) + ".");
    }
    return words;
  }
}
