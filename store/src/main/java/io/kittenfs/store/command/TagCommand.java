package io.kittenfs.store.command;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.error.Refusal;
import io.kittenfs.model.KeyHash;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.store.record.ChangeMark;
import io.kittenfs.store.record.ExpiryTime;
import io.kittenfs.store.record.SlotState;
import io.kittenfs.store.record.StoredRecord;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Replaces the tags of a value, whose version stays. Returns the new metadata; empty if there is no
 * such key.
 *
 * @param tags as {@link RepresentationFields#TAGS} in ASCII; empty for none
 * @param nowMillis the leader's clock, in milliseconds since 1970
 */
@SuppressWarnings("ArrayRecordComponent")
public record TagCommand(int slot, KeyHash hash, byte[] tags, long nowMillis)
    implements StoreCommand<Optional<Metadata>> {
  @Override
  public Optional<Metadata> apply(StoreTransaction transaction) {
    SlotState state = transaction.view().requireWritable(slot);
    ExpiryTime time = transaction.view().expiryTime(nowMillis);
    Optional<StoredRecord> present =
        transaction
            .view()
            .record(slot, state.generation(), hash)
            .filter(record -> !time.hasExpired(record));
    if (present.isEmpty()) {
      return Optional.empty();
    }
    Metadata tagged = tagged(present.get().metadata(), tags);
    transaction.usage().enforceQuotas();
    transaction.writeKeepingValue(
        slot,
        state.generation(),
        hash,
        present.get(),
        new StoredRecord(tagged, present.get().value()));
    transaction.reportChange(slot, state, hash, tagged.key(), ChangeMark.TOUCHED, nowMillis);
    return Optional.of(tagged);
  }

  static Metadata tagged(Metadata before, byte[] tags) {
    try {
      RepresentationFields after =
          before.fields().withTags(new String(tags, StandardCharsets.US_ASCII));
      if (tags.length > 0 && !after.equals(before.fields())) {
        after.without(RepresentationFields.TAGS).values().forEach(TagCommand::requireShortField);
      }
      return before.withFields(after);
    } catch (KittenException e) {
      throw new Refusal(e.code(), e.getMessage());
    }
  }

  /**
   * Refuses a value with a very long header field. Logs have commands that were refused for this,
   * and each copy must refuse them again.
   */
  private static void requireShortField(String name, String value) {
    if (value.length() > (name.equals(RepresentationFields.METADATA) ? 3072 : 1024)) {
      throw new Refusal(
          ErrorCode.INVALID_REQUEST, "The " + name + " is too long to change tags beside it.");
    }
  }
}
