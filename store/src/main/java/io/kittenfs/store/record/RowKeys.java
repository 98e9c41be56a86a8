package io.kittenfs.store.record;

import com.google.common.primitives.Bytes;
import com.google.common.primitives.Longs;
import io.kittenfs.model.KeyHash;
import io.kittenfs.store.value.BlobId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;

/**
 * The database keys of a store's rows. The first byte of a key names its family, which is the kind
 * of row. Numbers are big-endian, so that the rows of each family are sorted by them.
 *
 * <pre>
 * s slot(2)                          state of a slot
 * g slot(2) generation(4)            state of a generation: its status and counters
 * r slot(2) generation(4) hash(32)   record; see Layer.addressOf for those of a history
 * n key                              name index: slot(2), then each generation(4) that holds the key
 * k key                              the same for keys with former values or versions
 * o key                              the part of k whose keys have no present value, or one that
 *                                    expires
 * u name                             the same as n for unfinished uploads, by their UploadName
 * t key                              the same for keys with a mark
 * q name                             the same for events that wait, by their names in an EventQueue
 * e slot(2) generation(4) expires(8) hash(32)   a record that expires
 * x slot(2) generation(4) written(8) hash(32)   a record of another layer
 * c slot(2) move(8) index(8) hash(32)           a key that this command changed while the slot moved
 * ab bucket                          the usage of a bucket
 * au upload bucket                   the bytes of the parts of an upload
 * b id                               a blob that a record names
 * d id                               a dropped blob: index of the command that dropped it
 * m…                                 last version, format version, whether it is dissolved, the
 *                                    registry of the masters, quotas, gaps, and what the log keeps
 * y…                                 the fence before the rows of values
 * z number(8)                        a small value that a record names
 * </pre>
 *
 * A generation here is that of a {@link Layer}.
 */
public final class RowKeys {
  private static final int MOVE_PREFIX_BYTES = 1 + Short.BYTES + Long.BYTES;
  private static final int GENERATION_PREFIX_BYTES = 1 + Short.BYTES + Integer.BYTES;

  private RowKeys() {}

  /**
   * The first key bytes of the resident rows, which are kept in memory because every request needs
   * them: the states of slots and generations, and the store-wide rows such as the last version.
   */
  public static byte[] residentFamilies() {
    return new byte[] {'s', 'g', 'm'};
  }

  /**
   * The first key bytes of the rows that are read from the disk, with that of the records first.
   * The {@link #counters} are left out, because they are too few to be worth a compaction.
   */
  public static byte[] diskFamilies() {
    return new byte[] {'r', 'n', 'k', 'o', 'u', 't', 'e', 'x', 'c', 'b', 'd', 'q', 'z'};
  }

  /** The first key bytes of the rows that lists walk through. */
  public static byte[] nameFamilies() {
    return new byte[] {'n', 'k', 'o', 'u', 't', 'q'};
  }

  /** The key of the {@link LastVersion}. */
  public static byte[] version() {
    return "mversion".getBytes(StandardCharsets.US_ASCII);
  }

  /** The key of the store's format and its number of slots. */
  public static byte[] format() {
    return "mformat".getBytes(StandardCharsets.US_ASCII);
  }

  /**
   * The key of the row that marks the store as dissolved, so that it never accepts a slot again.
   */
  public static byte[] dissolvedMarker() {
    return "mdissolved".getBytes(StandardCharsets.US_ASCII);
  }

  /** The key of the masters' registry: its version(8), then its content. */
  public static byte[] registry() {
    return "mregistry".getBytes(StandardCharsets.US_ASCII);
  }

  /** The prefix of the states of all slots. */
  public static byte[] slots() {
    return familyPrefix('s');
  }

  /** The prefix of the states of all generations. */
  public static byte[] generations() {
    return familyPrefix('g');
  }

  /** The prefix of all records. */
  public static byte[] records() {
    return familyPrefix('r');
  }

  /**
   * The prefix of all rows of values. No family may follow it: a table with new values would then
   * overlap those with older ones, and compactions would rewrite them.
   */
  public static byte[] valueRows() {
    return familyPrefix('z');
  }

  /** The key of a {@link io.kittenfs.store.value.ValueRow}. */
  public static byte[] valueRow(long number) {
    return prefixed('z', Longs.toByteArray(number));
  }

  /** The key of the {@link ValueRowTotals}. */
  public static byte[] valueRowTotals() {
    return ascii("mvalues");
  }

  /**
   * The keys of two empty rows before the rows of values. A cursor reads two live rows beyond the
   * last one that it wants. Without the fence, it would read all deleted values on its way to them.
   */
  public static List<byte[]> fence() {
    return List.of(ascii("y1"), ascii("y2"));
  }

  /** The prefix of the name index. */
  public static byte[] names() {
    return familyPrefix('n');
  }

  /** The prefix of the name index of former values: kept and held ones, and old versions. */
  public static byte[] formerNames() {
    return familyPrefix('k');
  }

  /** The prefix of all expiries. */
  public static byte[] expiries() {
    return familyPrefix('e');
  }

  /** The prefix of the index by time of the layers other than the present values. */
  public static byte[] writeTimes() {
    return familyPrefix('x');
  }

  /** The prefix of all changes during moves. */
  public static byte[] changes() {
    return familyPrefix('c');
  }

  /** The prefix of all blobs that records name. */
  public static byte[] liveBlobs() {
    return familyPrefix('b');
  }

  /** The prefix of all dropped blobs. */
  public static byte[] deadBlobs() {
    return familyPrefix('d');
  }

  private static byte[] familyPrefix(char familyByte) {
    return new byte[] {(byte) familyByte};
  }

  /** Whether this is the key of a slot's or a generation's state. */
  public static boolean isOfSlot(byte[] databaseKey) {
    return databaseKey[0] == 's' || databaseKey[0] == 'g';
  }

  /** The key of a slot's state. */
  public static byte[] slot(int slot) {
    return ByteBuffer.allocate(1 + Short.BYTES).put((byte) 's').putShort((short) slot).array();
  }

  /** The key of a generation's state. */
  public static byte[] generation(int slot, int generation) {
    return newGenerationKeyBuffer('g', slot, generation, GENERATION_PREFIX_BYTES).array();
  }

  /** The prefix of all records of a generation. */
  public static byte[] records(int slot, int generation) {
    return newGenerationKeyBuffer('r', slot, generation, GENERATION_PREFIX_BYTES).array();
  }

  /** The key of a record in a generation. */
  public static byte[] record(int slot, int generation, KeyHash hash) {
    return newGenerationKeyBuffer('r', slot, generation, GENERATION_PREFIX_BYTES + KeyHash.BYTES)
        .put(hash.bytes())
        .array();
  }

  /** The prefix of all expiries of a generation, or of all times in another layer. */
  public static byte[] timeIndexPrefix(int slot, int generation) {
    return newGenerationKeyBuffer(
            timeFamilyOf(generation), slot, generation, GENERATION_PREFIX_BYTES)
        .array();
  }

  /**
   * The key of a record by the time when it expires, or in another layer when it was written, in
   * whole milliseconds.
   */
  public static byte[] timeIndexKey(int slot, int generation, Instant time, KeyHash hash) {
    int bytes = GENERATION_PREFIX_BYTES + Long.BYTES + KeyHash.BYTES;
    return newGenerationKeyBuffer(timeFamilyOf(generation), slot, generation, bytes)
        .putLong(time.toEpochMilli())
        .put(hash.bytes())
        .array();
  }

  private static char timeFamilyOf(int generation) {
    return Layer.of(generation) == Layer.VALUES ? 'e' : 'x';
  }

  /** The milliseconds since 1970 in a key that {@link #timeIndexKey} has made. */
  public static long timeMillisOf(byte[] databaseKey) {
    return ByteBuffer.wrap(databaseKey).getLong(GENERATION_PREFIX_BYTES);
  }

  /** The prefix of all changes during a move. */
  public static byte[] changes(int slot, long moveNumber) {
    return newMoveKeyBuffer(slot, moveNumber, MOVE_PREFIX_BYTES).array();
  }

  /**
   * The key from which a scan finds the changes that were logged during a move by the command with
   * this index and all later commands.
   */
  public static byte[] changesFrom(int slot, long moveNumber, long commandIndex) {
    return newMoveKeyBuffer(slot, moveNumber, MOVE_PREFIX_BYTES + Long.BYTES)
        .putLong(commandIndex)
        .array();
  }

  /**
   * The key that logs a key's change by a command during a move.
   *
   * @param commandIndex the index of the command
   */
  public static byte[] change(int slot, long moveNumber, long commandIndex, KeyHash hash) {
    return newMoveKeyBuffer(slot, moveNumber, MOVE_PREFIX_BYTES + Long.BYTES + KeyHash.BYTES)
        .putLong(commandIndex)
        .put(hash.bytes())
        .array();
  }

  /** The move in a change's database key. */
  public static long moveNumberOf(byte[] changeKey) {
    return ByteBuffer.wrap(changeKey).getLong(1 + Short.BYTES);
  }

  /** The index of the command in a change's database key. */
  public static long commandIndexOf(byte[] changeKey) {
    return ByteBuffer.wrap(changeKey).getLong(MOVE_PREFIX_BYTES);
  }

  /** The hash at the end of the database key of a record, an expiry or a change. */
  public static KeyHash hashOf(byte[] databaseKey) {
    return KeyHash.ofBytes(
        Arrays.copyOfRange(databaseKey, databaseKey.length - KeyHash.BYTES, databaseKey.length));
  }

  /** The slot in the database key of a slot, a generation, or anything in one. */
  public static int slotOf(byte[] databaseKey) {
    return Short.toUnsignedInt(ByteBuffer.wrap(databaseKey).getShort(1));
  }

  /** The generation in the database key of a generation, a record or an expiry. */
  public static int generationOf(byte[] databaseKey) {
    return ByteBuffer.wrap(databaseKey).getInt(1 + Short.BYTES);
  }

  /**
   * The key of a name in the index, or the prefix of all names that begin with it.
   *
   * @param utf8 the user's key, or its beginning
   */
  public static byte[] nameIndexKey(byte[] utf8) {
    return prefixed('n', utf8);
  }

  /**
   * The database key of a user's key in the index of former values (kept values, held values and
   * old versions). Like {@link #nameIndexKey}, it also serves as a prefix.
   */
  public static byte[] formerName(byte[] utf8) {
    return prefixed('k', utf8);
  }

  /**
   * The database key of a user's key in the index of deleted keys. Like {@link #nameIndexKey}, it
   * also serves as a prefix.
   */
  public static byte[] deletedName(byte[] utf8) {
    return prefixed('o', utf8);
  }

  /** The row key of an upload's name. */
  public static byte[] uploadName(byte[] utf8) {
    return prefixed('u', utf8);
  }

  /** The key of the {@link IndexState}. */
  public static byte[] indexState() {
    return "mindexes".getBytes(StandardCharsets.US_ASCII);
  }

  /** The prefix of all counters of buckets and uploads. */
  public static byte[] counters() {
    return familyPrefix('a');
  }

  /** The key of a bucket's usage, or the prefix of all such keys. */
  public static byte[] usage(String bucket) {
    return ascii("ab" + bucket);
  }

  /** The key of an {@link UploadUsage}. */
  public static byte[] uploadUsage(String uploadId, String bucket) {
    return ascii("au" + uploadId + bucket);
  }

  /** The key of a bucket's quota and versioning, or the prefix of all such keys. */
  public static byte[] bucketRules(String bucket) {
    return ascii("mquota/" + bucket);
  }

  /** The key of a bucket's filters for events, or the prefix of all such keys. */
  public static byte[] eventFilters(String bucket) {
    return ascii("mquota-events/" + bucket);
  }

  /** The name of the bucket in a key with this prefix. */
  public static String bucketOf(byte[] databaseKey, byte[] prefix) {
    return new String(
        databaseKey, prefix.length, databaseKey.length - prefix.length, StandardCharsets.US_ASCII);
  }

  /** The key of the version of the bucket rules, 8 bytes. */
  public static byte[] rulesVersion() {
    return ascii("mquotas");
  }

  /** Whether this is the key of any rules for writes, or of their version. */
  public static boolean isOfWriteRules(byte[] databaseKey) {
    return Bytes.indexOf(databaseKey, ascii("mquota")) == 0;
  }

  /** The key of the {@link GapState}. */
  public static byte[] gapState() {
    return ascii("mgaps");
  }

  /** The key of the gaps of a top-level folder, or the prefix of such keys. */
  public static byte[] gaps(String folder) {
    return ("mgaps/" + folder).getBytes(StandardCharsets.UTF_8);
  }

  /** The key of the gaps that recoveries have left. */
  public static byte[] gapsOfRecoveries() {
    return ascii("mgapsall");
  }

  /** Whether this is the key of gaps, or of their state. */
  public static boolean isOfGaps(byte[] databaseKey) {
    return Bytes.indexOf(databaseKey, gapState()) == 0;
  }

  /** The key of the {@link JumpState}. */
  public static byte[] jumpState() {
    return ascii("mjump");
  }

  /** The key of the {@link CountProgress}. */
  public static byte[] countProgress() {
    return ascii("mcounted");
  }

  /** The key that exists once a count has begun that includes the overhead of all records. */
  public static byte[] overheadCountedMarker() {
    return ascii("moverhead");
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  /** The database key of a user's key in the index of the feed's change marks. */
  public static byte[] markName(byte[] utf8) {
    return prefixed('t', utf8);
  }

  /** The key of a name in the index of events. */
  public static byte[] eventName(byte[] utf8) {
    return prefixed('q', utf8);
  }

  /**
   * The key of the row that counts for how many recoveries of the store's group the feed's cursors
   * have been invalidated, by raising the horizons of the slots.
   */
  public static byte[] recoveryCount() {
    return "mrecoveries".getBytes(StandardCharsets.US_ASCII);
  }

  /** The key that marks a blob as named by a record. */
  public static byte[] liveBlob(BlobId id) {
    return prefixed('b', id.bytes());
  }

  /** The key that marks a blob as dropped. */
  public static byte[] deadBlob(BlobId id) {
    return prefixed('d', id.bytes());
  }

  /** The part after the family byte: the UTF-8 of a name, or the id of a blob. */
  public static byte[] withoutFamily(byte[] databaseKey) {
    return Arrays.copyOfRange(databaseKey, 1, databaseKey.length);
  }

  private static ByteBuffer newMoveKeyBuffer(int slot, long moveNumber, int keyLength) {
    return ByteBuffer.allocate(keyLength)
        .put((byte) 'c')
        .putShort((short) slot)
        .putLong(moveNumber);
  }

  private static ByteBuffer newGenerationKeyBuffer(
      char family, int slot, int generation, int keyLength) {
    return ByteBuffer.allocate(keyLength)
        .put((byte) family)
        .putShort((short) slot)
        .putInt(generation);
  }

  private static byte[] prefixed(char family, byte[] rest) {
    return ByteBuffer.allocate(1 + rest.length).put((byte) family).put(rest).array();
  }
}
