package io.kittenfs.store.command;

import com.google.common.collect.ImmutableSortedMap;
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
import io.kittenfs.model.history.GivenTimes;
import io.kittenfs.model.history.GivenVersion;
import io.kittenfs.model.history.Removal;
import io.kittenfs.store.command.Format4Commands.DeleteCommand;
import io.kittenfs.store.command.Format4Commands.HoldingCommand;
import io.kittenfs.store.command.Format4Commands.KeepingCommand;
import io.kittenfs.store.command.Format4Commands.UndoCommand;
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

/** At least one command of every kind, always the same ones, by name. */
final class SampleCommands {
  private static final byte[] PURR = "purr".getBytes(StandardCharsets.UTF_8);
  private static final byte[] DIGEST = Hashing.sha256().hashBytes(PURR).asBytes();

  static final Map<String, StoreCommand<?>> ALL = all();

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
    all.put("FormatCommand", new FormatCommand(1024, false));
    all.put("FormatCommand.owned", new FormatCommand(1, true));
    all.put(
        "PutCommand",
        new PutCommand(
            513, key, hash, inline, type, new Precondition.None(), Optional.empty(), now));
    all.put(
        "PutCommand.fields.absent.ttl",
        new PutCommand(
            513,
            key,
            hash,
            inline,
            fields,
            new Precondition.Absent(),
            Optional.of(Duration.ofMinutes(1)),
            now));
    all.put(
        "PutCommand.blob.matches",
        new PutCommand(
            513,
            key,
            hash,
            large,
            type,
            new Precondition.Matches(List.of("\"4f2a\"", "\"é\"")),
            Optional.empty(),
            now));
    all.put("DeleteCommand", new DeleteCommand(513, hash, new Precondition.None(), now));
    all.put("DeleteCommand.present", new DeleteCommand(513, hash, new Precondition.Present(), now));
    all.put(
        "TouchCommand",
        new TouchCommand(513, hash, new Precondition.None(), Optional.empty(), now));
    all.put(
        "TouchCommand.present.ttl",
        new TouchCommand(
            513, hash, new Precondition.Present(), Optional.of(Duration.ofMinutes(1)), now));
    all.put("ExpireCommand", new ExpireCommand(513, List.of(hash, other), now));
    all.put(
        "KeepingCommand",
        new KeepingCommand<>(new DeleteCommand(513, hash, new Precondition.Present(), now)));
    PutCommand put =
        new PutCommand(
            513, key, hash, inline, type, new Precondition.None(), Optional.empty(), now);
    all.put("OnceCommand", new IdempotentPut(513, Key.of("id"), DIGEST, now, put));
    all.put(
        "OnceCommand.keeping",
        new IdempotentPut(513, Key.of("id"), DIGEST, now, new KeepingCommand<>(put)));
    all.put("UndoCommand", new UndoCommand(513, hash, new Precondition.Absent(), now));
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
    all.put("MoveInCommand.Own", new MoveInCommand.Own(513, epoch, move, 0x2122232425262728L));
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
        new IdempotentChange(
            513,
            Key.of("id"),
            DIGEST,
            now,
            new UndoCommand(513, hash, new Precondition.Absent(), now)));
    all.put("DatedPutCommand", new DatedPutCommand(epoch, move, put));
    all.put("SaveRegistryCommand", new SaveRegistryCommand(epoch, move, PURR));
    all.put("HoldingCommand", new HoldingCommand<>(put));
    all.put("TagCommand", new TagCommand(513, hash, PURR, now));
    all.put("HorizonCommand", new HorizonCommand(1, 513, true, 2, now));
    all.put("MoveInCommand.OwnWatched", new MoveInCommand.OwnWatched(513, 3, 4, 5, 6));
    all.put("IndexCommand.Begin", new IndexCommand.Begin());
    all.put("IndexCommand.Add", new IndexCommand.Add(List.of(key), List.of(Key.of("other"))));
    all.put("IndexCommand.End", new IndexCommand.End());
    all.put("CountCommand.Begin", new CountCommand.Begin(true));
    all.put("CountCommand.Step", new CountCommand.Step());
    all.put(
        "WriteRulesCommand",
        new WriteRulesCommand(
            epoch,
            List.of(Key.of("box")),
            List.of(HexFormat.of().parseHex("0100000000000000057fffffffffffffff"))));
    all.put("JoinCommand", new JoinCommand(Key.of("other"), key, put));
    all.put(
        "WriteRulesCommand.versioning",
        WriteRulesCommand.of(
            new WriteRules(
                epoch,
                ImmutableSortedMap.of(),
                ImmutableSortedMap.of("box", Versioning.SUSPENDED))));
    all.put("RetiringCommand", new RetiringCommand<>(Layer.HELD, "cat (0123)", put));
    Instant then = Instant.ofEpochMilli(now);
    all.put(
        "RemoveCommand",
        new RemoveCommand(
            513, key, Removal.ofVersion(new VersionId(move)), new Precondition.Present(), now));
    all.put("PurgeCommand", new PurgeCommand(513, key, Removal.FOREVER.onlySince(then), move, now));
    all.put("RestoreCommand", new RestoreCommand(513, key, move, new Precondition.Absent(), now));
    all.put(
        "AddVersionCommand",
        new AddVersionCommand(
            new GivenTimes(Optional.of(then), Optional.empty())
                .with(
                    new GivenVersion(
                        new VersionId(move),
                        GivenVersion.Kind.HELD,
                        true,
                        Optional.of(then.plusSeconds(1)))),
            put));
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
    all.put("LockCommand", new LockCommand(513, key, move, "legal-hold=on", true, now));
    all.put(
        "TimedCommand",
        new TimedCommand<>(
            1,
            2,
            3,
            4,
            new RemoveCommand(
                513,
                key,
                Removal.ofVersion(new VersionId(move)).bypassingGovernance(true),
                new Precondition.None(),
                now)));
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
            513, key, Removal.purging(new VersionId(move)), new Precondition.None(), now));
    all.put(
        "AddVersionCommand.origin",
        new AddVersionCommand(
            GivenTimes.NONE.with(
                new GivenVersion(
                    new VersionId(move),
                    GivenVersion.Kind.MARKER,
                    false,
                    Optional.empty(),
                    new GivenOrigin("one", "other", List.of(span), new VersionId(7).text(), true))),
            put));
    Origin origin =
        new Origin(
            70,
            Set.of(Origin.Trait.HAS_ID),
            "one",
            "other",
            new Timeline(List.of(span), now + 2, span, now + 3),
            71,
            new Origin.BackupRestore("third", now),
            Origin.WriteTimes.NONE);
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
    all.put("RepairCommand", new RepairCommand(move, put));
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
    all.put("CountCommand.AddOverhead", new CountCommand.AddOverhead());
    all.put("SavedObjectCommand", new SavedObjectCommand("one", new DatedPutCommand(now, 0, put)));
    all.put(
        "AddVersionCommand.OfFormat7",
        new AddVersionCommand.OfFormat7(
            GivenTimes.NONE.with(
                new GivenVersion(
                    new VersionId(move),
                    GivenVersion.Kind.VERSION,
                    false,
                    Optional.of(Instant.ofEpochMilli(now)))),
            true,
            now,
            false,
            put));
    all.put(
        "EventRulesCommand",
        EventRulesCommand.of(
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
    all.put("NamedPutCommand", new NamedPutCommand("COPY", put));
    return all;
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
