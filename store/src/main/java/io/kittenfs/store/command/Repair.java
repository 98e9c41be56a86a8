package io.kittenfs.store.command;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.Refusal;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.VersionId;
import io.kittenfs.store.record.HistoryEntry;
import io.kittenfs.store.record.KeyHistory;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.PutOutcome;
import io.kittenfs.store.record.StoredRecord;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Replaces the bytes of an entry in the history of a key with others of the same size. Its id,
 * times, lock and headers stay, and the former bytes are gone. Twins share the new bytes.
 *
 * <p>Of the new fields, only the MD5 and the checksum are used. A repair ignores object locks, so
 * its routes require the cluster's secret while any bucket has object lock.
 */
public record Repair(VersionId id) implements Placement {
  @Override
  public PutOutcome store(PutCommand right, StoreTransaction transaction) {
    History history = History.of(transaction, right.slot(), right.key(), right.nowMillis());
    KeyHistory entries = history.entries();
    HistoryEntry entry = find(entries);
    Metadata wrong = entries.withBytes(entry).recordForReaders().metadata();
    if (wrong.size() != right.value().size()) {
      throw new Refusal(
          ErrorCode.CONFLICT, "A repair cannot change the size of a version. Nothing was stored.");
    }
    if (Arrays.equals(wrong.digest().asBytes(), right.value().digest())) {
      return new PutOutcome(wrong, false, true);
    }
    transaction.locks().ignoreAllLocks();
    List<HistoryEntry> sharing = new ArrayList<>(entries.versionsSharingBytesWith(entry));
    sharing.add(entry);
    for (HistoryEntry member : sharing) {
      StoredRecord repaired = repaired(member, right);
      if (member.layer() == Layer.VALUES) {
        history.revisePresent(member, repaired);
      } else {
        history.replace(member, repaired);
      }
    }
    assert history.isConsistent() : right.key();
    KeyHistory after = history.entries();
    return new PutOutcome(after.withBytes(find(after)).recordForReaders().metadata(), false);
  }

  private HistoryEntry find(KeyHistory entries) {
    return entries
        .find(id, KeyHistory.ALL_LAYERS)
        .filter(entry -> !entry.isMarker())
        .orElseThrow(() ->
            new Refusal(ErrorCode.NOT_FOUND, "The key has no such version. Nothing was stored."));
  }

  private static StoredRecord repaired(HistoryEntry entryToRepair, PutCommand correctPut) {
    Map<String, String> fields = new HashMap<>(entryToRepair.metadata().fields().values());
    for (String digest : List.of(RepresentationFields.MD5, RepresentationFields.S3_CHECKSUM)) {
      fields.computeIfPresent(digest, correctPut.fields().values()::getOrDefault);
    }
    StoredRecord described =
        new StoredRecord(
            entryToRepair.metadata().withFields(new RepresentationFields(fields)),
            entryToRepair.record().value());
    return entryToRepair.isLink() ? described : described.withBytes(correctPut.value());
  }
}
