package io.kittenfs.store;

import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import io.kittenfs.model.Key;
import io.kittenfs.model.KeyHash;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.cluster.SlotArrival;
import io.kittenfs.model.cluster.SlotRange;
import io.kittenfs.model.history.Removal;
import io.kittenfs.store.command.AssignCommand;
import io.kittenfs.store.command.BeginValueRowsCommand;
import io.kittenfs.store.command.CheckpointCommand;
import io.kittenfs.store.command.ClearCommand;
import io.kittenfs.store.command.ExpireCommand;
import io.kittenfs.store.command.ForgetCommand;
import io.kittenfs.store.command.FormatCommand;
import io.kittenfs.store.command.ImportCommand;
import io.kittenfs.store.command.IncomingRecord;
import io.kittenfs.store.command.MoveInCommand;
import io.kittenfs.store.command.MoveOutCommand;
import io.kittenfs.store.command.PutCommand;
import io.kittenfs.store.command.RememberedRequest;
import io.kittenfs.store.command.RemoveCommand;
import io.kittenfs.store.command.RestoreCommand;
import io.kittenfs.store.command.RevokeCommand;
import io.kittenfs.store.command.StoreCommand;
import io.kittenfs.store.command.SweepCommand;
import io.kittenfs.store.command.TouchCommand;
import io.kittenfs.store.command.WriteContext;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.RowKeys;
import io.kittenfs.store.record.StoredRecord;
import io.kittenfs.store.value.BlobId;
import io.kittenfs.store.value.BlobValue;
import io.kittenfs.store.value.InlineValue;
import io.kittenfs.store.value.StagedValue;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;

/**
 * Creates commands in an order in which many of them make sense: few slots and keys, numbers that
 * were returned before or nearly so, and a clock that also goes back. Not thread-safe.
 */
final class ScriptedCommands {
  private static final int SLOTS = 6;
  private static final int KEYS = 12;
  private static final int STORE_SLOTS = 1024;
  private static final WriteContext KEEPING = WriteContext.NONE.withKeptIn(Optional.of(Layer.KEPT));

  private final Random random;
  private final long[] moves = new long[SLOTS];
  private final int[] generations = new int[SLOTS];
  private final Set<String> kinds = new TreeSet<>();
  private long now = 1_700_000_000_000L;
  private boolean began;

  ScriptedCommands(Random random) {
    this.random = random;
  }

  /** The kinds of commands that were not refused. */
  Set<String> kinds() {
    return kinds;
  }

  /** Records the result of a command that was not refused; null if it has none. */
  void answered(StoreCommand<?> command, Object answer) {
    kinds.add(command.getClass().getName());
    if (answer instanceof SlotArrival arrival) {
      moves[arrival.slot()] = arrival.move();
    } else if (command instanceof ImportCommand.Begin begin && answer instanceof Integer number) {
      generations[begin.slot()] = number;
    }
  }

  private long epoch() {
    return 1L + random.nextInt(8);
  }

  private long move(int slot) {
    return random.nextInt(4) == 0 ? 1 + random.nextInt(5) : moves[slot];
  }

  private static KeyHash hash(Key key) {
    return key.hash();
  }

  private Key key() {
    return Key.of("key" + random.nextInt(KEYS));
  }

  private static int slotOf(Key key) {
    return Math.floorMod(key.text().hashCode(), SLOTS);
  }

  private StagedValue value() {
    byte[] bytes = new byte[random.nextInt(40) + (random.nextInt(4) == 0 ? ValueRowsTest.SIZE : 0)];
    random.nextBytes(bytes);
    byte[] digest = Hashing.sha256().hashBytes(bytes).asBytes();
    return random.nextInt(4) == 0
        ? new BlobValue(BlobId.random(random), 300_000, digest, now)
        : new InlineValue(bytes, 0, bytes.length, digest);
  }

  private Precondition condition() {
    return switch (random.nextInt(8)) {
      case 0 -> new Precondition.Present();
      case 1 -> new Precondition.Absent();
      default -> new Precondition.None();
    };
  }

  private Optional<Duration> ttl() {
    return random.nextInt(4) == 0
        ? Optional.of(Duration.ofMillis(1 + random.nextInt(5_000)))
        : Optional.empty();
  }

  private List<IncomingRecord> arrivals(int slot) {
    Key key = key();
    while (slotOf(key) != slot) {
      key = key();
    }
    if (random.nextInt(3) == 0) {
      return List.of(IncomingRecord.removal(hash(key)));
    }
    StagedValue value = value();
    StoredRecord record =
        new StoredRecord(
            new Metadata(
                key,
                1 + random.nextInt(1_000),
                Instant.ofEpochMilli(now),
                Instant.ofEpochMilli(now),
                RepresentationFields.ofType("text/plain"),
                value.size(),
                HashCode.fromBytes(value.digest()),
                Optional.empty()),
            value);
    return List.of(IncomingRecord.of(random.nextInt(3) == 0 ? Layer.KEPT : Layer.VALUES, record));
  }

  StoreCommand<?> next() {
    if (!began) {
      began = true;
      return new FormatCommand(STORE_SLOTS, false, now);
    }
    now += random.nextInt(400) - 50;
    int slot = random.nextInt(SLOTS);
    Key key = key();
    long move = move(slot);
    return switch (random.nextInt(64)) {
      case 0, 1 -> new AssignCommand(slot, epoch());
      case 2 -> new RevokeCommand(List.of(new SlotRange(slot, slot + 1, epoch())));
      case 3 -> new ClearCommand(slot);
      case 4 -> new ExpireCommand(slotOf(key), List.of(hash(key)), now);
      case 5, 6 -> delete(key, WriteContext.NONE);
      case 7, 8 -> new MoveOutCommand.Begin(slot, 1, now);
      case 9 -> new MoveOutCommand.FreezeEmpty(slot, 1, now);
      case 10 -> new MoveOutCommand.Freeze(slot, move);
      case 11 -> new MoveOutCommand.Abandon(slot, move);
      case 12 -> new MoveOutCommand.Release(slot, move);
      case 13 -> new MoveOutCommand.Confirm(slot, move);
      case 14 -> new MoveOutCommand.Reclaim(slot, move);
      case 15 -> new MoveInCommand.Begin(slot, epoch(), move, 1);
      case 16 -> new MoveInCommand.BeginEmpty(slot, epoch(), move, 1);
      case 17, 18 -> new MoveInCommand.Write(slot, epoch(), move, arrivals(slot));
      case 19 -> new MoveInCommand.Seal(slot, epoch(), move);
      case 20 -> new MoveInCommand.Own(slot, epoch(), move, now << 20, 0);
      case 21 -> new MoveInCommand.Own(slot, epoch(), move, now << 20, 1);
      case 22 -> new MoveInCommand.Abandon(slot, epoch(), move);
      case 23 -> new ImportCommand.Begin(slot);
      case 24 -> new ImportCommand.Write(slot, generations[slot], arrivals(slot), now);
      case 25 -> new ImportCommand.Commit(slot, generations[slot], random.nextBoolean());
      case 26 -> new ImportCommand.Abort(slot, generations[slot]);
      case 27 -> new SweepCommand.Records(slot, random.nextInt(3), List.of(hash(key)));
      case 28 -> new SweepCommand.Generation(slot, random.nextInt(3));
      case 29 ->
          new SweepCommand.Changes(slot, move, List.of(RowKeys.change(slot, move, 5, hash(key))));
      case 30 -> new SweepCommand.Blobs(List.of(BlobId.random(random)));
      case 31 -> new CheckpointCommand(now, false);
      case 32 -> new BeginValueRowsCommand();
      case 33, 34, 35 ->
          new TouchCommand(slotOf(key), hash(key), condition(), ttl(), now, WriteContext.NONE);
      case 36, 37, 38, 39, 40 -> new RestoreCommand(slotOf(key), key, 0, condition(), now, KEEPING);
      case 41 -> new ForgetCommand(slotOf(key), Layer.KEPT, List.of(hash(key)), now - 1_000);
      case 42 -> delete(key, once("change"));
      case 43, 44, 45, 46 -> delete(key, KEEPING);
      case 47, 48, 49, 50, 51, 52 -> put(key).withContext(KEEPING);
      case 53, 54, 55, 56, 57 -> put(key).withContext(once("request"));
      case 58 ->
          put(key)
              .withModified(Instant.ofEpochMilli(now - 5_000))
              .withExpires(Optional.of(Instant.ofEpochMilli(now + 5_000)));
      default -> put(key);
    };
  }

  private WriteContext once(String name) {
    return WriteContext.NONE.withOnce(
        Optional.of(new RememberedRequest(Key.of(name + random.nextInt(3)), new byte[32])));
  }

  private RemoveCommand delete(Key key, WriteContext context) {
    return new RemoveCommand(slotOf(key), key, Removal.OF_PRESENT_VALUE, condition(), now, context);
  }

  private PutCommand put(Key key) {
    return PutCommand.of(slotOf(key), key, value(), RepresentationFields.ofType("text/plain"), now)
        .withCondition(condition())
        .withTtl(ttl());
  }
}
