package io.kittenfs.app.cp;

import io.kittenfs.app.client.CommandFailure;
import io.kittenfs.app.client.RemoteKeys;
import io.kittenfs.app.client.StoredFields;
import io.kittenfs.client.Value;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.model.GivenTimes;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** The copy or move of one value within the cluster, which does not pass this program. */
record RemoteCopy(RemoteKeys keys, RemoteKeys.Entry source, String target, boolean isMove)
    implements Transfers.Transfer {
  @Override
  public String name() {
    return "kv:" + source.key();
  }

  @Override
  public long size() {
    return source.size();
  }

  @Override
  public boolean isNeeded() throws IOException {
    return isMove || (hasTarget() && !isThere(present()));
  }

  @Override
  public boolean run() throws IOException {
    boolean isCopied = hasTarget() && copyUnlessThere();
    if (isMove) {
      try {
        keys.delete(source);
      } catch (CommandFailure e) {
        throw e.after("copied to kv:" + target + ", but deleting it failed.");
      }
    }
    return isCopied || isMove;
  }

  /** The top needs no marker of a folder. */
  private boolean hasTarget() {
    return !target.isEmpty() || !Download.isFolder(source);
  }

  /** Storing the same value again would push the earlier one out of undo. */
  private boolean copyUnlessThere() throws IOException {
    Optional<RemoteKeys.Entry> present = present();
    if (isThere(present)) {
      return false;
    }
    GivenTimes times = isMove ? source.times() : GivenTimes.NONE;
    // The undo of a folder only goes back in time, so the time of a key must not.
    boolean wouldGoBack =
        present.filter(it -> !modified(it).isBefore(modified(source))).isPresent();
    copy(wouldGoBack ? times.withoutModified() : times);
    return true;
  }

  private static Instant modified(RemoteKeys.Entry entry) {
    return entry.times().modified().orElse(Instant.EPOCH);
  }

  /** What the target has now; nothing for a token that may only write there. */
  private Optional<RemoteKeys.Entry> present() throws IOException {
    try {
      return keys.find(target);
    } catch (CommandFailure e) {
      if (e.is(ErrorCode.FORBIDDEN)) {
        return Optional.empty();
      }
      throw e;
    }
  }

  private boolean isThere(Optional<RemoteKeys.Entry> present) throws IOException {
    return present.isPresent()
        && present.get().digest().equals(source.digest())
        && present
            .get()
            .times()
            .expires()
            .equals(isMove ? source.times().expires() : Optional.empty())
        && fields(target).equals(fields(source.key()));
  }

  private Map<String, String> fields(String key) throws IOException {
    try (Value head = keys.send("HEAD", key)) {
      return StoredFields.of(head);
    }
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
