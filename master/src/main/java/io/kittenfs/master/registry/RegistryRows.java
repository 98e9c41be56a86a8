package io.kittenfs.master.registry;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.collect.Sets;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.leveldb.Cursor;
import io.kittenfs.leveldb.Database;
import io.kittenfs.log.Transaction;
import io.kittenfs.model.bucket.ClusterSettings;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The registry's rows in a database: JSON under keys that start with one byte for the family.
 * {@code C} the cluster, {@code S} index = member, {@code T} the slots, {@code R} the rebalance,
 * {@code G} id = replicated group, {@code K} the tokens, {@code M} the masters, {@code P} the rules
 * for prefixes, {@code F} index = last known figures. A database may also have rows of the families
 * {@code U} and {@code A}, which nothing reads. Safe for use by many threads.
 */
public final class RegistryRows {
  /** The families that make up a {@link RegistrySnapshot}. The database keeps them in memory. */
  private static final byte[] SNAPSHOT_FAMILIES = {'C', 'S', 'T', 'R', 'G', 'K', 'M', 'P'};

  /**
   * The parsed rows, by the identity of their arrays. The database returns the same array until a
   * row changes.
   */
  private final Cache<byte[], Object> parsedRows = CacheBuilder.newBuilder().weakKeys().build();

  static byte[] residentFamilies() {
    return SNAPSHOT_FAMILIES.clone();
  }

  /** The registry in these rows of a database. */
  public RegistrySnapshot read(Map<byte[], byte[]> rows) {
    SortedMap<Integer, MemberRecord> members = new TreeMap<>();
    SortedMap<Integer, GroupRow> groups = new TreeMap<>();
    rows.forEach((key, row) -> {
      if (key[0] == 'S') {
        MemberRecord member = read(row, MemberRecord.class);
        members.put(member.index(), member);
      } else if (key[0] == 'G') {
        GroupRow group = read(row, GroupRow.class);
        groups.put(group.group().id(), group);
      }
    });
    return new RegistrySnapshot(
        read(rows.get(key('C')), ClusterRow.EMPTY),
        members,
        groups,
        read(rows.get(key('T')), SlotAssignments.EMPTY),
        read(rows.get(key('R')), Rebalance.NONE),
        read(rows.get(key('K')), TokenRow.NONE),
        read(rows.get(key('M')), MastersRow.NONE),
        read(rows.get(key('P')), ClusterSettings.NONE));
  }

  @SuppressWarnings("unchecked")
  private <T> T read(byte[] row, T defaultValue) {
    return row == null ? defaultValue : read(row, (Class<T>) defaultValue.getClass());
  }

  private <T> T read(byte[] row, Class<T> type) {
    Object said = parsedRows.getIfPresent(row);
    if (said == null) {
      said = parse(row, type);
      parsedRows.put(row, said);
    }
    return type.cast(said);
  }

  private <T> T parse(byte[] row, Class<T> type) {
    try {
      return WireJson.read(row, type);
    } catch (IOException e) {
      throw new KittenException(ErrorCode.INTERNAL, "The catalog on this disk is damaged.", e);
    }
  }

  /** Writes the rows in which two states differ. */
  void write(Transaction txn, RegistrySnapshot before, RegistrySnapshot after) {
    Map<ByteBuffer, Object> rows = rowsDifferingFrom(after, before);
    Sets.difference(rowsDifferingFrom(before, after).keySet(), rows.keySet())
        .forEach(key -> txn.delete(key.array()));
    Sets.difference(before.members().keySet(), after.members().keySet())
        .forEach(index -> txn.delete(figuresKey(index)));
    rows.forEach((key, row) -> txn.put(key.array(), WireJson.write(row)));
  }

  /** The rows of a state that another one does not have, or has with another value. */
  private static Map<ByteBuffer, Object> rowsDifferingFrom(
      RegistrySnapshot state, RegistrySnapshot other) {
    Map<ByteBuffer, Object> rows = new HashMap<>();
    putIfChanged(rows, key('C'), state.cluster(), other.cluster(), ClusterRow.EMPTY);
    putIfChanged(rows, key('T'), state.slots(), other.slots(), SlotAssignments.EMPTY);
    putIfChanged(rows, key('R'), state.rebalance(), other.rebalance(), Rebalance.NONE);
    putIfChanged(rows, key('K'), state.tokens(), other.tokens(), TokenRow.NONE);
    putIfChanged(rows, key('M'), state.mastersRow(), other.mastersRow(), MastersRow.NONE);
    putIfChanged(rows, key('P'), state.rules(), other.rules(), ClusterSettings.NONE);
    for (GroupRow row : state.groups()) {
      int id = row.group().id();
      byte[] key = key('G', id >>> 16, id >>> 8, id);
      putIfChanged(rows, key, row, other.groupRow(id).orElse(null), null);
    }
    for (MemberRecord member : state.members().values()) {
      int index = member.index();
      if (!member.equals(other.members().get(index))) {
        rows.put(ByteBuffer.wrap(memberKey(index)), member);
      }
    }
    return rows;
  }

  private static void putIfChanged(
      Map<ByteBuffer, Object> rows, byte[] key, Object row, Object otherRow, Object defaultRow) {
    if (!row.equals(otherRow) && !row.equals(defaultRow)) {
      rows.put(ByteBuffer.wrap(key), row);
    }
  }

  /** Writes the figures of known workers. */
  void write(Transaction txn, Map<Integer, SavedFigures> figuresByWorker) {
    figuresByWorker.forEach((index, saved) -> {
      if (txn.get(memberKey(index)) != null) {
        txn.put(figuresKey(index), WireJson.write(saved));
      }
    });
  }

  /** Reads the figures that were saved last, by index. */
  Map<Integer, SavedFigures> readFigures(Database database) {
    try (Cursor cursor = database.cursor()) {
      Map<Integer, SavedFigures> figures = new TreeMap<>();
      byte[] family = key('F');
      cursor.seek(family);
      while (cursor.nextWithin(family)) {
        int index = ByteBuffer.wrap(cursor.key()).getChar(1);
        figures.put(index, parse(cursor.value(), SavedFigures.class));
      }
      return figures;
    }
  }

  private static byte[] memberKey(int index) {
    return key('S', index >>> 8, index);
  }

  private static byte[] figuresKey(int index) {
    return key('F', index >>> 8, index);
  }

  private static byte[] key(char family, int... idBytes) {
    byte[] key = new byte[1 + idBytes.length];
    key[0] = (byte) family;
    for (int i = 0; i < idBytes.length; i++) {
      key[i + 1] = (byte) idBytes[i];
    }
    return key;
  }
}
