package io.kittenfs.master.registry;

import io.kittenfs.log.Command;
import io.kittenfs.log.Transaction;
import io.kittenfs.wire.cluster.ClusterView;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/**
 * The state machine over rows in memory. Applies commands as a log does, and undoes refused ones.
 */
public final class RegistryFixture {
  private final RegistryStateMachine machine = new RegistryStateMachine();
  private NavigableMap<byte[], byte[]> rows = new TreeMap<>(Arrays::compareUnsigned);

  /** Applies a command, as a log does. */
  public <R> R apply(Command<R> command) {
    Txn txn = new Txn(new TreeMap<>(rows));
    R answer = machine.apply(command, txn);
    rows = txn.rows;
    return answer;
  }

  void loseDisk() {
    rows.clear();
  }

  int rowCount() {
    return rows.size();
  }

  /** The rows of a family in the order of their keys, each as the rest of its key and its value. */
  List<String> rows(char family) {
    return rows.entrySet().stream()
        .filter(row -> row.getKey()[0] == family)
        .map(row -> text(row.getKey()).substring(1) + " = " + text(row.getValue()))
        .toList();
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.UTF_8);
  }

  public ClusterView view() {
    return snapshot().view();
  }

  /** The current state of the registry. */
  public RegistrySnapshot snapshot() {
    return new RegistryRows().read(rows);
  }

  SlotAssignments slots() {
    return snapshot().slots();
  }

  Rebalance rebalance() {
    return snapshot().rebalance();
  }

  private static final class Txn implements Transaction {
    private final NavigableMap<byte[], byte[]> rows;

    Txn(NavigableMap<byte[], byte[]> rows) {
      this.rows = rows;
    }

    @Override
    public byte[] get(byte[] key) {
      return rows.get(key);
    }

    @Override
    public NavigableMap<byte[], byte[]> residentRows() {
      return rows;
    }

    @Override
    public void put(byte[] key, byte[] value) {
      rows.put(key, value);
    }

    @Override
    public void delete(byte[] key) {
      rows.remove(key);
    }

    @Override
    public void scan(byte[] prefix, byte[] from, BiPredicate<byte[], byte[]> row) {
      throw new UnsupportedOperationException("all rows of a registry are resident");
    }

    @Override
    public long index() {
      return 1;
    }
  }
}
