package io.kittenfs.store.legacy;

import com.google.common.base.Defaults;
import com.google.common.collect.ImmutableList;
import io.kittenfs.store.command.AssignCommand;
import io.kittenfs.store.command.CheckpointCommand;
import io.kittenfs.store.command.ClearCommand;
import io.kittenfs.store.command.ClockCommand;
import io.kittenfs.store.command.CountCommand;
import io.kittenfs.store.command.DissolveCommand;
import io.kittenfs.store.command.ExpireCommand;
import io.kittenfs.store.command.ForgetCommand;
import io.kittenfs.store.command.GapsCommand;
import io.kittenfs.store.command.HorizonCommand;
import io.kittenfs.store.command.ImportCommand;
import io.kittenfs.store.command.LockCommand;
import io.kittenfs.store.command.MoveInCommand;
import io.kittenfs.store.command.MoveOutCommand;
import io.kittenfs.store.command.PurgeCommand;
import io.kittenfs.store.command.RemoveCommand;
import io.kittenfs.store.command.RestoreCommand;
import io.kittenfs.store.command.RevokeCommand;
import io.kittenfs.store.command.SaveRegistryCommand;
import io.kittenfs.store.command.StoreCommand;
import io.kittenfs.store.command.SweepCommand;
import io.kittenfs.store.command.TagCommand;
import io.kittenfs.store.command.TagVersionCommand;
import io.kittenfs.store.command.TouchCommand;
import io.kittenfs.store.command.WriteContext;
import java.lang.reflect.RecordComponent;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A command up to format 7 whose bytes are version(1) tag(1), and then the first components of a
 * record in their order. Later components were not written.
 */
record PositionalLayout(int tag, Class<? extends Record> type, int components) {
  /** The version of the last positional codec. It reads each command under any version up to it. */
  static final byte VERSION = 10;

  // The commands that need more than a layout. All but the first four end with another command.
  static final int PUT = 2;
  static final int DELETE = 3;
  static final int UNDO = 18;
  static final int RULES = 61;
  static final int KEEPING = 17;
  static final int IDEMPOTENT_PUT = 26;
  static final int IDEMPOTENT_CHANGE = 27;
  static final int DATED = 28;
  static final int HOLDING = 52;
  static final int JOIN = 62;
  static final int RETIRING = 63;
  static final int VERSION_OF_FORMAT_6 = 67;
  static final int TIMED = 70;
  static final int REPAIR = 73;
  static final int SAVED_OBJECT = 82;
  static final int SAVED_VERSION = 83;
  static final int EVENT_RULES = 84;
  static final int NAMED = 85;

  static final ImmutableList<PositionalLayout> ALL =
      ImmutableList.of(
          new PositionalLayout(1, UpgradeStep.FormatSlots.class, 2),
          new PositionalLayout(DELETE, Format4Changes.Delete.class, 4),
          new PositionalLayout(4, ExpireCommand.class, 3),
          new PositionalLayout(5, ClearCommand.class, 1),
          new PositionalLayout(6, AssignCommand.class, 2),
          new PositionalLayout(7, RevokeCommand.class, 1),
          new PositionalLayout(8, DissolveCommand.class, 1),
          new PositionalLayout(9, TouchCommand.class, 5),
          new PositionalLayout(10, MoveOutCommand.Begin.class, 3),
          new PositionalLayout(11, MoveOutCommand.Freeze.class, 2),
          new PositionalLayout(12, MoveOutCommand.FreezeEmpty.class, 3),
          new PositionalLayout(13, MoveOutCommand.Abandon.class, 2),
          new PositionalLayout(14, MoveOutCommand.Release.class, 2),
          new PositionalLayout(15, MoveOutCommand.Confirm.class, 2),
          new PositionalLayout(16, MoveOutCommand.Reclaim.class, 2),
          new PositionalLayout(UNDO, Format4Changes.Undo.class, 4),
          new PositionalLayout(19, ForgetCommand.class, 4),
          new PositionalLayout(20, MoveInCommand.Begin.class, 4),
          new PositionalLayout(21, MoveInCommand.BeginEmpty.class, 4),
          new PositionalLayout(22, MoveInCommand.Write.class, 4),
          new PositionalLayout(23, MoveInCommand.Seal.class, 3),
          new PositionalLayout(24, MoveInCommand.Own.class, 4),
          new PositionalLayout(25, MoveInCommand.Abandon.class, 3),
          new PositionalLayout(30, ImportCommand.Begin.class, 1),
          new PositionalLayout(31, ImportCommand.Write.class, 4),
          new PositionalLayout(32, ImportCommand.Commit.class, 3),
          new PositionalLayout(33, ImportCommand.Abort.class, 2),
          new PositionalLayout(40, SweepCommand.Records.class, 3),
          new PositionalLayout(41, SweepCommand.Generation.class, 2),
          new PositionalLayout(42, SweepCommand.Changes.class, 3),
          new PositionalLayout(43, SweepCommand.Blobs.class, 1),
          new PositionalLayout(50, CheckpointCommand.class, 2),
          new PositionalLayout(51, SaveRegistryCommand.class, 3),
          new PositionalLayout(53, TagCommand.class, 4),
          new PositionalLayout(54, HorizonCommand.class, 5),
          new PositionalLayout(55, MoveInCommand.Own.class, 5),
          new PositionalLayout(56, UpgradeStep.BeginIndexes.class, 0),
          new PositionalLayout(57, UpgradeStep.AddToIndexes.class, 2),
          new PositionalLayout(58, UpgradeStep.EndIndexes.class, 0),
          new PositionalLayout(59, CountCommand.Begin.class, 1),
          new PositionalLayout(60, CountCommand.Step.class, 0),
          new PositionalLayout(64, RemoveCommand.class, 5),
          new PositionalLayout(65, PurgeCommand.class, 5),
          new PositionalLayout(66, RestoreCommand.class, 5),
          new PositionalLayout(68, TagVersionCommand.class, 5),
          new PositionalLayout(69, LockCommand.class, 6),
          new PositionalLayout(71, GapsCommand.Begin.class, 2),
          new PositionalLayout(72, GapsCommand.Merge.class, 4),
          new PositionalLayout(74, ClockCommand.Check.class, 2),
          new PositionalLayout(75, ClockCommand.Redate.class, 4),
          new PositionalLayout(76, ClockCommand.Settle.class, 1),
          new PositionalLayout(77, ClockCommand.Skip.class, 2),
          new PositionalLayout(80, GapsCommand.Recovered.class, 2),
          new PositionalLayout(81, UpgradeStep.CountOverhead.class, 0));

  /** Reads the components. Those that were not written get the context, or their default. */
  StoreCommand<?> read(ByteBuffer in, WriteContext context) throws ReflectiveOperationException {
    RecordComponent[] all = type.getRecordComponents();
    Class<?>[] types = Stream.of(all).map(RecordComponent::getType).toArray(Class<?>[]::new);
    Map<Class<?>, Object> defaults =
        Map.of(
            WriteContext.class,
            context,
            Optional.class,
            Optional.empty(),
            String.class,
            "",
            List.class,
            List.of());
    Object[] values = new Object[all.length];
    for (int i = 0; i < all.length; i++) {
      values[i] =
          i < components
              ? PositionalFields.read(in, all[i].getGenericType())
              : defaults.getOrDefault(types[i], Defaults.defaultValue(types[i]));
    }
    return (StoreCommand<?>) type.getConstructor(types).newInstance(values);
  }

  /** The components that are written. */
  Object[] componentsOf(StoreCommand<?> command) {
    Object[] values = new Object[components];
    try {
      for (int i = 0; i < components; i++) {
        values[i] = type.getRecordComponents()[i].getAccessor().invoke(command);
      }
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException(e);
    }
    return values;
  }
}
