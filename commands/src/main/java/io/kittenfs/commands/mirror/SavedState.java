package io.kittenfs.commands.mirror;

import io.kittenfs.commands.CommandFailure;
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
  private Optional<byte[]> known;

  /**
   * The state of the last write. The copy has it instead of the known state if that write has
   * failed after it took effect.
   */
  private Optional<byte[]> attempted;

  SavedState(MirrorTarget target) throws IOException {
    this.target = target;
    known = target.readState();
    attempted = known;
  }

  boolean exists() {
    return known.isPresent();
  }

  MirrorState parse() throws IOException {
    return WireJson.read(known.orElseThrow(), MirrorState.class);
  }

  /** Fails unless the copy has the state that this mirror last read or wrote. */
  void verify() throws IOException {
    Optional<byte[]> present = target.readState();
    if (!Arrays.equals(present.orElse(null), known.orElse(null))
        && !Arrays.equals(present.orElse(null), attempted.orElse(null))) {
      throw stateChangedFailure();
    }
    known = present;
  }

  void save(MirrorState state) throws IOException {
    verify();
    attempted = Optional.of(WireJson.write(state));
    try {
      target.writeState(attempted.get());
    } catch (CommandFailure e) {
      throw e.hasStatusOf(ErrorCode.PRECONDITION_FAILED) ? stateChangedFailure() : e;
    }
    known = attempted;
  }

  private CommandFailure stateChangedFailure() {
    return new CommandFailure(
        target.describe(MirrorState.NAME)
            + " is gone or has changed: the copy is away or was replaced, or a second mirror runs. When the right copy is there, repeat the command.");
  }
}
