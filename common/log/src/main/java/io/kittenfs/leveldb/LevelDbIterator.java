package io.kittenfs.leveldb;

import java.util.Map;
import org.iq80.leveldb.DBIterator;

/** An iterator of either implementation of LevelDB. */
final class LevelDbIterator implements EngineIterator {
  private final DBIterator iterator;
  private boolean isPositioned;

  LevelDbIterator(DBIterator iterator) {
    this.iterator = iterator;
  }

  @Override
  public void seek(byte[] key) {
    isPositioned = true;
    iterator.seek(key);
  }

  @Override
  public Map.Entry<byte[], byte[]> next() {
    return hasNext() ? iterator.next() : null;
  }

  @Override
  public Map.Entry<byte[], byte[]> peek() {
    return hasNext() ? iterator.peekNext() : null;
  }

  /**
   * Seeks to the first row only if the caller has not sought elsewhere, because many dead rows may
   * lie before that row.
   */
  private boolean hasNext() {
    if (!isPositioned) {
      isPositioned = true;
      iterator.seekToFirst();
    }
    return iterator.hasNext();
  }

  @Override
  public void close() {
    iterator.close();
  }
}
