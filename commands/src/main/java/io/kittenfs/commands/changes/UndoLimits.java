package io.kittenfs.commands.changes;

import io.kittenfs.api.ClusterProblem;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.model.BucketName;
import io.kittenfs.model.bucket.Versioning;
import io.kittenfs.model.cluster.ProblemType;
import io.kittenfs.wire.BucketInfo;
import io.kittenfs.wire.KvProtocol;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds out where undo may keep less than its period promises, because a disk needs the room. */
record UndoLimits(RemoteKeys keys) {

  /** A part of the answer to {@code GET /}; a member is null if the node does not reveal it. */
  private record State(Long keepDeletedSeconds, List<ClusterProblem> problems) {}

  /** A part of the answer to {@code GET /whoami}. */
  private record Self(List<String> rights) {}

  /** The keys and folders whose objects may be erased at once if this token deletes them. */
  List<String> withoutRoom(List<String> keysAndFolders) {
    if (!isDiskNearlyFull() || holdsDeletedObjects()) {
      return List.of();
    }
    Map<String, Boolean> versioned = new HashMap<>();
    return keysAndFolders.stream()
        .filter(key -> !versioned.computeIfAbsent(bucketOf(key), this::keepsVersions))
        .toList();
  }

  /** False if undo is off, because it then promises nothing. */
  private boolean isDiskNearlyFull() {
    return find("/", State.class)
        .filter(state -> state.keepDeletedSeconds() != null && state.keepDeletedSeconds() > 0)
        .map(State::problems)
        .orElse(List.of())
        .stream()
        .anyMatch(problem -> problem.type().equals(ProblemType.DISK_NEARLY_FULL.wireName()));
  }

  private boolean holdsDeletedObjects() {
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

  /**
   * The document at a path; empty after any failure, since deleting must work without the master.
   */
  private <T> Optional<T> find(String path, Class<T> type) {
    try {
      return Optional.of(keys.ask(path, type));
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
