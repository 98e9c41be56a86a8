package io.kittenfs.commands.selection;

import com.google.common.base.Suppliers;
import io.kittenfs.api.internal.NodeInfo;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.model.BucketName;
import io.kittenfs.model.bucket.Versioning;
import io.kittenfs.wire.BucketInfo;
import io.kittenfs.wire.KvProtocol;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Where undo may not keep what a command deletes or replaces: because it is off, or because a disk
 * needs the room. Thread-safe.
 */
public final class UndoLimits {

  /** A part of the answer to {@code GET /whoami}. */
  private record Self(List<String> rights) {}

  private final RemoteKeys keys;
  private final Optional<Boolean> isOff;
  private final long roomBytes;
  private final Supplier<Boolean> holdsFormerObjects = Suppliers.memoize(this::isSafeWriter);

  private UndoLimits(RemoteKeys keys, Optional<Boolean> isOff, long roomBytes) {
    this.keys = keys;
    this.isOff = isOff;
    this.roomBytes = roomBytes;
  }

  /** Asks the store. A refusal is no failure, since deleting must work without the master. */
  public static UndoLimits of(RemoteKeys keys) throws IOException {
    try {
      NodeInfo node = keys.nodeInfo();
      boolean isOff = Objects.equals(node.keepDeletedSeconds(), 0L);
      return new UndoLimits(
          keys,
          Optional.of(isOff),
          isOff || node.undoRoomBytes() == null ? Long.MAX_VALUE : node.undoRoomBytes());
    } catch (CommandFailure e) {
      boolean isUnknown = e.isTransient() || e.hasStatusOf(ErrorCode.INTERNAL);
      return new UndoLimits(
          keys, isUnknown ? Optional.empty() : Optional.of(false), Long.MAX_VALUE);
    }
  }

  /**
   * Whether the store reports that undo keeps nothing. False if the node does not reveal that
   * setting to this token. Empty if the node could not answer.
   */
  public Optional<Boolean> isOff() {
    return isOff;
  }

  /**
   * Whether the store may erase what this token deletes or replaces, once this many more bytes are
   * stored. False if undo is off, because it then promises nothing.
   */
  public boolean lacksRoomAfter(long bytes) {
    return bytes >= roomBytes && !holdsFormerObjects.get();
  }

  /** The keys and folders whose objects may be erased at once if this token deletes them. */
  public List<String> withoutRoom(List<String> keysAndFolders) {
    if (!lacksRoomAfter(0)) {
      return List.of();
    }
    Map<String, Boolean> versioned = new HashMap<>();
    return keysAndFolders.stream()
        .filter(key -> !versioned.computeIfAbsent(bucketOf(key), this::keepsVersions))
        .toList();
  }

  private boolean isSafeWriter() {
    return find("/whoami", Self.class)
        .map(Self::rights)
        .filter(rights -> rights.contains("safe_write"))
        .filter(rights -> !rights.contains("write") && !rights.contains("admin"))
        .isPresent();
  }

  private static String bucketOf(String keyOrFolder) {
    return keyOrFolder.substring(0, Math.max(0, keyOrFolder.indexOf('/')));
  }

  private boolean keepsVersions(String bucket) {
    return BucketName.isValid(bucket)
        && find(KvProtocol.BUCKETS_ROUTE + "/" + bucket, BucketInfo.class)
            .map(BucketInfo::settings)
            .filter(settings -> settings.versioning() == Versioning.ENABLED)
            .isPresent();
  }

  /** The document at a path; empty after any failure. */
  private <T> Optional<T> find(String path, Class<T> type) {
    try {
      return Optional.of(keys.ask(path, type));
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
