package io.kittenfs.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import com.google.common.hash.HashCode;
import io.kittenfs.fixture.Choices;
import io.kittenfs.model.Key;
import io.kittenfs.model.KeyHash;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.Span;
import io.kittenfs.model.VersionId;
import io.kittenfs.model.cluster.SlotRange;
import io.kittenfs.model.event.EventType;
import io.kittenfs.model.history.GivenOrigin;
import io.kittenfs.model.history.GivenVersion;
import io.kittenfs.model.history.Removal;
import io.kittenfs.store.command.AssignCommand;
import io.kittenfs.store.command.BeginValueRowsCommand;
import io.kittenfs.store.command.CheckpointCommand;
import io.kittenfs.store.command.ClearCommand;
import io.kittenfs.store.command.ClockCommand;
import io.kittenfs.store.command.CountCommand;
import io.kittenfs.store.command.DissolveCommand;
import io.kittenfs.store.command.ExpireCommand;
import io.kittenfs.store.command.ForgetCommand;
import io.kittenfs.store.command.FormatCommand;
import io.kittenfs.store.command.GapsCommand;
import io.kittenfs.store.command.HorizonCommand;
import io.kittenfs.store.command.ImportCommand;
import io.kittenfs.store.command.IncomingRecord;
import io.kittenfs.store.command.LockCommand;
import io.kittenfs.store.command.LockTimes;
import io.kittenfs.store.command.MoveInCommand;
import io.kittenfs.store.command.MoveOutCommand;
import io.kittenfs.store.command.PurgeCommand;
import io.kittenfs.store.command.PutCommand;
import io.kittenfs.store.command.RememberedRequest;
import io.kittenfs.store.command.RemoveCommand;
import io.kittenfs.store.command.Repair;
import io.kittenfs.store.command.RestoreCommand;
import io.kittenfs.store.command.RevokeCommand;
import io.kittenfs.store.command.SaveRegistryCommand;
import io.kittenfs.store.command.SavedObject;
import io.kittenfs.store.command.SavedVersion;
import io.kittenfs.store.command.StoreCodec;
import io.kittenfs.store.command.StoreCommand;
import io.kittenfs.store.command.SweepCommand;
import io.kittenfs.store.command.TagCommand;
import io.kittenfs.store.command.TagVersionCommand;
import io.kittenfs.store.command.TouchCommand;
import io.kittenfs.store.command.WriteContext;
import io.kittenfs.store.command.WriteRulesCommand;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.StoredRecord;
import io.kittenfs.store.runtime.StoreOptions;
import io.kittenfs.store.value.BlobId;
import io.kittenfs.store.value.BlobValue;
import io.kittenfs.store.value.InlineValue;
import io.kittenfs.store.value.StagedValue;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Random commands of every kind. */
public final class RandomCommands {
  private static final long CENTURY_MILLIS = Duration.ofDays(36_525).toMillis();

  private final Choices choices;
  private final Map<Class<?>, Supplier<? extends StoreCommand<?>>> kinds = new HashMap<>();

  public RandomCommands(Choices choices) {
    this.choices = choices;
    add(FormatCommand.class, () -> new FormatCommand(anyInt(), flag(), anyLong()));
    add(PutCommand.class, this::put);
    add(
        TouchCommand.class,
        () ->
            new TouchCommand(anyInt(), hash(), condition(), ttl(), anyLong(), rememberedContext()));
    add(
        HorizonCommand.class,
        () -> new HorizonCommand(anyInt(), anyInt(), anyInt() > 0, anyLong(), anyLong()));
    add(TagCommand.class, () -> new TagCommand(anyInt(), hash(), choices.bytes(32), anyLong()));
    add(
        ForgetCommand.class,
        () -> new ForgetCommand(anyInt(), choices.of(Layer.values()), many(this::hash), anyLong()));
    add(ExpireCommand.class, () -> new ExpireCommand(anyInt(), many(this::hash), anyLong()));
    add(ClearCommand.class, () -> new ClearCommand(anyInt()));
    add(AssignCommand.class, () -> new AssignCommand(anyInt(), anyLong()));
    add(RevokeCommand.class, () -> new RevokeCommand(many(this::range)));
    add(
        SaveRegistryCommand.class,
        () -> new SaveRegistryCommand(anyLong(), anyLong(), choices.bytes(32)));
    add(BeginValueRowsCommand.class, BeginValueRowsCommand::new);
    add(DissolveCommand.class, () -> new DissolveCommand(anyInt()));

    add(MoveOutCommand.Begin.class, () -> new MoveOutCommand.Begin(anyInt(), anyInt(), anyLong()));
    add(MoveOutCommand.Freeze.class, () -> new MoveOutCommand.Freeze(anyInt(), anyLong()));
    add(
        MoveOutCommand.FreezeEmpty.class,
        () -> new MoveOutCommand.FreezeEmpty(anyInt(), anyInt(), anyLong()));
    add(MoveOutCommand.Abandon.class, () -> new MoveOutCommand.Abandon(anyInt(), anyLong()));
    add(MoveOutCommand.Release.class, () -> new MoveOutCommand.Release(anyInt(), anyLong()));
    add(MoveOutCommand.Confirm.class, () -> new MoveOutCommand.Confirm(anyInt(), anyLong()));
    add(MoveOutCommand.Reclaim.class, () -> new MoveOutCommand.Reclaim(anyInt(), anyLong()));

    add(
        MoveInCommand.Begin.class,
        () -> new MoveInCommand.Begin(anyInt(), anyLong(), anyLong(), anyInt()));
    add(
        MoveInCommand.BeginEmpty.class,
        () -> new MoveInCommand.BeginEmpty(anyInt(), anyLong(), anyLong(), anyInt()));
    add(
        MoveInCommand.Write.class,
        () -> new MoveInCommand.Write(anyInt(), anyLong(), anyLong(), arrivals()));
    add(MoveInCommand.Seal.class, () -> new MoveInCommand.Seal(anyInt(), anyLong(), anyLong()));
    add(
        MoveInCommand.Own.class,
        () -> new MoveInCommand.Own(anyInt(), anyLong(), anyLong(), anyLong(), anyLong()));
    add(
        MoveInCommand.Abandon.class,
        () -> new MoveInCommand.Abandon(anyInt(), anyLong(), anyLong()));

    add(ClockCommand.Check.class, () -> new ClockCommand.Check(anyLong(), flag()));
    add(
        ClockCommand.Redate.class,
        () ->
            new ClockCommand.Redate(
                anyInt(), choices.of(Layer.values()), many(this::hash), anyLong()));
    add(ClockCommand.Settle.class, () -> new ClockCommand.Settle(anyLong()));
    add(ClockCommand.Skip.class, () -> new ClockCommand.Skip(anyLong(), anyLong()));

    add(GapsCommand.Begin.class, () -> new GapsCommand.Begin(anyLong(), anyLong()));
    add(
        GapsCommand.Merge.class,
        () -> new GapsCommand.Merge(anyLong(), anyLong(), anyLong(), choices.bytes(51)));

    add(ImportCommand.Begin.class, () -> new ImportCommand.Begin(anyInt()));
    add(
        ImportCommand.Write.class,
        () -> new ImportCommand.Write(anyInt(), anyInt(), arrivals(), anyLong()));
    add(ImportCommand.Commit.class, () -> new ImportCommand.Commit(anyInt(), anyInt(), flag()));
    add(ImportCommand.Abort.class, () -> new ImportCommand.Abort(anyInt(), anyInt()));

    add(
        SweepCommand.Records.class,
        () -> new SweepCommand.Records(anyInt(), anyInt(), many(this::hash)));
    add(SweepCommand.Generation.class, () -> new SweepCommand.Generation(anyInt(), anyInt()));
    add(
        SweepCommand.Changes.class,
        () -> new SweepCommand.Changes(anyInt(), anyLong(), many(() -> choices.bytes(51))));
    add(SweepCommand.Blobs.class, () -> new SweepCommand.Blobs(many(this::blobId)));
    add(CountCommand.Begin.class, () -> new CountCommand.Begin(flag()));
    add(CountCommand.Step.class, CountCommand.Step::new);
    add(WriteRulesCommand.class, () -> new WriteRulesCommand(anyLong(), rows(), rows()));
    add(
        RemoveCommand.class,
        () ->
            new RemoveCommand(
                anyInt(), key(), removal(), condition(), anyLong(), rememberedContext()));
    add(
        PurgeCommand.class,
        () -> new PurgeCommand(anyInt(), key(), removal(), anyLong(), anyLong(), context()));
    add(
        RestoreCommand.class,
        () ->
            new RestoreCommand(
                anyInt(), key(), anyLong(), condition(), anyLong(), rememberedContext()));
    add(
        TagVersionCommand.class,
        () -> new TagVersionCommand(anyInt(), key(), anyLong(), choices.bytes(32), anyLong()));
    add(
        LockCommand.class,
        () ->
            new LockCommand(
                anyInt(), key(), anyLong(), choices.ascii(0, 80), flag(), anyLong(), context()));
    add(GapsCommand.Recovered.class, () -> new GapsCommand.Recovered(anyLong(), choices.bytes(18)));
    add(CheckpointCommand.class, () -> new CheckpointCommand(anyLong(), flag()));
  }

  private <C extends StoreCommand<?>> void add(Class<C> kind, Supplier<C> command) {
    kinds.put(kind, command);
  }

  /** One command of each kind; fails if a kind is missing here. */
  public List<StoreCommand<?>> ofEachKind() {
    return StoreCodec.TYPES.values().stream().<StoreCommand<?>>map(this::ofKind).toList();
  }

  private StoreCommand<?> ofKind(Class<?> kind) {
    Supplier<? extends StoreCommand<?>> command = kinds.get(kind);
    assertThat(command).as("commands of %s", kind.getName()).isNotNull();
    return command.get();
  }

  private int anyInt() {
    return choices.between(Integer.MIN_VALUE, Integer.MAX_VALUE);
  }

  private long anyLong() {
    return choices.between(Long.MIN_VALUE, Long.MAX_VALUE);
  }

  private boolean flag() {
    return choices.nextBoolean();
  }

  /** A list that is short most of the time, because many elements take long to create. */
  private <T> List<T> many(Supplier<T> element) {
    return choices.list(0, choices.of(3, 3, 3, 255), element);
  }

  private Map<String, byte[]> rows() {
    return Maps.toMap(many(() -> choices.ascii(1, 63)), _ -> choices.bytes(17));
  }

  private WriteContext context() {
    return new WriteContext(
        choices.ascii(0, 80),
        optional(() -> choices.of(Layer.KEPT, Layer.HELD)),
        optional(() -> new LockTimes(anyLong(), anyLong(), anyLong(), anyLong())),
        Optional.empty());
  }

  private WriteContext rememberedContext() {
    return context().withOnce(optional(() -> new RememberedRequest(key(), choices.bytes(32))));
  }

  private PutCommand put() {
    PutCommand put =
        PutCommand.of(anyInt(), key(), value(), fields(), choices.between(0, 2 * CENTURY_MILLIS))
            .withCondition(condition())
            .withTtl(ttl())
            .withJoins(optional(this::key))
            .withEvent(choices.of(EventType.values()))
            .withContext(rememberedContext());
    PutCommand dated = put.withModified(time()).withExpires(optional(this::time));
    return choices.of(
        put,
        dated,
        dated.withPlacement(Optional.of(new SavedObject(choices.ascii(0, 20)))),
        dated.withPlacement(Optional.of(new SavedVersion(givenVersion(), flag()))),
        put.withPlacement(Optional.of(new Repair(version()))));
  }

  private GivenVersion givenVersion() {
    return new GivenVersion(
        version(),
        choices.of(GivenVersion.Kind.VERSION, GivenVersion.Kind.MARKER, GivenVersion.Kind.HELD),
        flag(),
        optional(this::time),
        new GivenOrigin(
            choices.of("", "cat"),
            choices.of("", "dog"),
            choices.list(0, 2, () -> new Span(time().toEpochMilli(), time().toEpochMilli())),
            optional(this::version).map(VersionId::text).orElse(""),
            flag(),
            flag(),
            time()));
  }

  private VersionId version() {
    return new VersionId(choices.between(1, Long.MAX_VALUE));
  }

  private Removal removal() {
    return choices.of(
        Removal.purging(version()),
        Removal.OF_PRESENT_VALUE,
        Removal.FOREVER.onlySince(time()),
        Removal.OF_HELD_VALUES.onlySince(time()),
        Removal.ofVersion(version()).bypassingGovernance(flag()));
  }

  private SlotRange range() {
    int one = choices.between(0, Short.MAX_VALUE);
    int other = choices.between(0, Short.MAX_VALUE);
    return new SlotRange(
        Math.min(one, other), Math.max(one, other), choices.between(0, Long.MAX_VALUE));
  }

  private Key key() {
    return Key.of(choices.text(1, Key.MAX_BYTES / 3));
  }

  private KeyHash hash() {
    return KeyHash.ofBytes(choices.bytes(KeyHash.BYTES));
  }

  private BlobId blobId() {
    return BlobId.random(choices);
  }

  private StagedValue value() {
    if (choices.nextBoolean()) {
      return new BlobValue(blobId(), anyLong(), choices.bytes(32), anyLong());
    }
    byte[] array = choices.bytes(choices.between(0, StoreOptions.DEFAULT_INLINE_MAX));
    int offset = choices.between(0, array.length);
    return new InlineValue(array, offset, array.length - offset, choices.bytes(32));
  }

  private RepresentationFields fields() {
    List<String> names = RepresentationFields.STORED_FIELD_NAMES;
    Map<String, String> all = new HashMap<>();
    for (String name : names) {
      if (name.equals(names.get(0)) || choices.nextBoolean()) {
        all.put(name, choices.ascii(0, 1024));
      }
    }
    return new RepresentationFields(all);
  }

  private Precondition condition() {
    Map<Class<?>, Supplier<Precondition>> conditions =
        Map.of(
            Precondition.None.class, Precondition.None::new,
            Precondition.Absent.class, Precondition.Absent::new,
            Precondition.Present.class, Precondition.Present::new,
            Precondition.Matches.class,
                () -> new Precondition.Matches(many(() -> choices.text(0, 50))),
            Precondition.AsScanned.class,
                () ->
                    new Precondition.AsScanned(
                        choices.text(0, 50),
                        optional(() -> choices.ascii(0, 200)).orElse(null),
                        choices.nextLong(),
                        choices.between(0, 101),
                        choices.nextLong()));
    Class<?>[] kinds = Precondition.class.getPermittedSubclasses();
    assertThat(conditions).containsOnlyKeys(kinds);
    return conditions.get(choices.of(kinds)).get();
  }

  private Optional<Duration> ttl() {
    return optional(() -> Duration.ofMillis(choices.between(1, CENTURY_MILLIS)));
  }

  private Instant time() {
    return Instant.ofEpochMilli(choices.between(1, 2 * CENTURY_MILLIS));
  }

  private <T> Optional<T> optional(Supplier<T> value) {
    return choices.nextBoolean() ? Optional.of(value.get()) : Optional.empty();
  }

  private List<IncomingRecord> arrivals() {
    return choices.list(0, 8, this::arrival);
  }

  private IncomingRecord arrival() {
    Key key = key();
    if (choices.nextBoolean()) {
      return IncomingRecord.removal(key.hash());
    }
    StagedValue value = value();
    StoredRecord record =
        new StoredRecord(
            new Metadata(
                key,
                anyLong(),
                time(),
                time(),
                fields(),
                value.size(),
                HashCode.fromBytes(value.digest()),
                optional(this::time)),
            value);
    return IncomingRecord.of(choices.of(Layer.values()), record);
  }
}
