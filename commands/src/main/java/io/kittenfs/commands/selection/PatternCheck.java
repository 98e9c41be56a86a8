package io.kittenfs.commands.selection;

import com.google.common.base.Splitter;
import com.google.common.collect.Streams;
import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.error.ErrorCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import picocli.CommandLine.ParameterException;

/**
 * Refuses {@code --exclude} patterns that begin with the name or path of the source folder itself,
 * as they would for tar or rsync. Here, patterns are matched against paths relative to that folder,
 * so such a pattern would exclude nothing. Before a permanent deletion, it refuses any pattern that
 * excludes nothing.
 */
public record PatternCheck(ClientCommand command, RemoteKeys keys, Selection selection) {
  /**
   * Checks the patterns against the sources of a command.
   *
   * @param sources kv:KEY, or a local path
   */
  public void requireRelativePatterns(List<String> sources) throws IOException {
    requireRelativePatterns(sources, sources);
  }

  /**
   * Checks the patterns of a command whose patterns also protect what is in its target.
   *
   * @param sourcesAndTarget the sources and that target
   */
  public void requireRelativePatterns(List<String> sources, List<String> sourcesAndTarget)
      throws IOException {
    for (ExcludePattern pattern : selection.excludePatterns()) {
      for (String place : sourcesAndTarget) {
        Optional<String> below = patternRelativeTo(pattern, place);
        // The pattern is valid after all if a source has a subfolder with that name, such as
        // photos/photos/.
        if (below.isPresent() && !anyHasFolder(sources, pattern.segments().get(0))) {
          throw refusal(pattern, place, below.get());
        }
        if (sources.size() > 1 && matchesFolderItself(pattern, place)) {
          throw command.usageError(
              ClientCommand.printable(
                  "--exclude %s applies only below %s, not to that folder itself. Nothing was changed. Do not name the folder."
                      .formatted(pattern.text(), place)));
        }
      }
    }
  }

  /**
   * Refuses a pattern that matches no object and no former version, since it may be misspelled.
   * Empty folders have nothing to lose, so any pattern will do for them.
   *
   * @param keysOrFolders what the command will delete permanently; a folder has its slash
   */
  public void requireEachPatternMatches(List<String> keysOrFolders) throws IOException {
    for (ExcludePattern pattern : selection.excludePatterns()) {
      if (!hasAny(keysOrFolders, pattern::matches) && hasAny(keysOrFolders, _ -> true)) {
        throw command.usageError(
            ClientCommand.printable(
                "--exclude %s matches no object, so nothing was deleted. Correct the pattern, or add --ignore-unmatched."
                    .formatted(ClientCommand.quoted(pattern.text()))));
      }
    }
  }

  private boolean hasAny(List<String> keysOrFolders, Predicate<String> relativeName)
      throws IOException {
    for (String place : keysOrFolders) {
      Predicate<String> isMatch = key -> relativeName.test(Selection.relativeName(key, place));
      if (place.endsWith("/")
          ? new KeyVersions(keys).hasAny(place, entry -> isMatch.test(entry.key()))
          : isMatch.test(place)) {
        return true;
      }
    }
    return false;
  }

  private ParameterException refusal(
      ExcludePattern pattern, String keyOrPath, String relativePattern) {
    return command.usageError(
        ClientCommand.printable(
            "--exclude %s would spare nothing, because patterns begin below %s. Nothing was changed. Write --exclude /%s"
                .formatted(pattern.text(), keyOrPath, relativePattern)));
  }

  /** The rest of a pattern that begins with the name or the path of a place. */
  private Optional<String> patternRelativeTo(ExcludePattern pattern, String keyOrPath) {
    List<String> segments = pattern.segments();
    List<String> names = segmentsOf(keyOrPath);
    for (int count = segments.size() - 1; count > 0; count--) {
      List<String> start = segments.subList(0, count);
      boolean isItsPath =
          (count <= names.size() && start.equals(names.subList(names.size() - count, names.size())))
              || isSameFolder(
                  keyOrPath, (pattern.text().startsWith("/") ? "/" : "") + String.join("/", start));
      if (isItsPath) {
        return Optional.of(String.join("/", segments.subList(count, segments.size())));
      }
    }
    return Optional.empty();
  }

  private List<String> segmentsOf(String keyOrPath) {
    return ClientCommand.isRemote(keyOrPath)
        ? Splitter.on('/').omitEmptyStrings().splitToList(ClientCommand.key(keyOrPath))
        : Streams.stream(command.localPath(keyOrPath).toAbsolutePath().normalize())
            .map(Path::toString)
            .toList();
  }

  /**
   * Whether a path is the folder of a local place. Unlike a comparison of names, this handles links
   * and drive letters.
   */
  private boolean isSameFolder(String keyOrPath, String path) {
    try {
      return !ClientCommand.isRemote(keyOrPath)
          && Files.isSameFile(
              command.localPath(keyOrPath), command.context().files().getPath(path));
    } catch (IOException | InvalidPathException e) {
      return false;
    }
  }

  private boolean matchesFolderItself(ExcludePattern pattern, String keyOrPath) throws IOException {
    List<String> names = segmentsOf(keyOrPath);
    return !names.isEmpty()
        && pattern.matches(names.get(names.size() - 1) + "/")
        && hasFolder(keyOrPath, "");
  }

  private boolean anyHasFolder(List<String> keysOrPaths, String name) throws IOException {
    for (String place : keysOrPaths) {
      if (hasFolder(place, name)) {
        return true;
      }
    }
    return false;
  }

  /** Whether a place has a folder of this name, also if only undo has its keys. */
  private boolean hasFolder(String keyOrPath, String name) throws IOException {
    try {
      if (!ClientCommand.isRemote(keyOrPath)) {
        return Files.isDirectory(command.localPath(keyOrPath).resolve(name));
      }
      String folder = RemoteKeys.folder(ClientCommand.key(keyOrPath)) + RemoteKeys.folder(name);
      return !keys.isEmpty(folder)
          || !keys.page(folder, Optional.empty(), Map.of("limit", "1", "deleted", "true"))
              .keys()
              .isEmpty();
    } catch (InvalidPathException e) {
      return false;
    } catch (CommandFailure e) {
      if (e.hasStatusOf(ErrorCode.FORBIDDEN)) {
        return false;
      }
      throw e;
    }
  }
}
