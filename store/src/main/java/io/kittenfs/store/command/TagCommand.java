package io.kittenfs.store.command;

import io.kittenfs.error.KittenException;
import io.kittenfs.error.Refusal;
import io.kittenfs.model.KeyHash;
import io.kittenfs.model.Metadata;
import io.kittenfs.store.record.ExpiryTime;
import io.kittenfs.store.record.Mark;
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
    SlotState state = transaction.view().writable(slot);
    ExpiryTime time = transaction.view().time(nowMillis);
    Optional<StoredRecord> present =
        transaction
            .view()
            .record(slot, state.generation(), hash)
            .filter(record -> !time.isOver(record));
    if (present.isEmpty()) {
      return Optional.empty();
    }
    Metadata tagged = tagged(present.get().metadata());
    transaction.writeKeepingValue(
        slot,
        state.generation(),
        hash,
        present.get(),
        new StoredRecord(tagged, present.get().value()));
    transaction.changed(slot, state, hash, tagged.key(), Mark.TOUCHED, nowMillis);
    return Optional.of(tagged);
  }

  private Metadata tagged(Metadata before) {
    try {
      return before.withFields(
          before.fields().withTags(new String(tags, StandardCharsets.US_ASCII)));
    } catch (KittenException e) {
      throw new Refusal(e.code(), e.getMessage());
    }
  }
}
