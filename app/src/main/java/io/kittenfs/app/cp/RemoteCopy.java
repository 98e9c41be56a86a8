package io.kittenfs.app.cp;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import io.kittenfs.app.client.ClientCommand;
import io.kittenfs.app.client.CommandFailure;
import io.kittenfs.app.client.FailureLog;
import io.kittenfs.app.client.RemoteKeys;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.model.GivenTimes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The copy or move of one value within the cluster, which does not pass this program. */
record RemoteCopy(RemoteKeys keys, RemoteKeys.Entry source, String target, boolean isMove)
    implements Transfers.Transfer {
  /** Copies or moves keys and folders to the last of these places, and returns the exit code. */
  static int run(ClientCommand command, RemoteKeys keys, List<String> places, boolean isMove)
      throws IOException {
    List<String> sources =
        places.subList(0, places.size() - 1).stream().map(ClientCommand::key).toList();
    String to = ClientCommand.key(Iterables.getLast(places));
    if (sources.size() > 1 && !to.equals(RemoteKeys.folder(to))) {
      throw command.wrong("For several keys, end TO with a slash: kv:" + to + "/");
    }
    List<RemoteCopy> copies = new ArrayList<>();
    for (String from : sources) {
      for (RemoteKeys.Entry entry : DownloadPlan.find(keys, from)) {
        copies.add(
            new RemoteCopy(keys, entry, target(entry.key(), from, to, sources.size() > 1), isMove));
      }
    }
    Set<String> used = new HashSet<>(Lists.transform(copies, copy -> copy.source().key()));
    for (RemoteCopy copy : copies) {
      if (!used.add(copy.target())) {
        throw new CommandFailure(
            "kv:"
                + copy.target()
                + " would be overwritten, and is itself a source, or the target of two. Nothing was changed.");
      }
    }
    return new Transfers(
            command.messages(), new FailureLog(command.messages()), isMove ? "moved" : "copied")
        .run(copies);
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

  @Override
  public String name() {
    return "kv:" + source.key();
  }

  @Override
  public long size() {
    return source.size();
  }

  @Override
  public boolean run() throws IOException {
    // The top needs no marker of a folder.
    if (!target.isEmpty() || !Download.isFolder(source)) {
      copy(isMove ? source.times() : GivenTimes.NONE);
    }
    if (isMove) {
      try {
        keys.delete(source);
      } catch (CommandFailure e) {
        throw e.after("copied to kv:" + target + ", but deleting it failed.");
      }
    }
    return true;
  }

  private void copy(GivenTimes times) throws IOException {
    try {
      keys.copy(source, target, times);
    } catch (CommandFailure e) {
      if (!e.is(ErrorCode.FORBIDDEN) || times.modified().isEmpty()) {
        throw e;
      }
      // The right safe_write cannot date a value back.
      keys.copy(source, target, times.withoutModified());
    }
  }
}
