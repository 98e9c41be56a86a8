package io.kittenfs.store.command;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.base.Preconditions;
import com.google.common.collect.ImmutableBiMap;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.log.Command;
import io.kittenfs.log.CommandCodec;
import io.kittenfs.store.record.Formats;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Objects;

/**
 * Encodes the commands of a store: version(1) tag(1), then the components of its record by name, as
 * {@link CommandFields} writes them.
 *
 * <p>Logs contain these bytes and nodes exchange them. So a tag is never reused, and no component
 * is renamed. A record may gain a component whose default (zero, false or empty) changes nothing;
 * any other value must wait for the {@link io.kittenfs.wire.UpgradeGate}, as must a new command.
 */
public final class StoreCodec implements CommandCodec {
  /** The first byte of each command. */
  public static final byte VERSION = 11;

  /** All commands, by their tags. */
  public static final ImmutableBiMap<Integer, Class<? extends StoreCommand<?>>> TYPES =
      ImmutableBiMap.<Integer, Class<? extends StoreCommand<?>>>builder()
          .put(1, FormatCommand.class)
          .put(2, PutCommand.class)
          .put(3, RemoveCommand.class)
          .put(4, RestoreCommand.class)
          .put(5, TouchCommand.class)
          .put(6, TagCommand.class)
          .put(7, TagVersionCommand.class)
          .put(8, LockCommand.class)
          .put(9, PurgeCommand.class)
          .put(10, ExpireCommand.class)
          .put(11, ForgetCommand.class)
          .put(12, ClearCommand.class)
          .put(13, AssignCommand.class)
          .put(14, RevokeCommand.class)
          .put(15, DissolveCommand.class)
          .put(16, CheckpointCommand.class)
          .put(17, SaveRegistryCommand.class)
          .put(18, HorizonCommand.class)
          .put(19, WriteRulesCommand.class)
          .put(20, BeginValueRowsCommand.class)
          .put(30, MoveOutCommand.Begin.class)
          .put(31, MoveOutCommand.Freeze.class)
          .put(32, MoveOutCommand.FreezeEmpty.class)
          .put(33, MoveOutCommand.Abandon.class)
          .put(34, MoveOutCommand.Release.class)
          .put(35, MoveOutCommand.Confirm.class)
          .put(36, MoveOutCommand.Reclaim.class)
          .put(40, MoveInCommand.Begin.class)
          .put(41, MoveInCommand.BeginEmpty.class)
          .put(42, MoveInCommand.Write.class)
          .put(43, MoveInCommand.Seal.class)
          .put(44, MoveInCommand.Own.class)
          .put(45, MoveInCommand.Abandon.class)
          .put(50, ImportCommand.Begin.class)
          .put(51, ImportCommand.Write.class)
          .put(52, ImportCommand.Commit.class)
          .put(53, ImportCommand.Abort.class)
          .put(60, SweepCommand.Records.class)
          .put(61, SweepCommand.Generation.class)
          .put(62, SweepCommand.Changes.class)
          .put(63, SweepCommand.Blobs.class)
          .put(70, CountCommand.Begin.class)
          .put(71, CountCommand.Step.class)
          .put(80, GapsCommand.Begin.class)
          .put(81, GapsCommand.Merge.class)
          .put(82, GapsCommand.Recovered.class)
          .put(90, ClockCommand.Check.class)
          .put(91, ClockCommand.Redate.class)
          .put(92, ClockCommand.Settle.class)
          .put(93, ClockCommand.Skip.class)
          .buildOrThrow();

  private static final int HEADER_BYTES = 2;

  /** Shared, because a mapper learns each type by reflection. */
  private static final ObjectMapper MAPPER = CommandFields.newMapper();

  @Override
  public byte[] encode(Command<?> command) {
    Integer tag = TYPES.inverse().get(command.getClass());
    Preconditions.checkArgument(tag != null, "not a store's command: %s", command.getClass());
    ByteArrayOutputStream out = new ByteArrayOutputStream(command.weight());
    out.write(VERSION);
    out.write(tag);
    try {
      MAPPER.writeValue(out, command);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return out.toByteArray();
  }

  @Override
  public Command<?> decode(ByteBuffer bytes) {
    byte[] all = new byte[bytes.remaining()];
    bytes.get(bytes.position(), all);
    if (all.length < HEADER_BYTES) {
      throw damaged(null);
    }
    Formats.check(all[0], VERSION);
    try {
      return Objects.requireNonNull(
          MAPPER.readValue(all, HEADER_BYTES, all.length - HEADER_BYTES, TYPES.get((int) all[1])));
    } catch (IOException | RuntimeException e) {
      throw damaged(e);
    }
  }

  /** The exception for bytes that are not a command. */
  public static KittenException damaged(Exception cause) {
    return new KittenException(
        ErrorCode.INTERNAL, "A command in this disk's log is damaged.", cause);
  }
}
