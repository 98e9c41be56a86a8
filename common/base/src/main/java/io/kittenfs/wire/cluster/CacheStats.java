package io.kittenfs.wire.cluster;

/**
 * The cache for large values of other machines. The counts begin with the process.
 *
 * @param hits reads for which nothing was fetched
 * @param misses reads for which the owner sent the bytes
 * @param hitBytes the bytes that hits asked for
 * @param bytes the size of its files
 */
public record CacheStats(long hits, long misses, long hitBytes, long bytes) {
  /** The figures of a node without a cache. */
  public static final CacheStats NONE = new CacheStats(0, 0, 0, 0);

  /** The sum of both. */
  public CacheStats plus(CacheStats more) {
    return new CacheStats(
        hits + more.hits, misses + more.misses, hitBytes + more.hitBytes, bytes + more.bytes);
  }
}
