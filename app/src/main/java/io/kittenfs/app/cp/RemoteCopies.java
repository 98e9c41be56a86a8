package io.kittenfs.app.cp;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import io.kittenfs.app.client.ClientCommand;
import io.kittenfs.app.client.CommandFailure;
import io.kittenfs.app.client.FailureLog;
import io.kittenfs.app.client.RemoteKeys;
import io.kittenfs.model.InternalKeys;
import io.kittenfs.model.Key;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Plans and runs a {@code cp} or {@code mv} within the cluster. */
record RemoteCopies(ClientCommand command, RemoteKeys keys, CopyFlags flags, boolean isMove) {
  /** The shortest time of a lifecycle rule. */
  private static final Duration RULE_MINIMUM = Duration.ofDays(1);

  /** Copies or moves keys and folders to the last of these places, and returns the exit code. */
  int run(List<String> places) throws IOException {
    List<String> sources =
        places.subList(0, places.size() - 1).stream().map(command::keyOrFolder).toList();
    TargetKeys target = TargetKeys.of(command, keys, Iterables.getLast(places), flags.isSure());
    if (sources.size() > 1 && !target.isFolder()) {
      throw command.wrong("For several keys, end TO with a slash: kv:" + target.to() + "/");
    }
    if (isMove && target.to().isEmpty() && !flags.isSure()) {
      throw command.wrong(
          "kv: is the top of the cluster; is a variable empty? If you mean it, add --yes.");
    }
    FailureLog failures = new FailureLog(command.messages());
    List<RemoteCopy> copies = plan(sources, target, failures);
    if (flags.selection().isDryRun()) {
      return Transfers.dryRun(command, isMove ? "move" : "copy", copies, failures);
    }
    copies = target.confirmed(copies, RemoteCopy::target, failures);
    int exitCode =
        new Transfers(command.messages(), failures, isMove ? "moved" : "copied").run(copies);
    if (isMove) {
      warnOfOldValues(copies);
    }
    return exitCode;
  }

  private List<RemoteCopy> plan(List<String> sources, TargetKeys target, FailureLog failures)
      throws IOException {
    List<RemoteCopy> copies = new ArrayList<>();
    Set<String> folders = new HashSet<>();
    for (String from : sources) {
      List<RemoteKeys.Entry> found = new ArrayList<>();
      keys.walk(from, found::add);
      if (found.isEmpty()) {
        if (sources.size() == 1) {
          throw CommandFailure.nothingUnder(from);
        }
        // An interrupted run may have moved it.
        failures.add("kv:" + from, CommandFailure.nothingUnder(from));
      }
      for (RemoteKeys.Entry entry : found) {
        if (entry.key().startsWith(RemoteKeys.folder(from))) {
          folders.add(RemoteKeys.folder(from));
        }
        if (!isLeftOut(entry.key(), from)) {
          copies.add(
              new RemoteCopy(
                  keys, entry, target(entry.key(), from, target.to(), sources.size() > 1), isMove));
        }
      }
    }
    requireDistinct(copies);
    requireOutside(copies, folders);
    if (folders.isEmpty()) {
      target.requireNoFolderOfThatName();
    }
    return copies;
  }

  /** The copy of a mirror is no mirror. */
  private boolean isLeftOut(String key, String from) {
    return flags.selection().excludes(key, from)
        || (!isMove && !key.equals(from) && InternalKeys.isMirrorState(Key.of(key)));
  }

  /** As for uploads, a single folder does not keep its name. */
  private static String target(String key, String from, String to, boolean isOneOfSeveral) {
    boolean isFile = !key.startsWith(RemoteKeys.folder(from));
    if (isFile && !to.equals(RemoteKeys.folder(to))) {
      return to;
    }
    int start =
        isFile || isOneOfSeveral
            ? from.lastIndexOf('/', from.length() - 2) + 1
            : RemoteKeys.folder(from).length();
    return RemoteKeys.folder(to) + key.substring(start);
  }

  private static void requireDistinct(List<RemoteCopy> copies) throws CommandFailure {
    Set<String> used = new HashSet<>(Lists.transform(copies, copy -> copy.source().key()));
    for (RemoteCopy copy : copies) {
      if (!used.add(copy.target())) {
        throw new CommandFailure(
            "kv:"
                + copy.target()
                + " would be overwritten, and is itself a source, or the target of two. Nothing was changed.");
      }
    }
  }

  /** A second run would take what the first has put into one of its sources. */
  private void requireOutside(List<RemoteCopy> copies, Set<String> folders) {
    for (RemoteCopy copy : copies) {
      for (String folder : folders) {
        if (copy.target().startsWith(folder) && !isLeftOut(copy.target(), folder)) {
          throw command.wrong(
              ClientCommand.printable(
                  "kv:%s cannot go into itself, as kv:%s would. Choose another target, or leave it out with --exclude."
                      .formatted(folder, copy.target())));
        }
      }
    }
  }

  /** Only an administrator can read the rules, so this is said wherever one might apply. */
  private void warnOfOldValues(List<RemoteCopy> moves) {
    Instant limit = command.context().clock().instant().minus(RULE_MINIMUM);
    moves.stream()
        .filter(move -> !parent(move.source().key()).equals(parent(move.target())))
        .flatMap(move -> move.source().times().modified().stream())
        .min(Instant::compareTo)
        .filter(limit::isAfter)
        .ifPresent(
            oldest ->
                command
                    .messages()
                    .println(
                        "Moved values keep their times, the oldest "
                            + oldest
                            + ". A lifecycle rule of the target counts from then, and may delete them at once."));
  }

  private static String parent(String key) {
    return key.substring(0, key.lastIndexOf('/') + 1);
  }
}
