package io.kittenfs.commands.mirror;

import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.legacy.OldMirrorStates;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;

/**
 * Reads and writes the state that a mirror keeps in its target. Finding the state unchanged proves
 * that the target has not been replaced, and that no second mirror writes to it. Used by one
 * thread.
 */
final class SavedState {
  private final MirrorTarget target;
  private Optional<byte[]> lastKnownState;

  /**
   * The state of the last write. The copy has it instead of the known state if that write has
   * failed after it took effect.
   */
  private Optional<byte[]> lastAttemptedState;

  SavedState(MirrorTarget target) throws IOException {
    this.target = target;
    lastKnownState = target.readState();
    lastAttemptedState = lastKnownState;
  }

  boolean exists() {
    return lastKnownState.isPresent();
  }

  MirrorState parse() throws IOException {
    return WireJson.read(
        OldMirrorStates.translate(lastKnownState.orElseThrow()), MirrorState.class);
  }

  /** Fails unless the copy has the state that this mirror last read or wrote. */
  void requireUnchanged() throws IOException {
    Optional<byte[]> present = target.readState();
    if (!Arrays.equals(present.orElse(null), lastKnownState.orElse(null))
        && !Arrays.equals(present.orElse(null), lastAttemptedState.orElse(null))) {
      throw stateChangedFailure();
    }
    lastKnownState = present;
  }

  void save(MirrorState state) throws IOException {
    requireUnchanged();
    lastAttemptedState = Optional.of(WireJson.write(state));
    try {
      target.writeState(lastAttemptedState.get());
    } catch (CommandFailure e) {
      throw e.hasStatusOf(ErrorCode.PRECONDITION_FAILED) ? stateChangedFailure() : e;
    }
    lastKnownState = lastAttemptedState;
  }

  private CommandFailure stateChangedFailure() {
    return new CommandFailure(
        target.describe(MirrorState.FILE_NAME)
            + " is gone or has changed: the copy is away or was replaced, or a second mirror runs. When the right copy is there, repeat the command.");
  }
}
