package io.kittenfs.store.legacy;

import static io.kittenfs.store.legacy.PositionalFields.NO_TIME;
import static io.kittenfs.store.legacy.PositionalFields.bytes;
import static io.kittenfs.store.legacy.PositionalFields.condition;
import static io.kittenfs.store.legacy.PositionalFields.flag;
import static io.kittenfs.store.legacy.PositionalFields.key;
import static io.kittenfs.store.legacy.PositionalFields.list;
import static io.kittenfs.store.legacy.PositionalFields.text;
import static io.kittenfs.store.legacy.PositionalFields.time;
import static io.kittenfs.store.legacy.PositionalFields.ttl;
import static io.kittenfs.store.legacy.PositionalFields.version;

import com.google.common.base.Preconditions;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import io.kittenfs.log.CommandCodec;
import io.kittenfs.model.Key;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.VersionId;
import io.kittenfs.model.event.EventType;
import io.kittenfs.model.history.GivenVersion;
import io.kittenfs.store.command.LockTimes;
import io.kittenfs.store.command.Placement;
import io.kittenfs.store.command.PutCommand;
import io.kittenfs.store.command.RememberedRequest;
import io.kittenfs.store.command.Repair;
import io.kittenfs.store.command.SavedObject;
import io.kittenfs.store.command.SavedVersion;
import io.kittenfs.store.command.StoreCodec;
import io.kittenfs.store.command.StoreCommand;
import io.kittenfs.store.command.WriteContext;
import io.kittenfs.store.command.WriteRulesCommand;
import io.kittenfs.store.record.Formats;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.StoredRecord;
import io.kittenfs.store.value.StagedValue;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;

/** Reads one command up to format 7, and moves the fields of its wrappers into a flat command. */
final class PositionalReader {
  private static final ImmutableMap<Integer, PositionalLayout> LAYOUTS =
      Maps.uniqueIndex(PositionalLayout.ALL, PositionalLayout::tag);

  private final ByteBuffer in;
  private final List<UnaryOperator<PutCommand>> fieldsOfPut = new ArrayList<>();
  private WriteContext context = WriteContext.NONE;
  private Map<String, byte[]> eventFilters = Map.of();
  private OptionalInt format = OptionalInt.empty();

  private PositionalReader(ByteBuffer in) {
    this.in = in;
  }

  /** As {@link CommandCodec#decode}. */
  static StoreCommand<?> decode(ByteBuffer bytes) {
    // A slice keeps the caller's position, and is always big-endian.
    PositionalReader reader = new PositionalReader(bytes.slice());
    try {
      return reader.read();
    } catch (ReflectiveOperationException | RuntimeException e) {
      throw StoreCodec.damaged(e);
    }
  }

  private StoreCommand<?> read() throws ReflectiveOperationException {
    int tag;
    do {
      Formats.check(in.get(), (byte) 1, PositionalLayout.VERSION);
      tag = in.get();
    } while (readWrapper(tag));

    StoreCommand<?> command =
        switch (tag) {
          case PositionalLayout.PUT -> readPut();
          case PositionalLayout.RULES ->
              new WriteRulesCommand(in.getLong(), readRowsOfBuckets(), eventFilters);
          case PositionalLayout.DELETE -> readChangeOfFormat4(tag, context);
          case PositionalLayout.UNDO ->
              readChangeOfFormat4(tag, context.withKeptIn(Optional.of(Layer.KEPT)));
          default -> LAYOUTS.get(tag).read(in, context);
        };
    Preconditions.checkArgument(!in.hasRemaining(), "bytes after a command");
    return format.isPresent() ? new LegacyWrite<>(format.getAsInt(), command) : command;
  }

  /** Reads the fields of a wrapper; returns false if the tag is that of another command. */
  private boolean readWrapper(int tag) {
    switch (tag) {
      case PositionalLayout.KEEPING, PositionalLayout.HOLDING -> {
        format = OptionalInt.of(LegacyWrite.FORMAT_4);
        context =
            context.withKeptIn(
                Optional.of(tag == PositionalLayout.KEEPING ? Layer.KEPT : Layer.HELD));
      }
      case PositionalLayout.RETIRING ->
          context =
              context
                  .withKeptIn(
                      Optional.of(Layer.ofCode(in.get())).filter(layer -> layer != Layer.VALUES))
                  .withAuthor(text(in));
      case PositionalLayout.TIMED ->
          context =
              context.withLockTimes(
                  Optional.of(
                      new LockTimes(in.getLong(), in.getLong(), in.getLong(), in.getLong())));
      case PositionalLayout.IDEMPOTENT_PUT, PositionalLayout.IDEMPOTENT_CHANGE -> {
        // The slot before the request, and the time after it, repeat those of the command.
        in.getInt();
        context = context.withOnce(Optional.of(new RememberedRequest(key(in), bytes(in))));
        in.getLong();
      }
      case PositionalLayout.NAMED -> {
        EventType event = EventType.valueOf(text(in));
        fieldsOfPut.add(put -> put.withEvent(event));
      }
      case PositionalLayout.JOIN -> {
        Key part = key(in);
        var _ = key(in);
        fieldsOfPut.add(put -> put.withJoins(Optional.of(part)));
      }
      case PositionalLayout.DATED -> setTimes(Instant.ofEpochMilli(in.getLong()), time(in, 0));
      case PositionalLayout.REPAIR -> place(new Repair(new VersionId(in.getLong())));
      case PositionalLayout.SAVED_OBJECT -> place(new SavedObject(text(in)));
      case PositionalLayout.VERSION_OF_FORMAT_6 -> {
        format = OptionalInt.of(LegacyWrite.FORMAT_6);
        readSavedVersion(false);
      }
      case PositionalLayout.SAVED_VERSION -> readSavedVersion(true);
      case PositionalLayout.EVENT_RULES -> eventFilters = readRowsOfBuckets();
      default -> {
        return false;
      }
    }
    return true;
  }

  private void setTimes(Instant modified, Optional<Instant> expires) {
    fieldsOfPut.add(put -> put.withModified(modified).withExpires(expires));
  }

  private void place(Placement placement) {
    fieldsOfPut.add(put -> put.withPlacement(Optional.of(placement)));
  }

  private void readSavedVersion(boolean hasFormat7) {
    Optional<Instant> modified = time(in, NO_TIME);
    Optional<Instant> expires = time(in, NO_TIME);
    GivenVersion version = version(in);
    boolean isHeld = hasFormat7 && flag(in);
    Instant stored =
        hasFormat7 ? Instant.ofEpochMilli(in.getLong()) : Metadata.timeOf(version.id().value());
    boolean hasWrongDates = hasFormat7 && flag(in);

    setTimes(modified.orElse(stored), expires);
    place(
        new SavedVersion(
            version.with(version.origin().withHeld(isHeld).withStoredAt(stored)), hasWrongDates));
  }

  /** The key, the fields, the value and the time are written as a record of the store. */
  private PutCommand readPut() {
    int slot = in.getInt();
    Precondition condition = condition(in);
    Optional<Duration> ttl = ttl(in);
    StoredRecord record = StoredRecord.decode(bytes(in));
    Metadata of = record.metadata();
    PutCommand put =
        PutCommand.of(
                slot,
                of.key(),
                (StagedValue) record.value(),
                of.fields(),
                of.modified().toEpochMilli())
            .withCondition(condition)
            .withTtl(ttl)
            .withContext(context);
    for (UnaryOperator<PutCommand> field : fieldsOfPut) {
      put = field.apply(put);
    }
    return put;
  }

  private StoreCommand<?> readChangeOfFormat4(int tag, WriteContext itsContext)
      throws ReflectiveOperationException {
    format = OptionalInt.of(LegacyWrite.FORMAT_4);
    return LAYOUTS.get(tag).read(in, itsContext);
  }

  private Map<String, byte[]> readRowsOfBuckets() {
    List<String> buckets = list(in, PositionalFields::text);
    Iterator<byte[]> row = list(in, PositionalFields::bytes).iterator();
    return Maps.toMap(buckets, _ -> row.next());
  }
}
