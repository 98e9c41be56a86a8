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
 * <p>Data that is not needed to apply a command is left out: the hash of a key if the command
 * contains the key itself, and the time when a blob was staged, which is checked before the command
 * is submitted.
 *
 * <p>Logs contain these bytes and nodes exchange them, so a tag is never reused for another
 * command. The version rises with every change of the format, including a new command. Commands
 * that have not changed keep their version, so that nodes of the previous release can read them. A
 * new one may only be submitted when all workers know it.
 */
public final class StoreCodec implements CommandCodec {
  private static final byte OLDEST_VERSION = 1;
  private static final byte NEWEST_VERSION = 10;
  private static final int HEADER_BYTES = 2;

  /**
   * The encoding of one command.
   *
   * @param version the codec version that added or last changed the command. A data directory of
   *     format 1 can hold codec versions up to 4; each later directory format allows one more
   *     version
   */
  private record Format(int version, int tag, Class<?> type, PartCodec<?> fields) {}

  private static final List<Format> FORMATS =
      List.of(
          format(2, 1, FormatCommand.class),
          new Format(
              2,
              2,
              PutCommand.class,
              new PartCodec<>(
                  PutCommand.class,
                  (out, put) -> put.encode(out),
                  PutCommand::decode,
                  PutCommand::weightOfParts)),
          format(2, 3, DeleteCommand.class),
          format(2, 4, ExpireCommand.class),
          format(2, 5, ClearCommand.class),
          format(2, 6, AssignCommand.class),
          format(2, 7, RevokeCommand.class),
          format(2, 8, DissolveCommand.class),
          format(3, 9, TouchCommand.class),
          format(2, 10, MoveOutCommand.Begin.class),
          format(2, 11, MoveOutCommand.Freeze.class),
          format(2, 12, MoveOutCommand.FreezeEmpty.class),
          format(2, 13, MoveOutCommand.Abandon.class),
          format(2, 14, MoveOutCommand.Release.class),
          format(2, 15, MoveOutCommand.Confirm.class),
          format(2, 16, MoveOutCommand.Reclaim.class),
          format(4, 17, KeepingCommand.class),
          format(4, 18, UndoCommand.class),
          format(4, 19, ForgetCommand.class),
          format(2, 20, MoveInCommand.Begin.class),
          format(2, 21, MoveInCommand.BeginEmpty.class),
          format(2, 22, MoveInCommand.Write.class),
          format(2, 23, MoveInCommand.Seal.class),
          format(2, 24, MoveInCommand.Own.class),
          format(2, 25, MoveInCommand.Abandon.class),
          format(4, 26, IdempotentPut.class),
          format(5, 27, IdempotentChange.class),
          format(5, 28, DatedPutCommand.class),
          format(2, 30, ImportCommand.Begin.class),
          format(2, 31, ImportCommand.Write.class),
          format(2, 32, ImportCommand.Commit.class),
          format(2, 33, ImportCommand.Abort.class),
          format(2, 40, SweepCommand.Records.class),
          format(2, 41, SweepCommand.Generation.class),
          format(2, 42, SweepCommand.Changes.class),
          format(2, 43, SweepCommand.Blobs.class),
          format(2, 50, CheckpointCommand.class),
          format(6, 51, SaveRegistryCommand.class),
          format(6, 52, HoldingCommand.class),
          format(6, 53, TagCommand.class),
          format(7, 54, HorizonCommand.class),
          format(7, 55, MoveInCommand.OwnWatched.class),
          format(8, 56, IndexCommand.Begin.class),
          format(8, 57, IndexCommand.Add.class),
          format(8, 58, IndexCommand.End.class),
          format(8, 59, CountCommand.Begin.class),
          format(8, 60, CountCommand.Step.class),
          format(8, 61, WriteRulesCommand.class),
          format(8, 62, JoinCommand.class),
          format(8, 63, RetiringCommand.class),
          format(8, 64, RemoveCommand.class),
          format(8, 65, PurgeCommand.class),
          format(8, 66, RestoreCommand.class),
          format(8, 67, AddVersionCommand.class),
          format(8, 68, TagVersionCommand.class),
          format(8, 69, LockCommand.class),
          format(8, 70, TimedCommand.class),
          format(9, 71, GapsCommand.Begin.class),
          format(9, 72, GapsCommand.Merge.class),
          format(10, 73, RepairCommand.class),
          format(10, 74, ClockCommand.Check.class),
          format(10, 75, ClockCommand.Redate.class),
          format(10, 76, ClockCommand.Settle.class),
          format(10, 77, ClockCommand.Skip.class),
          format(10, 80, GapsCommand.Recovered.class),
          format(10, 81, CountCommand.AddOverhead.class),
          format(10, 82, SavedObjectCommand.class),
          format(10, 83, AddVersionCommand.OfFormat7.class),
          format(10, 84, EventRulesCommand.class),
          format(10, 85, NamedPutCommand.class));

  private static final Map<Integer, Format> BY_TAG = Maps.uniqueIndex(FORMATS, Format::tag);
  private static final Map<Class<?>, Format> BY_TYPE = Maps.uniqueIndex(FORMATS, Format::type);

  private static Format format(int version, int tag, Class<? extends Record> type) {
    return new Format(version, tag, type, PartCodec.ofRecord(type, StoreCodec::codecForComponent));
  }

  /** How a component of this type is encoded. */
  private static PartCodec<?> codecForComponent(Type type) {
    Class<?> raw = TypeToken.of(type).getRawType();
    if (raw == List.class) {
      return PartCodec.ofList(
          codecForComponent(((ParameterizedType) type).getActualTypeArguments()[0]));
    }
    return raw == StoreCommand.class
        ? new PartCodec<>(
            StoreCommand.class,
            (out, inner) -> write(inner, out),
            StoreCodec::read,
            inner -> inner.weight())
        : Objects.requireNonNull(CommandParts.CODECS_BY_TYPE.get(raw), type::toString);
  }

  /** Returns an upper bound of a command's encoded size in bytes; see {@link Command#weight}. */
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
    format.fields().write(out.put((byte) format.version()).put((byte) format.tag()), command);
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
