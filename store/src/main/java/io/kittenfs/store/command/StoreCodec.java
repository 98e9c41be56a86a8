package io.kittenfs.store.command;

import com.google.common.collect.Maps;
import com.google.common.reflect.TypeToken;
import io.kittenfs.log.Command;
import io.kittenfs.log.CommandCodec;
import io.kittenfs.store.command.Format4Commands.DeleteCommand;
import io.kittenfs.store.command.Format4Commands.HoldingCommand;
import io.kittenfs.store.command.Format4Commands.KeepingCommand;
import io.kittenfs.store.command.Format4Commands.UndoCommand;
import io.kittenfs.store.record.Formats;
import io.kittenfs.store.record.Layer;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Encodes the commands of a store: version(1) tag(1), then the components of its record in their
 * order, with big-endian numbers. So that order must not change.
 *
 * <p>Data that is not needed to apply a command is left out: the hash of a key that is included
 * itself, and the time when a blob was staged, which is checked before.
 *
 * <p>Logs contain these bytes and nodes exchange them, so a tag is never reused for another
 * command. The version rises with every change of the format, including a new command. Commands
 * that have not changed keep their version, so that nodes of the previous release can read them. A
 * new one may only be submitted when all workers know it.
 */
public final class StoreCodec implements CommandCodec {
  /** This version lacks {@link CheckpointCommand} and {@link DissolveCommand}. */
  private static final byte OLDEST_VERSION = 1;

  /** This version lacks {@link TouchCommand}. */
  private static final byte WITHOUT_TOUCH = 2;

  /** This version lacks the commands that use a {@link Layer}. */
  private static final byte WITHOUT_UNDO = 3;

  /** The last version in directories of format 1. */
  private static final byte WITH_LAYERS = 4;

  /** The last version in directories of format 2. */
  private static final byte WITHOUT_REGISTRY = 5;

  /** The last version in directories of format 3. */
  private static final byte WITHOUT_FEED = 6;

  /** The last version in directories of format 4. */
  private static final byte WITHOUT_INDEXES = 7;

  /** The last version in directories of format 5. */
  private static final byte WITHOUT_GAPS = 8;

  /** The last version in directories of format 6. */
  private static final byte WITHOUT_REPAIR = 9;

  private static final byte NEWEST_VERSION = 10;
  private static final int HEADER_BYTES = 2;

  private record Format(byte version, int tag, Class<?> type, Part<?> fields) {}

  private static final List<Format> FORMATS =
      List.of(
          format(WITHOUT_TOUCH, 1, FormatCommand.class),
          new Format(
              WITHOUT_TOUCH,
              2,
              PutCommand.class,
              new Part<>(
                  PutCommand.class,
                  (out, put) -> put.encode(out),
                  PutCommand::decode,
                  PutCommand::weightOfParts)),
          format(WITHOUT_TOUCH, 3, DeleteCommand.class),
          format(WITHOUT_TOUCH, 4, ExpireCommand.class),
          format(WITHOUT_TOUCH, 5, ClearCommand.class),
          format(WITHOUT_TOUCH, 6, AssignCommand.class),
          format(WITHOUT_TOUCH, 7, RevokeCommand.class),
          format(WITHOUT_TOUCH, 8, DissolveCommand.class),
          format(WITHOUT_UNDO, 9, TouchCommand.class),
          format(WITHOUT_TOUCH, 10, MoveOutCommand.Begin.class),
          format(WITHOUT_TOUCH, 11, MoveOutCommand.Freeze.class),
          format(WITHOUT_TOUCH, 12, MoveOutCommand.FreezeEmpty.class),
          format(WITHOUT_TOUCH, 13, MoveOutCommand.Abandon.class),
          format(WITHOUT_TOUCH, 14, MoveOutCommand.Release.class),
          format(WITHOUT_TOUCH, 15, MoveOutCommand.Confirm.class),
          format(WITHOUT_TOUCH, 16, MoveOutCommand.Reclaim.class),
          format(WITH_LAYERS, 17, KeepingCommand.class),
          format(WITH_LAYERS, 18, UndoCommand.class),
          format(WITH_LAYERS, 19, ForgetCommand.class),
          format(WITHOUT_TOUCH, 20, MoveInCommand.Begin.class),
          format(WITHOUT_TOUCH, 21, MoveInCommand.BeginEmpty.class),
          format(WITHOUT_TOUCH, 22, MoveInCommand.Write.class),
          format(WITHOUT_TOUCH, 23, MoveInCommand.Seal.class),
          format(WITHOUT_TOUCH, 24, MoveInCommand.Own.class),
          format(WITHOUT_TOUCH, 25, MoveInCommand.Abandon.class),
          format(WITH_LAYERS, 26, IdempotentPut.class),
          format(WITHOUT_REGISTRY, 27, IdempotentChange.class),
          format(WITHOUT_REGISTRY, 28, DatedPutCommand.class),
          format(WITHOUT_TOUCH, 30, ImportCommand.Begin.class),
          format(WITHOUT_TOUCH, 31, ImportCommand.Write.class),
          format(WITHOUT_TOUCH, 32, ImportCommand.Commit.class),
          format(WITHOUT_TOUCH, 33, ImportCommand.Abort.class),
          format(WITHOUT_TOUCH, 40, SweepCommand.Records.class),
          format(WITHOUT_TOUCH, 41, SweepCommand.Generation.class),
          format(WITHOUT_TOUCH, 42, SweepCommand.Changes.class),
          format(WITHOUT_TOUCH, 43, SweepCommand.Blobs.class),
          format(WITHOUT_TOUCH, 50, CheckpointCommand.class),
          format(WITHOUT_FEED, 51, SaveRegistryCommand.class),
          format(WITHOUT_FEED, 52, HoldingCommand.class),
          format(WITHOUT_FEED, 53, TagCommand.class),
          format(WITHOUT_INDEXES, 54, HorizonCommand.class),
          format(WITHOUT_INDEXES, 55, MoveInCommand.OwnWatched.class),
          format(WITHOUT_GAPS, 56, IndexCommand.Begin.class),
          format(WITHOUT_GAPS, 57, IndexCommand.Add.class),
          format(WITHOUT_GAPS, 58, IndexCommand.End.class),
          format(WITHOUT_GAPS, 59, CountCommand.Begin.class),
          format(WITHOUT_GAPS, 60, CountCommand.Step.class),
          format(WITHOUT_GAPS, 61, WriteRulesCommand.class),
          format(WITHOUT_GAPS, 62, JoinCommand.class),
          format(WITHOUT_GAPS, 63, RetiringCommand.class),
          format(WITHOUT_GAPS, 64, RemoveCommand.class),
          format(WITHOUT_GAPS, 65, PurgeCommand.class),
          format(WITHOUT_GAPS, 66, RestoreCommand.class),
          format(WITHOUT_GAPS, 67, AddVersionCommand.class),
          format(WITHOUT_GAPS, 68, TagVersionCommand.class),
          format(WITHOUT_GAPS, 69, LockCommand.class),
          format(WITHOUT_GAPS, 70, TimedCommand.class),
          format(WITHOUT_REPAIR, 71, GapsCommand.Begin.class),
          format(WITHOUT_REPAIR, 72, GapsCommand.Merge.class),
          format(NEWEST_VERSION, 73, RepairCommand.class),
          format(NEWEST_VERSION, 74, ClockCommand.Check.class),
          format(NEWEST_VERSION, 75, ClockCommand.Redate.class),
          format(NEWEST_VERSION, 76, ClockCommand.Settle.class),
          format(NEWEST_VERSION, 77, ClockCommand.Skip.class),
          format(NEWEST_VERSION, 80, GapsCommand.Recovered.class),
          format(NEWEST_VERSION, 81, CountCommand.AddOverhead.class),
          format(NEWEST_VERSION, 82, SavedObjectCommand.class),
          format(NEWEST_VERSION, 83, AddVersionCommand.OfFormat7.class),
          format(NEWEST_VERSION, 84, EventRulesCommand.class),
          format(NEWEST_VERSION, 85, NamedPutCommand.class));

  private static final Map<Integer, Format> BY_TAG = Maps.uniqueIndex(FORMATS, Format::tag);
  private static final Map<Class<?>, Format> BY_TYPE = Maps.uniqueIndex(FORMATS, Format::type);

  private static Format format(byte version, int tag, Class<? extends Record> type) {
    return new Format(version, tag, type, Part.ofRecord(type, StoreCodec::part));
  }

  /** How a component of this type is encoded. */
  private static Part<?> part(Type type) {
    Class<?> raw = TypeToken.of(type).getRawType();
    if (raw == List.class) {
      return Part.ofList(part(((ParameterizedType) type).getActualTypeArguments()[0]));
    }
    return raw == StoreCommand.class
        ? new Part<>(
            StoreCommand.class,
            (out, inner) -> write(inner, out),
            StoreCodec::read,
            inner -> inner.weight())
        : Objects.requireNonNull(CommandParts.BY_TYPE.get(raw), type::toString);
  }

  /** As {@link Command#weight}. */
  static int weight(StoreCommand<?> command) {
    return HEADER_BYTES + BY_TYPE.get(command.getClass()).fields().weigh(command);
  }

  @Override
  public byte[] encode(Command<?> command) {
    ByteBuffer out = ByteBuffer.allocate(command.weight());
    write(command, out);
    return Arrays.copyOf(out.array(), out.position());
  }

  private static void write(Command<?> command, ByteBuffer out) {
    Format format = BY_TYPE.get(command.getClass());
    if (format == null) {
      throw new IllegalArgumentException("not a store's command: " + command.getClass());
    }
    format.fields().write(out.put(format.version()).put((byte) format.tag()), command);
  }

  @Override
  public Command<?> decode(ByteBuffer bytes) {
    // A slice keeps the caller's position, and is always big-endian.
    ByteBuffer in = bytes.slice();
    StoreCommand<?> command = read(in);
    if (in.hasRemaining()) {
      throw CommandParts.damaged(null);
    }
    return command;
  }

  private static StoreCommand<?> read(ByteBuffer in) {
    if (in.remaining() < HEADER_BYTES) {
      throw CommandParts.damaged(null);
    }
    Formats.check(in.get(), OLDEST_VERSION, NEWEST_VERSION);
    Format format = BY_TAG.get((int) in.get());
    if (format == null) {
      throw CommandParts.damaged(null);
    }
    try {
      return (StoreCommand<?>) format.fields().reader().apply(in);
    } catch (RuntimeException e) {
      throw CommandParts.damaged(e);
    }
  }
}
