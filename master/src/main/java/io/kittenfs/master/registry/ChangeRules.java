package io.kittenfs.master.registry;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.Refusal;
import io.kittenfs.model.PrefixRules;
import io.kittenfs.wire.WireJson;
import java.time.Instant;

/** Changes the rules for prefixes. Refused with CONFLICT when they would be too many. */
public record ChangeRules(PrefixRules.Change change, Instant time)
    implements RegistryCommand<Void> {
  /** Limited because every node gets all of them, and compares each read with them. */
  private static final int MAX_BYTES = 50_000;

  @Override
  public Applied<Void> applyTo(RegistrySnapshot now) {
    PrefixRules after = now.rules().with(change, time);
    if (WireJson.write(after).length > MAX_BYTES) {
      throw new Refusal(
          ErrorCode.CONFLICT,
          "Public prefixes and lifecycle rules take at most 50 kB together. Nothing was changed.");
    }
    return now.with(after).answer(null);
  }

  /** A folder must not stay public because the disk is full. */
  @Override
  public boolean needsSpace() {
    return false;
  }
}
