package io.kittenfs.store.record;

import com.google.common.primitives.Bytes;
import com.google.common.primitives.Longs;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.NotOwnerException;
import io.kittenfs.error.Refusal;
import io.kittenfs.store.database.SlotStatus;
import io.kittenfs.text.WireName;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.nio.ByteBuffer;
import java.util.OptionalInt;

/**
 * The state of a slot in a store.
 *
 * @param role the role of the store
 * @param epoch the epoch in which this store owns, will own or last knew the slot; see {@link
 *     SlotStatus#epoch}
 * @param move the latest move in this epoch in which this store took part; 0 for none
 * @param peer the id of the other group in that move; {@link #NO_GROUP} for none
 * @param generation the number of the slot's visible generation (its current set of records). In
 *     the role IMPORTING it is the generation being filled; in the role NONE it refers to no
 *     existing generation
 * @param nextGeneration the number of the next new generation; never falls
 * @param horizon the version after which the feed can report all changes of the slot, because each
 *     later change that needs a {@link ChangeMark} has one; 0 if the slot keeps no marks
 */
@RecordBuilder
public record SlotState(
    SlotRole role,
    long epoch,
    long move,
    int peer,
    int generation,
    int nextGeneration,
    long horizon)
    implements SlotStateBuilder.With {
  /** No group; real ids are 0 or higher. */
  public static final int NO_GROUP = -1;

  /**
   * The oldest row format, which has no role and implies that the store owns the slot:
   * generation(4) nextGeneration(4).
   */
  private static final byte FORMAT_WITHOUT_ROLE = 1;

  /** The format role(1) epoch(8) move(8) peer(4) generation(4) nextGeneration(4). */
  private static final byte FORMAT = 2;

  /** As {@link #FORMAT}, followed by horizon(8). */
  private static final byte FORMAT_WITH_HORIZON = 3;

  private static final int ENCODED_BYTES = 2 + 2 * Long.BYTES + 3 * Integer.BYTES;
  private static final SlotState NEW = new SlotState(SlotRole.OWNED, 0, 0, NO_GROUP, 0, 1, 0);

  /**
   * The state of a slot that this store has never had. Only stores of cluster keys have such slots.
   */
  public static final SlotState NEVER_OWNED = new SlotState(SlotRole.NONE, 0, 0, NO_GROUP, 0, 1, 0);

  /** This state after the next generation number was used. */
  public SlotState withNewGeneration() {
    return withNextGeneration(nextGeneration + 1);
  }

  /**
   * This state with another latest move.
   *
   * @param peerGroupId the id of the other group; {@link #NO_GROUP} for none
   */
  public SlotState withMove(long moveNumber, int peerGroupId) {
    return with().move(moveNumber).peer(peerGroupId).build();
  }

  /** Whether a move in this epoch is newer than every one in which this store took part. */
  public boolean isBefore(long otherEpoch, long otherMoveNumber) {
    return epoch < otherEpoch || (epoch == otherEpoch && move < otherMoveNumber);
  }

  /** Whether the slot is at this step of this move. */
  public boolean hasRoleInMove(SlotRole expectedRole, long moveNumber) {
    return role == expectedRole && move == moveNumber;
  }

  /** Whether data that was read in one of these states is also valid in the other. */
  public boolean hasSameEpochAndGeneration(SlotState other) {
    return epoch == other.epoch && generation == other.generation;
  }

  /**
   * Whether this store owns the slot, and the given generation number belongs to a layer of the
   * slot's visible generation.
   */
  public boolean ownsVisibleGeneration(int layerGeneration) {
    return role.isOwner() && generation == Layer.generationOfPresentValues(layerGeneration);
  }

  /**
   * The exception for a request for a slot that this store does not own. It names the group to
   * which the slot was given, if that is known.
   */
  public NotOwnerException notOwner(int slot) {
    boolean gave = role == SlotRole.RELEASED || role == SlotRole.NONE;
    return new NotOwnerException(
        slot, epoch, gave && peer != NO_GROUP ? OptionalInt.of(peer) : OptionalInt.empty());
  }

  /**
   * The refusal of a step that does not fit this state.
   *
   * @param refusedAction the end of the sentence "Slot 7 cannot …"
   */
  public Refusal conflict(int slot, String refusedAction) {
    return new Refusal(
        ErrorCode.CONFLICT,
        "Part "
            + slot
            + " cannot "
            + refusedAction
            + ": its state here is "
            + WireName.of(role)
            + ", ownership number "
            + epoch
            + ", move "
            + move
            + ". Nothing was changed.");
  }

  /** The refusal of a step whose move has no import here. */
  public static Refusal unknownImport(int slot) {
    return new Refusal(
        ErrorCode.UNKNOWN_IMPORT,
        "This move of part " + slot + " is unknown here. Start it again.");
  }

  /** The row, as {@link #decode} reads it. */
  public byte[] encode() {
    byte[] row =
        ByteBuffer.allocate(ENCODED_BYTES)
            .put(horizon == 0 ? FORMAT : FORMAT_WITH_HORIZON)
            .put(role.code())
            .putLong(epoch)
            .putLong(move)
            .putInt(peer)
            .putInt(generation)
            .putInt(nextGeneration)
            .array();
    return horizon == 0 ? row : Bytes.concat(row, Longs.toByteArray(horizon));
  }

  /** Reads a row; null stands for a slot of node-local keys that was never written to. */
  static SlotState decode(byte[] encoded) {
    if (encoded == null) {
      return NEW;
    }
    ByteBuffer in = ByteBuffer.wrap(encoded);
    byte format = in.get();
    if (format == FORMAT_WITHOUT_ROLE) {
      return new SlotState(SlotRole.OWNED, 0, 0, NO_GROUP, in.getInt(), in.getInt(), 0);
    }
    Formats.check(format, FORMAT, FORMAT_WITH_HORIZON);
    return new SlotState(
        SlotRole.of(in.get()),
        in.getLong(),
        in.getLong(),
        in.getInt(),
        in.getInt(),
        in.getInt(),
        format == FORMAT ? 0 : in.getLong());
  }
}
