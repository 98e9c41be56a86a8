package io.kittenfs.app.minio.drives;

import com.google.common.collect.ListMultimap;
import com.google.common.io.ByteStreams;
import com.google.common.math.IntMath;
import io.kittenfs.app.imports.Loss;
import io.kittenfs.app.minio.drives.XlMeta.Layout;
import io.kittenfs.app.minio.drives.XlMeta.Shard;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.math.RoundingMode;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Reads the blocks of one version in order, and rebuilds lost data shards from the parity. It holds
 * one block at a time. Not thread-safe.
 */
final class BlockReader {
  private final Layout layout;
  private final ListMultimap<Integer, Shard> shards;
  private final int bufferBytes;

  /** The buffers by shard number. Buffer 0 receives a computed shard. */
  private final Map<Integer, byte[]> buffers = new HashMap<>();

  /** The shards from which the present block was read, by their numbers. */
  private final NavigableMap<Integer, byte[]> intactShards = new TreeMap<>();

  private final Iterator<Map.Entry<Long, Long>> remainingPartSizes;
  private long bytesLeftInVersion;
  private long bytesLeftInPart;
  private long partNumber;
  private long position;
  private int blockBytes;
  private String lastFault = "a drive lacks its shard.";

  /**
   * @param shards by their numbers
   */
  BlockReader(Layout layout, ListMultimap<Integer, Shard> shards, long size) {
    this.layout = layout;
    this.shards = shards;
    this.remainingPartSizes = layout.parts().entrySet().iterator();
    this.bytesLeftInVersion = size;
    this.bufferBytes = shardBytes((int) Math.min(layout.blockBytes(), size));
  }

  /**
   * Returns the exception for a version that cannot be read because too few of its shards are left.
   */
  static Loss.LossException tooFewShards(Layout layout, String why) {
    return layout.dataShards() < layout.distribution().size()
        ? Loss.PARITY.because("more shards are lost than the parity can replace: " + why)
        : Loss.DAMAGED.because(why);
  }

  boolean hasNext() {
    return bytesLeftInVersion > 0;
  }

  /** Reads the next block. Returns false if there is none; the last block then stays available. */
  boolean next() throws Loss.LossException {
    if (!hasNext()) {
      return false;
    }
    position += HighwayHash.HASH_BYTES + shardBytes(blockBytes);
    while (bytesLeftInPart == 0) {
      Map.Entry<Long, Long> following = remainingPartSizes.next();
      partNumber = following.getKey();
      bytesLeftInPart = following.getValue();
      position = 0;
    }
    blockBytes = (int) Math.min(layout.blockBytes(), bytesLeftInPart);
    bytesLeftInPart -= blockBytes;
    bytesLeftInVersion -= blockBytes;
    readShards();
    return true;
  }

  private void readShards() throws Loss.LossException {
    intactShards.clear();
    for (int number = 1; intactShards.size() < layout.dataShards(); number++) {
      if (number > layout.distribution().size()) {
        throw tooFewShards(layout, lastFault);
      }
      if (readShard(number)) {
        intactShards.put(number, buffer(number));
      }
    }
    for (int number = 1; number <= layout.dataShards(); number++) {
      if (!intactShards.containsKey(number)) {
        ReedSolomon.computeShard(number, intactShards, buffer(number), shardBytes(blockBytes));
      }
    }
  }

  /**
   * Compares the block with the shards that were not needed to read it.
   *
   * @return false if there is no such shard
   * @throws Loss.LossException if such a shard does not match the block
   */
  boolean compareWithParity() throws Loss.LossException {
    int length = shardBytes(blockBytes);
    boolean hasWitness = false;
    for (int number = intactShards.lastKey() + 1;
        number <= layout.distribution().size();
        number++) {
      if (readShard(number)) {
        ReedSolomon.computeShard(number, intactShards, buffer(0), length);
        if (!Arrays.equals(buffer(0), 0, length, buffer(number), 0, length)) {
          throw Loss.DAMAGED.because("its shards do not match their parity.");
        }
        hasWitness = true;
      }
    }
    return hasWitness;
  }

  /** Writes the bytes of the block, without the padding of its last shards. */
  void writeTo(OutputStream out) throws IOException {
    int length = shardBytes(blockBytes);
    for (int number = 1, left = blockBytes; left > 0; number++, left -= length) {
      out.write(buffer(number), 0, Math.min(length, left));
    }
  }

  /**
   * Writes the block under the assumption that the shards with the numbers in {@code
   * dataShardNumbers} are its data shards, in that order.
   */
  void writeTo(OutputStream out, List<Integer> dataShardNumbers) throws IOException {
    int length = shardBytes(blockBytes);
    for (int i = 0, left = blockBytes; left > 0; i++, left -= length) {
      ReedSolomon.computeShard(dataShardNumbers.get(i), intactShards, buffer(0), length);
      out.write(buffer(0), 0, Math.min(length, left));
    }
  }

  private int shardBytes(int bytesInBlock) {
    return IntMath.divide(bytesInBlock, layout.dataShards(), RoundingMode.CEILING);
  }

  private byte[] buffer(int shardNumber) {
    return buffers.computeIfAbsent(shardNumber, any -> new byte[bufferBytes]);
  }

  /**
   * Reads a shard of the present block into its buffer, and returns whether a drive had it with the
   * right hash.
   */
  private boolean readShard(int shardNumber) {
    int length = shardBytes(blockBytes);
    byte[] hash = new byte[HighwayHash.HASH_BYTES];
    for (Shard shard : shards.get(shardNumber)) {
      Path file = shard.fileOf(partNumber);
      try (SeekableByteChannel channel = Files.newByteChannel(file, LinkOption.NOFOLLOW_LINKS)) {
        InputStream in =
            Channels.newInputStream(channel.position(shard.inlineAt().orElse(0L) + position));
        ByteStreams.readFully(in, hash);
        ByteStreams.readFully(in, buffer(shardNumber), 0, length);
        if (Arrays.equals(hash, HighwayHash.of(buffer(shardNumber), length))) {
          return true;
        }
        lastFault = file + " has a wrong checksum.";
      } catch (IOException e) {
        lastFault = file + " cannot be read to its end.";
      }
    }
    return false;
  }
}
