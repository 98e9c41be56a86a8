package io.kittenfs.leveldb;

import java.io.IOException;

/** A database that forwards every call to another one; tests override parts of it. */
public class ForwardingDatabase implements EngineDatabase {
  private final EngineDatabase database;

  /** Forwards to this database. */
  public ForwardingDatabase(EngineDatabase database) {
    this.database = database;
  }

  @Override
  public byte[] get(byte[] key) {
    return database.get(key);
  }

  @Override
  public boolean write(Changes writes, boolean sync) throws IOException {
    return database.write(writes, sync);
  }

  @Override
  public EngineIterator iterator() {
    return database.iterator();
  }

  @Override
  public void sync() throws IOException {
    database.sync();
  }

  @Override
  public long diskBytes() {
    return database.diskBytes();
  }

  @Override
  public boolean isAfterPowerLoss() {
    return database.isAfterPowerLoss();
  }

  @Override
  public void close() throws IOException {
    database.close();
  }

  @Override
  public long logBytes() {
    return database.logBytes();
  }

  @Override
  public long temporaryBytes() {
    return database.temporaryBytes();
  }

  @Override
  public long levelBytes(int level) {
    return database.levelBytes(level);
  }

  @Override
  public long tableBytes(KeyRange range) {
    return database.tableBytes(range);
  }

  @Override
  public void compact(KeyRange range) throws IOException {
    database.compact(range);
  }
}
