package io.kittenfs.store.command;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import io.kittenfs.model.Key;
import io.kittenfs.model.KeyHash;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.Origin;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.Span;
import io.kittenfs.model.Timeline;
import io.kittenfs.model.VersionId;
import io.kittenfs.model.bucket.LockRule;
import io.kittenfs.model.bucket.Versioning;
import io.kittenfs.model.bucket.WriteRules;
import io.kittenfs.model.cluster.SlotRange;
import io.kittenfs.model.event.EventFilter;
import io.kittenfs.model.event.EventType;
import io.kittenfs.model.history.Gap;
import io.kittenfs.model.history.GivenOrigin;
import io.kittenfs.model.history.GivenVersion;
import io.kittenfs.model.history.Removal;
import io.kittenfs.store.legacy.Format4Changes.Delete;
import io.kittenfs.store.legacy.Format4Changes.Undo;
import io.kittenfs.store.legacy.LegacyWrite;
import io.kittenfs.store.legacy.UpgradeStep;
import io.kittenfs.store.record.GapRows;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.RowKeys;
import io.kittenfs.store.record.StoredRecord;
import io.kittenfs.store.value.BlobId;
import io.kittenfs.store.value.BlobValue;
import io.kittenfs.store.value.InlineValue;
import io.kittenfs.store.value.StagedValue;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** At least one command of every kind, always the same ones, by their names in the golden files. */
public final class SampleCommands {
  private static final byte[] PURR = "purr".getBytes(StandardCharsets.UTF_8);
  private static final byte[] DIGEST = Hashing.sha256().hashBytes(PURR).asBytes();

  public static final Map<String, StoreCommand<?>> ALL = all();

  private SampleCommands() {}

  private static Map<String, StoreCommand<?>> all() {
    Key key = Key.of("mood/é");
    KeyHash hash = key.hash();
    KeyHash other = Key.of("other").hash();
    BlobId blob = new BlobId("00112233445566778899aabbccddeeff");
    BlobId otherBlob = new BlobId("ffeeddccbbaa99887766554433221100");
    RepresentationFields type = RepresentationFields.ofType("text/css");
    RepresentationFields fields =
        new RepresentationFields(
            Map.of(
                "Content-Type", "text/plain",
                "Content-Encoding", "br",
                "Content-Language", "en",
                "Content-Disposition", "inline",
                "Cache-Control", "no-store"));
    StagedValue inline = new InlineValue(PURR, 0, PURR.length, DIGEST);
    StagedValue large = new BlobValue(blob, 1L << 33, DIGEST, 0);
    List<IncomingRecord> arrivals =
        List.of(
            IncomingRecord.of(Layer.VALUES, record(key, fields, inline)),
            IncomingRecord.removal(other),
            IncomingRecord.of(Layer.VALUES, record(Key.of("large"), type, large)));
    long now = 1_700_000_000_000L;
    long epoch = 0x0102030405060708L;
    long move = 0x1112131415161718L;

    Map<String, StoreCommand<?>> all = new LinkedHashMap<>();
    all.put("FormatCommand", new UpgradeStep.FormatSlots(1024, false));
    all.put("FormatCommand.owned", new UpgradeStep.FormatSlots(1, true));
    all.put("BeginValueRowsCommand", new BeginValueRowsCommand());
    all.put("FormatCommand.present", new FormatCommand(1024, true, now));
    PutCommand put = PutCommand.of(513, key, inline, type, now);
    WriteContext none = WriteContext.NONE;
    WriteContext keeping = none.withKeptIn(Optional.of(Layer.KEPT));
    WriteContext holding = none.withKeptIn(Optional.of(Layer.HELD));
    Optional<RememberedRequest> once = Optional.of(new RememberedRequest(Key.of("id"), DIGEST));
    Optional<Duration> minute = Optional.of(Duration.ofMinutes(1));
    all.put("PutCommand", put);
    all.put(
        "PutCommand.fields.absent.ttl",
        put.withFields(fields).withCondition(new Precondition.Absent()).withTtl(minute));
    all.put(
        "PutCommand.blob.matches",
        put.withValue(large).withCondition(new Precondition.Matches(List.of("\"4f2a\"", "\"é\""))));
    all.put("DeleteCommand", ofFormat4(new Delete(513, hash, new Precondition.None(), now, none)));
    all.put(
        "DeleteCommand.present",
        ofFormat4(new Delete(513, hash, new Precondition.Present(), now, none)));
    all.put(
        "TouchCommand",
        new TouchCommand(513, hash, new Precondition.None(), Optional.empty(), now, none));
    all.put(
        "TouchCommand.present.ttl",
        new TouchCommand(513, hash, new Precondition.Present(), minute, now, none));
    all.put("ExpireCommand", new ExpireCommand(513, List.of(hash, other), now));
    all.put(
        "KeepingCommand",
        ofFormat4(new Delete(513, hash, new Precondition.Present(), now, keeping)));
    all.put("OnceCommand", put.withContext(none.withOnce(once)));
    all.put("OnceCommand.keeping", ofFormat4(put.withContext(keeping.withOnce(once))));
    all.put("UndoCommand", ofFormat4(new Undo(513, hash, new Precondition.Absent(), now, keeping)));
    all.put("ForgetCommand", new ForgetCommand(513, Layer.ANSWERS, List.of(hash, other), now));
    all.put("ClearCommand", new ClearCommand(513));
    all.put("AssignCommand", new AssignCommand(513, epoch));
    all.put("RevokeCommand", new RevokeCommand(List.of(new SlotRange(3, 513, epoch))));
    all.put("DissolveCommand", new DissolveCommand(1024));
    all.put("MoveOutCommand.Begin", new MoveOutCommand.Begin(513, 7, now));
    all.put("MoveOutCommand.Freeze", new MoveOutCommand.Freeze(513, move));
    all.put("MoveOutCommand.FreezeEmpty", new MoveOutCommand.FreezeEmpty(513, 7, now));
    all.put("MoveOutCommand.Abandon", new MoveOutCommand.Abandon(513, move));
    all.put("MoveOutCommand.Release", new MoveOutCommand.Release(513, move));
    all.put("MoveOutCommand.Confirm", new MoveOutCommand.Confirm(513, move));
    all.put("MoveOutCommand.Reclaim", new MoveOutCommand.Reclaim(513, move));
    all.put("MoveInCommand.Begin", new MoveInCommand.Begin(513, epoch, move, 7));
    all.put("MoveInCommand.BeginEmpty", new MoveInCommand.BeginEmpty(513, epoch, move, 7));
    all.put("MoveInCommand.Write", new MoveInCommand.Write(513, epoch, move, arrivals));
    all.put(
        "MoveInCommand.Write.kept",
        new MoveInCommand.Write(
            513, epoch, move, List.of(IncomingRecord.of(Layer.KEPT, record(key, type, inline)))));
    all.put("MoveInCommand.Seal", new MoveInCommand.Seal(513, epoch, move));
    all.put("MoveInCommand.Own", new MoveInCommand.Own(513, epoch, move, 0x2122232425262728L, 0));
    all.put("MoveInCommand.Abandon", new MoveInCommand.Abandon(513, epoch, move));
    all.put("ImportCommand.Begin", new ImportCommand.Begin(513));
    all.put("ImportCommand.Write", new ImportCommand.Write(513, 3, arrivals, now));
    all.put("ImportCommand.Commit", new ImportCommand.Commit(513, 3, false));
    all.put("ImportCommand.Commit.replace", new ImportCommand.Commit(513, 3, true));
    all.put("ImportCommand.Abort", new ImportCommand.Abort(513, 3));
    all.put("SweepCommand.Records", new SweepCommand.Records(513, 3, List.of(hash, other)));
    all.put("SweepCommand.Generation", new SweepCommand.Generation(513, 3));
    all.put(
        "SweepCommand.Changes",
        new SweepCommand.Changes(
            513,
            move,
            List.of(RowKeys.change(513, move, 99, hash), RowKeys.change(513, move, 100, other))));
    all.put("SweepCommand.Blobs", new SweepCommand.Blobs(List.of(blob, otherBlob)));
    all.put("CheckpointCommand", new CheckpointCommand(move, true));
    all.put(
        "OnceChangeCommand",
        ofFormat4(new Undo(513, hash, new Precondition.Absent(), now, keeping.withOnce(once))));
    all.put(
        "DatedPutCommand",
        put.withModified(Instant.ofEpochMilli(epoch))
            .withExpires(Optional.of(Instant.ofEpochMilli(move))));
    all.put("SaveRegistryCommand", new SaveRegistryCommand(epoch, move, PURR));
    all.put("HoldingCommand", ofFormat4(put.withContext(holding)));
    all.put("TagCommand", new TagCommand(513, hash, PURR, now));
    all.put("HorizonCommand", new HorizonCommand(1, 513, true, 2, now));
    all.put("MoveInCommand.OwnWatched", new MoveInCommand.Own(513, 3, 4, 5, 6));
    all.put("IndexCommand.Begin", new UpgradeStep.BeginIndexes());
    all.put(
        "IndexCommand.Add", new UpgradeStep.AddToIndexes(List.of(key), List.of(Key.of("other"))));
    all.put("IndexCommand.End", new UpgradeStep.EndIndexes());
    all.put("CountCommand.Begin", new CountCommand.Begin(true));
    all.put("CountCommand.Step", new CountCommand.Step());
    all.put(
        "WriteRulesCommand",
        new WriteRulesCommand(
            epoch,
            Map.of("box", HexFormat.of().parseHex("0100000000000000057fffffffffffffff")),
            Map.of()));
    all.put("JoinCommand", put.withJoins(Optional.of(Key.of("other"))));
    all.put(
        "WriteRulesCommand.versioning",
        WriteRulesCommand.of(
            new WriteRules(
                epoch,
                ImmutableSortedMap.of(),
                ImmutableSortedMap.of("box", Versioning.SUSPENDED))));
    all.put("RetiringCommand", put.withContext(holding.withAuthor("cat (0123)")));
    Instant then = Instant.ofEpochMilli(now);
    all.put(
        "RemoveCommand",
        new RemoveCommand(
            513,
            key,
            Removal.ofVersion(new VersionId(move)),
            new Precondition.Present(),
            now,
            none));
    all.put(
        "PurgeCommand",
        new PurgeCommand(513, key, Removal.FOREVER.onlySince(then), move, now, none));
    all.put(
        "RestoreCommand", new RestoreCommand(513, key, move, new Precondition.Absent(), now, none));
    Instant timeOfId = Metadata.timeOf(move);
    GivenOrigin dated = GivenOrigin.NONE.withStoredAt(timeOfId);
    all.put(
        "AddVersionCommand",
        new LegacyWrite<>(
            6,
            asVersion(
                put,
                new GivenVersion(
                    new VersionId(move),
                    GivenVersion.Kind.HELD,
                    true,
                    Optional.of(then.plusSeconds(1)),
                    dated))));
    all.put("TagVersionCommand", new TagVersionCommand(513, key, move, PURR, now));
    all.put(
        "MoveInCommand.Write.version",
        new MoveInCommand.Write(
            513,
            epoch,
            move,
            List.of(
                IncomingRecord.of(
                    Layer.VERSIONS,
                    record(key, type, inline)
                        .withOrigin(
                            new Origin(
                                70,
                                Set.of(Origin.Trait.HAS_ID, Origin.Trait.HELD),
                                "cat",
                                "dog"))))));
    all.put("LockCommand", new LockCommand(513, key, move, "legal-hold=on", true, now, none));
    all.put(
        "TimedCommand",
        new RemoveCommand(
            513,
            key,
            Removal.ofVersion(new VersionId(move)).bypassingGovernance(true),
            new Precondition.None(),
            now,
            none.withLockTimes(Optional.of(new LockTimes(1, 2, 3, 4)))));
    all.put(
        "WriteRulesCommand.lock",
        WriteRulesCommand.of(
            new WriteRules(
                epoch,
                ImmutableSortedMap.of(),
                ImmutableSortedMap.of("box", Versioning.ENABLED),
                ImmutableSortedMap.of("box", LockRule.withRenewingRetention(30)))));
    Span span = new Span(now, now + 1);
    all.put("GapsCommand.Begin", new GapsCommand.Begin(2, now));
    all.put(
        "GapsCommand.Merge",
        new GapsCommand.Merge(
            now, now + 1, now + 2, GapRows.encode(List.of(Gap.of(key.text(), span)))));
    all.put(
        "RemoveCommand.purge",
        new RemoveCommand(
            513, key, Removal.purging(new VersionId(move)), new Precondition.None(), now, none));
    all.put(
        "AddVersionCommand.origin",
        new LegacyWrite<>(
            6,
            asVersion(
                put.withModified(timeOfId),
                new GivenVersion(
                    new VersionId(move),
                    GivenVersion.Kind.MARKER,
                    false,
                    Optional.empty(),
                    new GivenOrigin("one", "other", List.of(span), new VersionId(7).text(), true)
                        .withStoredAt(timeOfId)))));
    Origin origin =
        new Origin(
            70,
            Set.of(Origin.Trait.HAS_ID),
            "one",
            "other",
            new Timeline(List.of(span), now + 2, span, now + 3),
            71,
            new Origin.BackupRestore("third", now),
            Origin.WriteTimes.NONE,
            0);
    all.put(
        "MoveInCommand.Write.twin",
        new MoveInCommand.Write(
            513,
            epoch,
            move,
            List.of(
                IncomingRecord.of(
                    Layer.VERSIONS,
                    record(key, type, inline).withOrigin(origin).asLinkWithoutBytes()))));
    all.put("RepairCommand", put.withPlacement(Optional.of(new Repair(new VersionId(move)))));
    all.put("ClockCommand.Check", new ClockCommand.Check(now, true));
    all.put(
        "ClockCommand.Redate", new ClockCommand.Redate(513, Layer.KEPT, List.of(key.hash()), now));
    all.put("ClockCommand.Settle", new ClockCommand.Settle(now));
    all.put("ClockCommand.Skip", new ClockCommand.Skip(move, now));
    all.put(
        "MoveInCommand.Write.dates",
        new MoveInCommand.Write(
            513,
            epoch,
            move,
            List.of(
                IncomingRecord.of(Layer.KEPT, record(key, type, inline).withDates(now, now + 1)))));
    all.put(
        "GapsCommand.Recovered",
        new GapsCommand.Recovered(2, GapRows.encode(List.of(Gap.of("", span)))));
    all.put("CountCommand.AddOverhead", new UpgradeStep.CountOverhead());
    all.put("SavedObjectCommand", put.withPlacement(Optional.of(new SavedObject("one"))));
    all.put(
        "AddVersionCommand.OfFormat7",
        asVersion(
            put,
            new GivenVersion(
                new VersionId(move),
                GivenVersion.Kind.VERSION,
                false,
                Optional.of(then),
                GivenOrigin.NONE.withHeld(true).withStoredAt(then))));
    all.put(
        "EventRulesCommand",
        WriteRulesCommand.of(
            new WriteRules(epoch, ImmutableSortedMap.of())
                .withEvents(
                    epoch,
                    ImmutableSortedMap.of(
                        "box",
                        List.of(
                            new EventFilter(
                                "scan",
                                Set.of(EventType.COPY, EventType.DELETE),
                                "in/",
                                ".jpg"))))));
    all.put("NamedPutCommand", put.withEvent(EventType.COPY));
    all.put(
        "RemoveCommand.scanned",
        new RemoveCommand(
            513,
            key,
            Removal.OF_PRESENT_VALUE,
            new Precondition.AsScanned("\"4f2a\"", "a=b", now, 2, move),
            now,
            keeping.withOnce(once)));
    return all;
  }

  /** The commands that this release encodes with named fields. */
  public static Map<String, StoreCommand<?>> present() {
    return Maps.filterValues(ALL, command -> StoreCodec.TYPES.containsValue(command.getClass()));
  }

  private static StoreCommand<?> ofFormat4(StoreCommand<?> command) {
    return new LegacyWrite<>(LegacyWrite.FORMAT_4, command);
  }

  private static PutCommand asVersion(PutCommand put, GivenVersion version) {
    return put.withPlacement(Optional.of(new SavedVersion(version, false)));
  }

  private static StoredRecord record(Key key, RepresentationFields fields, StagedValue value) {
    return new StoredRecord(
        new Metadata(
            key,
            77,
            Instant.ofEpochMilli(1_700_000_000_000L),
            Instant.ofEpochMilli(1_700_000_001_000L),
            fields,
            value.size(),
            HashCode.fromBytes(value.digest()),
            Optional.of(Instant.ofEpochMilli(1_900_000_000_000L))),
        value);
  }
}
