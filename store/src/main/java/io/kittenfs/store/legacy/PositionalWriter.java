package io.kittenfs.store.legacy;

import com.google.common.io.ByteArrayDataOutput;
import com.google.common.io.ByteStreams;
import io.kittenfs.model.Key;
import io.kittenfs.model.KeyHash;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.Span;
import io.kittenfs.model.cluster.SlotRange;
import io.kittenfs.model.event.EventType;
import io.kittenfs.model.history.GivenOrigin;
import io.kittenfs.model.history.GivenVersion;
import io.kittenfs.model.history.Removal;
import io.kittenfs.store.command.IncomingRecord;
import io.kittenfs.store.command.KeyChange;
import io.kittenfs.store.command.PutCommand;
import io.kittenfs.store.command.Repair;
import io.kittenfs.store.command.SavedObject;
import io.kittenfs.store.command.SavedVersion;
import io.kittenfs.store.command.StoreCommand;
import io.kittenfs.store.command.WriteContext;
import io.kittenfs.store.command.WriteRulesCommand;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.StoredRecord;
import io.kittenfs.store.value.BlobId;
import io.kittenfs.wire.Releases;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Optional;
import java.util.stream.Stream;

/** Writes one command as 1.3.0 reads it, with a wrapper for each group of fields. */
final class PositionalWriter {
  private final ByteArrayDataOutput out = ByteStreams.newDataOutput();

  private PositionalWriter() {}

  /** Leaves out the fields that format 7 lacks. Throws CONFLICT if it lacks the command. */
  static byte[] encode(StoreCommand<?> command) {
    PositionalWriter writer = new PositionalWriter();
    switch (command) {
      case PutCommand put -> writer.writePut(put);
      case WriteRulesCommand rules -> {
        writer.write(
            PositionalLayout.EVENT_RULES, rules.events().keySet(), rules.events().values());
        writer.write(
            PositionalLayout.RULES,
            rules.version(),
            rules.buckets().keySet(),
            rules.buckets().values());
      }
      default -> writer.writeByLayout(command);
    }
    return writer.out.toByteArray();
  }

  private void writeByLayout(StoreCommand<?> command) {
    PositionalLayout layout =
        PositionalLayout.ALL.reverse().stream()
            .filter(it -> it.type().isInstance(command))
            .findFirst()
            .orElseThrow(Releases::notUpgraded);
    if (command instanceof KeyChange change) {
      writeRequest(
          PositionalLayout.IDEMPOTENT_CHANGE, change.slot(), change.nowMillis(), change.context());
    }
    writeContext(command.context());
    write(layout.tag(), layout.componentsOf(command));
  }

  private void writeRequest(int tag, int slot, long nowMillis, WriteContext context) {
    context.once().ifPresent(once -> write(tag, slot, once.name(), once.digest(), nowMillis));
  }

  private void writeContext(WriteContext context) {
    context
        .lockTimes()
        .ifPresent(it ->
            write(
                PositionalLayout.TIMED,
                it.passed(),
                it.cautious(),
                it.maxRetention(),
                it.heldUpTo()));
    if (context.keeps() || !context.author().isEmpty()) {
      write(PositionalLayout.RETIRING, context.keptIn().orElse(Layer.VALUES), context.author());
    }
  }

  private void writePut(PutCommand put) {
    if (put.event() != EventType.PUT) {
      write(PositionalLayout.NAMED, put.event().name());
    }
    put.joins().ifPresent(part -> write(PositionalLayout.JOIN, part, put.key()));
    writeRequest(PositionalLayout.IDEMPOTENT_PUT, put.slot(), put.nowMillis(), put.context());
    writeContext(put.context());
    switch (put.placement().orElse(null)) {
      case null -> writeDates(put);
      case SavedObject object -> {
        write(PositionalLayout.SAVED_OBJECT, object.storedBy());
        writeDates(put);
      }
      case SavedVersion saved -> writeVersion(put, saved.version(), saved.hasWrongDates());
      case Repair repair -> write(PositionalLayout.REPAIR, repair.id().value());
    }

    Instant now = Instant.ofEpochMilli(put.nowMillis());
    StoredRecord record = put.withModified(now).record(0, now, Optional.empty());
    write(PositionalLayout.PUT, put.slot(), put.condition(), put.ttl(), record.encode());
  }

  private void writeDates(PutCommand put) {
    write(PositionalLayout.DATED, put.modified(), put.expires().orElse(Instant.EPOCH));
  }

  private void writeVersion(PutCommand put, GivenVersion version, boolean hasWrongDates) {
    Instant none = Instant.ofEpochMilli(PositionalFields.NO_TIME);
    write(PositionalLayout.SAVED_VERSION, put.modified(), put.expires().orElse(none));
    fields(version.ended().orElse(none), version.id().value());
    out.writeByte(
        PositionalFields.VERSION_KINDS.indexOf(version.kind()) | PositionalFields.HAS_ORIGIN_BIT);
    GivenOrigin origin = version.origin();
    fields(version.isNull(), origin.storedBy(), origin.endedBy(), origin.spans(), origin.sameAs());
    fields(origin.undone(), origin.held(), origin.storedAt(), hasWrongDates);
  }

  private void write(int tag, Object... values) {
    out.writeByte(PositionalLayout.VERSION);
    out.writeByte(tag);
    fields(values);
  }

  private void fields(Object... values) {
    Stream.of(values).forEach(this::field);
  }

  /** The reverse of {@link PositionalFields}. */
  private void field(Object value) {
    switch (value) {
      case Integer number -> out.writeInt(number);
      case Long number -> out.writeLong(number);
      case Boolean flag -> out.writeBoolean(flag);
      case byte[] bytes -> {
        out.writeInt(bytes.length);
        out.write(bytes);
      }
      case Collection<?> list -> {
        out.writeInt(list.size());
        list.forEach(this::field);
      }
      case String text -> field(text.getBytes(StandardCharsets.UTF_8));
      case Key key -> field(key.utf8());
      case KeyHash hash -> out.write(hash.bytes());
      case BlobId id -> out.write(id.bytes());
      case Layer layer -> out.writeByte(layer.code());
      case Instant time -> field(time.toEpochMilli());
      case Span span -> fields(span.from(), span.to());
      case SlotRange range -> fields(range.from(), range.to(), range.epoch());
      case Optional<?> ttl -> field(ttl.map(it -> ((Duration) it).toMillis()).orElse(0L));
      case Precondition.Matches matches -> {
        out.writeByte(PositionalFields.MATCHES);
        field(matches.etags());
      }
      case Precondition plain when PositionalFields.PLAIN_CONDITIONS.contains(plain) ->
          out.writeByte(PositionalFields.PLAIN_CONDITIONS.indexOf(plain));
      case Removal removal -> {
        int bypass = removal.bypassesGovernance() ? PositionalFields.BYPASS_GOVERNANCE_BIT : 0;
        out.writeByte(PositionalFields.REMOVAL_KINDS.indexOf(removal.kind()) | bypass);
        fields(removal.version().value(), removal.since());
      }
      case IncomingRecord it when it.record().isPresent() ->
          fields(it.layer(), it.record().get().encode());
      case IncomingRecord removed -> {
        out.writeByte(PositionalFields.REMOVED_RECORD);
        field(removed.hash());
      }
      default -> throw Releases.notUpgraded();
    }
  }
}
