package io.kittenfs.commands.cp;

import com.google.common.collect.Iterables;
import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.FailureLog;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.Sequence;
import io.kittenfs.commands.SortedSpool;
import io.kittenfs.commands.selection.KeyLookup;
import io.kittenfs.model.InternalKeys;
import io.kittenfs.model.Key;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;

/** Plans and runs a {@code cp} or {@code mv} within the cluster. */
record RemoteCopies(ClientCommand command, RemoteKeys keys, CopyFlags flags, boolean isMove) {
  /** The copy or the move of one value. */
  interface KeyTransfer extends Transfers.Transfer {
    RemoteKeys.Entry source();

    String target();

    @Override
    default String name() {
      return "kv:" + source().key();
    }

    @Override
    default long size() {
      return source().size();
    }

    /** False for the marker of a folder that goes to the top level, which needs none. */
    default boolean hasTarget() {
      return !target().isEmpty() || !Download.isFolder(source());
    }
  }

  /**
   * Copies or moves keys and folders to the last of these places, and returns the exit code.
   *
   * @param keyWalker lists the sources of a copy; the server plans a move
   */
  int run(List<String> sourcesAndTarget, RemoteKeys.Walker keyWalker, FailureLog failures)
      throws IOException {
    List<String> sources =
        sourcesAndTarget.subList(0, sourcesAndTarget.size() - 1).stream()
            .map(command::keyOrFolder)
            .toList();
    TargetKeys target =
        TargetKeys.of(command, keys, Iterables.getLast(sourcesAndTarget), flags.isSure());
    if (sources.size() > 1 && !target.isFolder()) {
      throw command.usageError("For several objects, end TO with a slash: kv:" + target.to() + "/");
    }
    if (isMove && target.to().isEmpty() && !flags.isSure()) {
      throw command.usageError(
          "kv: is the top of the store; is a variable empty? If you mean it, add --yes.");
    }
    MovePlans moves =
        new MovePlans(
            keys,
            (key, from) -> target(key, from, target.to(), sources.size() > 1),
            this::isLeftOut);
    try (SortedSpool<PlannedCopy> plan =
        new SortedSpool<>(
            PlannedCopy.class, Comparator.comparing(PlannedCopy::target, KeyLookup.ORDER))) {
      Set<String> folders = plan(isMove ? moves : keyWalker, sources, target, plan, failures);
      Sequence<KeyTransfer> copies =
          plan.map(it ->
              isMove
                  ? moves.move(it.source().entry(), it.target())
                  : new RemoteCopy(keys, it.source().entry(), it.target()));
      requireDistinct(copies);
      copies.forEach(copy -> requireTargetOutside(copy, folders));
      if (folders.isEmpty()) {
        target.requireNoFolderOfThatName();
      }
      moves.sentences().forEach(it -> command.messages().println(ClientCommand.printable(it)));
      if (moves.addsReaders() && !flags.isSure() && !flags.selection().isDryRun()) {
        command.confirmAtTerminal();
      }
      return flags.selection().isDryRun()
          ? Transfers.dryRun(command, isMove ? "move" : "copy", copies, failures)
          : run(target.confirmOverwrites(copies, KeyTransfer::target, failures), failures);
    }
  }

  private int run(Sequence<KeyTransfer> copies, FailureLog failures) throws IOException {
    return new Transfers(command.messages(), failures, isMove ? "moved" : "copied").run(copies);
  }

  private record PlannedCopy(RemoteKeys.JsonEntry source, String target) {}

  /** Fills the plan, and returns the sources that are folders. */
  private Set<String> plan(
      RemoteKeys.Walker keyWalker,
      List<String> sources,
      TargetKeys target,
      SortedSpool<PlannedCopy> plan,
      FailureLog failures)
      throws IOException {
    Set<String> folders = new HashSet<>();
    for (String from : sources) {
      LongAdder found = new LongAdder();
      keyWalker.walk(
          from,
          entry -> {
            found.increment();
            if (entry.key().startsWith(RemoteKeys.folder(from))) {
              folders.add(RemoteKeys.folder(from));
            }
            if (!isLeftOut(entry.key(), from)) {
              String to = target(entry.key(), from, target.to(), sources.size() > 1);
              target.requireNotReserved(to);
              plan.add(new PlannedCopy(entry.toJsonEntry(), to));
            }
          });
      if (found.sum() == 0) {
        if (sources.size() == 1) {
          throw CommandFailure.nothingUnder(from);
        }
        // An interrupted run may have moved this source, so go on with the others.
        failures.add("kv:" + from, CommandFailure.nothingUnder(from));
      }
    }
    return folders;
  }

  /**
   * Whether a key is skipped because it is excluded. A copy also skips the internal state key of
   * {@code kittenfs mirror}, so that the copied folder is not mistaken for a mirror's target.
   */
  private boolean isLeftOut(String key, String sourceKeyOrFolder) {
    return flags.selection().excludes(key, sourceKeyOrFolder)
        || (!isMove && !key.equals(sourceKeyOrFolder) && InternalKeys.isMirrorState(Key.of(key)));
  }

  /** The key to which a key is copied. As for uploads, a single folder does not keep its name. */
  private static String target(
      String key, String sourceKeyOrFolder, String targetKeyOrFolder, boolean hasSeveralSources) {
    boolean isFile = !key.startsWith(RemoteKeys.folder(sourceKeyOrFolder));
    if (isFile && !targetKeyOrFolder.equals(RemoteKeys.folder(targetKeyOrFolder))) {
      return targetKeyOrFolder;
    }
    int start =
        isFile || hasSeveralSources
            ? sourceKeyOrFolder.lastIndexOf('/', sourceKeyOrFolder.length() - 2) + 1
            : RemoteKeys.folder(sourceKeyOrFolder).length();
    return RemoteKeys.folder(targetKeyOrFolder) + key.substring(start);
  }

  /** The use of a key as a source, or as a target. */
  private record SourceOrTargetKey(String key, boolean isTarget) {}

  private static void requireDistinct(Sequence<KeyTransfer> copies) throws IOException {
    try (SortedSpool<SourceOrTargetKey> uses =
        new SortedSpool<>(SourceOrTargetKey.class, Comparator.comparing(SourceOrTargetKey::key))) {
      // Add the sources first. The sort is stable, so a target then comes after any source with
      // the same key.
      copies.forEach(copy -> uses.add(new SourceOrTargetKey(copy.source().key(), false)));
      copies.forEach(copy -> uses.add(new SourceOrTargetKey(copy.target(), true)));
      AtomicReference<String> last = new AtomicReference<>();
      uses.forEach(use -> {
        if (use.key().equals(last.getAndSet(use.key())) && use.isTarget()) {
          throw new CommandFailure(
              "kv:"
                  + use.key()
                  + " would be overwritten, and is itself a source, or the target of two. Nothing was changed.");
        }
      });
    }
  }

  /**
   * Refuses a target inside a source folder, because a second run would copy the results of the
   * first.
   */
  private void requireTargetOutside(KeyTransfer copy, Set<String> sourceFolders) {
    for (String folder : sourceFolders) {
      if (copy.target().startsWith(folder) && !isLeftOut(copy.target(), folder)) {
        throw command.usageError(
            ClientCommand.printable(
                "kv:%s cannot go into itself, as kv:%s would. Choose another target, or leave it out with --exclude."
                    .formatted(folder, copy.target())));
      }
    }
  }
}
