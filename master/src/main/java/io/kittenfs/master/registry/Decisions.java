package io.kittenfs.master.registry;

import com.google.common.math.LongMath;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.error.Refusal;
import io.kittenfs.wire.WireJson;
import io.kittenfs.wire.cluster.Masters;
import io.kittenfs.wire.cluster.SavedRegistry;

/**
 * Turns changes into decisions of a cluster with several masters. The methods that decide return
 * the registry that this master may then use. See the package io.kittenfs.master.standby.
 */
final class Decisions {
  /**
   * A decision raises the view's version to the next multiple of this. So a master that has missed
   * the decision never has the newer view, however often heartbeats raise its version.
   */
  private static final long STEP = 1L << 24;

  /**
   * The raise for a decision without a conditional write. It is larger, so that the decision
   * outranks those of a former master.
   */
  private static final long LEAP = STEP << 16;

  /**
   * Above this size of the encoded registry, no token or setting of a bucket is added, so that
   * there is room for other decisions.
   */
  private static final int MAX_BYTES_FOR_USERS = 400_000;

  private final SharedRegistry shared;

  Decisions(SharedRegistry shared) {
    this.shared = shared;
  }

  /** Applies a command, and saves its result. */
  <R> RegistryCommand.Applied<R> decide(RegistrySnapshot before, RegistryCommand<R> command) {
    shared.requireActing(before);
    RegistryCommand.Applied<R> applied;
    try {
      applied = command.applyTo(before);
    } catch (Refusal e) {
      shared.requireLatest(before);
      throw e;
    }
    if (applied.state() == before) {
      shared.requireLatest(before);
      return applied;
    }
    return save(before, before.decided(), applied.state()).answer(applied.answer());
  }

  /** Saves a change, if a group keeps the registry and has the expected version of it. */
  RegistrySnapshot save(RegistrySnapshot before, long expected, RegistrySnapshot changed) {
    boolean keepsGroup = changed.registryGroup().isPresent() && changed.view().copies() > 1;
    Masters masters = changed.masters().orElseThrow();
    RegistrySnapshot after =
        raised(changed.with(keepsGroup ? masters : masters.withGroup(null)), STEP);
    if (before.registryGroup().isPresent()) {
      byte[] content = RegistryCodec.encode(after);
      if (content.length
          > (addsForUsers(before, after) ? MAX_BYTES_FOR_USERS : SavedRegistry.MAX_BYTES)) {
        throw new KittenException(
            ErrorCode.CONFLICT,
            "The registry is full, so nothing was changed. Reuse tokens instead of creating one for"
                + " each use; deleted ones take space for three months. Or remove settings of buckets.");
      }
      shared.replace(before, expected, new SavedRegistry(after.decided(), content));
    }
    return after;
  }

  private static boolean addsForUsers(RegistrySnapshot before, RegistrySnapshot after) {
    return after.view().tokens().size() > before.view().tokens().size()
        || (after.rules().version() != before.rules().version()
            && WireJson.write(after.rules().buckets()).length
                > WireJson.write(before.rules().buckets()).length);
  }

  /** Changes the masters without asking any group. */
  static RegistrySnapshot impose(RegistrySnapshot before, Masters masters) {
    return raised(before.with(masters), LEAP);
  }

  /** Whether a group could keep this registry. */
  static boolean fitsInGroup(RegistrySnapshot now) {
    return RegistryCodec.encode(now).length <= MAX_BYTES_FOR_USERS;
  }

  private static RegistrySnapshot raised(RegistrySnapshot now, long by) {
    return now.decidedAs(raised(now.cluster().version(), by));
  }

  private static long raised(long version, long by) {
    return LongMath.saturatedAdd(version - version % STEP, by);
  }

  /** The version of the view after a decision. */
  static long versionAfter(long version) {
    return raised(version, STEP);
  }
}
