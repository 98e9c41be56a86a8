package io.kittenfs.store.command;

import io.kittenfs.log.Command;
import io.kittenfs.store.command.Format4Commands.DeleteCommand;
import io.kittenfs.store.command.Format4Commands.HoldingCommand;
import io.kittenfs.store.command.Format4Commands.KeepingCommand;
import io.kittenfs.store.command.Format4Commands.UndoCommand;
import io.kittenfs.store.value.BlobValue;
import java.util.Optional;
import java.util.stream.Stream;

/** A change of a store. Applying it is a pure function of the transaction and the command. */
public sealed interface StoreCommand<R> extends Command<R>
    permits FormatCommand,
        PutCommand,
        DatedPutCommand,
        DeleteCommand,
        TouchCommand,
        ExpireCommand,
        KeepingCommand,
        HoldingCommand,
        TagCommand,
        RetiringCommand,
        RemoveCommand,
        PurgeCommand,
        RepairCommand,
        RestoreCommand,
        AddVersionCommand,
        AddVersionCommand.OfFormat7,
        SavedObjectCommand,
        TagVersionCommand,
        LockCommand,
        TimedCommand,
        IdempotentPut,
        IdempotentChange,
        UndoCommand,
        ForgetCommand,
        ClearCommand,
        AssignCommand,
        RevokeCommand,
        DissolveCommand,
        SaveRegistryCommand,
        MoveOutCommand.Begin,
        MoveOutCommand.Freeze,
        MoveOutCommand.FreezeEmpty,
        MoveOutCommand.Abandon,
        MoveOutCommand.Release,
        MoveOutCommand.Confirm,
        MoveOutCommand.Reclaim,
        MoveInCommand.Begin,
        MoveInCommand.BeginEmpty,
        MoveInCommand.Write,
        MoveInCommand.Seal,
        MoveInCommand.Own,
        MoveInCommand.OwnWatched,
        HorizonCommand,
        MoveInCommand.Abandon,
        ImportCommand.Begin,
        ImportCommand.Write,
        ImportCommand.Commit,
        ImportCommand.Abort,
        SweepCommand.Records,
        SweepCommand.Generation,
        SweepCommand.Changes,
        SweepCommand.Blobs,
        IndexCommand.Begin,
        IndexCommand.Add,
        IndexCommand.End,
        CountCommand.Begin,
        CountCommand.Step,
        CountCommand.AddOverhead,
        WriteRulesCommand,
        EventRulesCommand,
        NamedPutCommand,
        JoinCommand,
        GapsCommand.Begin,
        GapsCommand.Merge,
        GapsCommand.Recovered,
        ClockCommand.Check,
        ClockCommand.Redate,
        ClockCommand.Settle,
        ClockCommand.Skip,
        CheckpointCommand {

  /** Changes the store and returns the result, or throws a {@link io.kittenfs.error.Refusal}. */
  R apply(StoreTransaction transaction);

  /** Whether the command gives the store a slot. */
  default boolean takesSlot() {
    return false;
  }

  /** The command that this command wraps and applies, if there is one. */
  default Optional<StoreCommand<?>> wrapped() {
    return Optional.empty();
  }

  /** The large values in this command. */
  default Stream<BlobValue> blobs() {
    return wrapped().stream().flatMap(StoreCommand::blobs);
  }

  @Override
  default int weight() {
    return StoreCodec.weight(this);
  }
}
