package io.kittenfs.master.registry;

import com.google.common.math.LongMath;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.error.Refusal;
import io.kittenfs.wire.WireJson;
import io.kittenfs.wire.cluster.Masters;
import io.kittenfs.wire.cluster.SavedRegistry;

/**
 * Saves changes of the registry in a cluster with several masters. Such a change is called a
 * decision: only the acting master may make it, and it is saved in the registry group, if there is
 * one. The methods return the new registry, which this master may then install locally. See the
 * package io.kittenfs.master.standby.
 */
final class Decisions {
  /**
   * A decision raises the view's version to the next multiple of this. So a master that has missed
   * the decision never has the newer view, however often heartbeats raise its version.
   */
  private static final long VERSION_STEP = 1L << 24;

  /**
   * The amount by which the version rises for a decision that is not saved in the registry group
   * with a conditional write, such as a forced takeover. It is far larger than the usual step, so
   * that this decision outranks any that a former master has made.
   */
  private static final long FORCED_VERSION_STEP = VERSION_STEP << 16;

  /**
   * Above this size of the encoded registry, no token or setting of a bucket is added, so that
   * there is room for other decisions.
   */
  private static final int MAX_BYTES_TO_ADD_USER_DATA = 400_000;

  private final SharedRegistry shared;

  Decisions(SharedRegistry shared) {
    this.shared = shared;
  }

  /** Applies a command, and saves its result. */
  <R> RegistryCommand.Applied<R> decide(RegistrySnapshot before, RegistryCommand<R> command) {
    shared.requireActingMaster(before);
    RegistryCommand.Applied<R> applied;
    try {
      applied = command.applyTo(before);
    } catch (Refusal e) {
      shared.requireLatestDecision(before);
      throw e;
    }
    if (applied.state() == before) {
      shared.requireLatestDecision(before);
      return applied;
    }
    return save(before, before.lastDecisionVersion(), applied.state()).answer(applied.answer());
  }

  /**
   * Returns the changed registry with the version of a new decision. If a replicated group keeps
   * the registry, the result is first saved there, on the condition that the saved registry has the
   * version {@code expectedVersion}.
   */
  RegistrySnapshot save(RegistrySnapshot before, long expectedVersion, RegistrySnapshot changed) {
    boolean keepsGroup = changed.registryGroup().isPresent() && changed.view().copies() > 1;
    Masters masters = changed.masters().orElseThrow();
    RegistrySnapshot after =
        withRaisedVersion(
            changed.with(keepsGroup ? masters : masters.withGroup(null)), VERSION_STEP);
    if (before.registryGroup().isPresent()) {
      byte[] content = RegistryCodec.encode(after);
      if (content.length
          > (addsTokensOrSettings(before, after)
              ? MAX_BYTES_TO_ADD_USER_DATA
              : SavedRegistry.MAX_BYTES)) {
        throw new KittenException(
            ErrorCode.CONFLICT,
            "The catalog of tokens and settings is full, so nothing was changed. Reuse"
                + " tokens instead of creating one for each use; deleted ones take space for"
                + " three months. Or remove settings of buckets.");
      }
      shared.replace(
          before, expectedVersion, new SavedRegistry(after.lastDecisionVersion(), content));
    }
    return after;
  }

  private static boolean addsTokensOrSettings(RegistrySnapshot before, RegistrySnapshot after) {
    return after.view().tokens().size() > before.view().tokens().size()
        || (after.rules().version() != before.rules().version()
            && WireJson.write(after.rules().buckets()).length
                > WireJson.write(before.rules().buckets()).length);
  }

  /**
   * Returns the registry with the given masters and a version that outranks all ordinary decisions.
   * Nothing is saved in the registry group, so this works while that group is unavailable.
   */
  static RegistrySnapshot forceMasters(RegistrySnapshot before, Masters masters) {
    return withRaisedVersion(before.with(masters), FORCED_VERSION_STEP);
  }

  /** Whether the encoded registry is small enough to be saved in a replicated group. */
  static boolean fitsInRegistryGroup(RegistrySnapshot snapshot) {
    return RegistryCodec.encode(snapshot).length <= MAX_BYTES_TO_ADD_USER_DATA;
  }

  private static RegistrySnapshot withRaisedVersion(RegistrySnapshot snapshot, long step) {
    return snapshot.withDecisionVersion(raiseVersion(snapshot.cluster().version(), step));
  }

  private static long raiseVersion(long version, long step) {
    return LongMath.saturatedAdd(version - version % VERSION_STEP, step);
  }

  /** The version of the view after a decision. */
  static long versionAfterDecision(long version) {
    return raiseVersion(version, VERSION_STEP);
  }
}
