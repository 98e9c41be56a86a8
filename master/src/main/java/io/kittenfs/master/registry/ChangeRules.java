package io.kittenfs.master.registry;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.Refusal;
import io.kittenfs.model.PrefixRules;
import io.kittenfs.model.Versioning;
import io.kittenfs.wire.WireJson;
import java.time.Instant;

/** Changes the settings of buckets. Refused with CONFLICT when they would be too many. */
public record ChangeRules(PrefixRules.Change change, Instant time)
    implements RegistryCommand<Void> {
  /** Limited because every node gets all of them. */
  private static final int MAX_BYTES = 1_000_000;

  /** Limited because each request for a bucket is compared with its settings. */
  private static final int MAX_BYTES_OF_ONE = 64_000;

  /** The rules for writes of so many fit into one entry of a log. */
  private static final int MAX_WITH_WRITE_RULES = 2_000;

  @Override
  public Applied<Void> applyTo(RegistrySnapshot now) {
    return now.with(checked(now.rules().with(change, time))).answer(null);
  }

  /** Returns these rules, unless they are beyond a limit, or contradict each other. */
  static PrefixRules checked(PrefixRules rules) {
    if (rules.buckets().values().stream()
        .anyMatch(it -> WireJson.write(it).length > MAX_BYTES_OF_ONE)) {
      throw tooMany("The settings of a bucket take at most 64 kB.");
    }
    if (WireJson.write(rules).length - WireJson.write(rules.changes()).length > MAX_BYTES) {
      throw tooMany("The settings of all buckets take at most 1 MB together.");
    }
    if (rules.buckets().values().stream()
        .anyMatch(it -> it.lock().enabled() && it.versioning() != Versioning.ENABLED)) {
      throw new Refusal(
          ErrorCode.CONFLICT,
          "A bucket with object lock always keeps versions. Nothing was changed.");
    }
    if (rules.writeRules().buckets().size() > MAX_WITH_WRITE_RULES) {
      throw tooMany("At most 2,000 buckets can have a quota or versions.");
    }
    return rules;
  }

  private static Refusal tooMany(String limit) {
    return new Refusal(ErrorCode.CONFLICT, limit + " Nothing was changed.");
  }

  /** A folder must not stay public because the disk is full. */
  @Override
  public boolean needsSpace() {
    return false;
  }
}
