package io.kittenfs.app.minio;

import com.google.common.collect.Multimaps;
import com.google.common.io.ByteStreams;
import com.google.common.math.IntMath;
import io.kittenfs.app.minio.XlMeta.Layout;
import io.kittenfs.app.minio.XlMeta.Shard;
import io.kittenfs.app.minio.XlMeta.Version;
import io.kittenfs.client.Body;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.math.RoundingMode;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * A version with its shards on all drives. It writes only bytes whose hash is right.
 *
 * @param hasQuorum whether so many drives agree that MinIO would show it
 */
record MinioVersion(Version facts, List<Shard> shards, boolean hasQuorum) implements Body {
  /** The versions of one key, the newest first. A drive that was away may have outdated ones. */
  static List<MinioVersion> allOf(List<XlMeta> copies, int drivesOfSet) {
    List<MinioVersion> all = new ArrayList<>();
    for (Collection<Shard> ofId :
        Multimaps.index(
                copies.stream().flatMap(copy -> copy.shards().stream()).toList(),
                shard -> shard.version().id())
            .asMap()
            .values()) {
      all.add(
          Multimaps.index(
                  ofId,
                  shard ->
                      List.of(
                          shard.version().nanos(),
                          shard.version().layout(),
                          shard.version().headers()))
              .asMap()
              .values()
              .stream()
              .map(
                  alike -> {
                    Version facts = alike.iterator().next().version();
                    return new MinioVersion(
                        facts,
                        ofId.stream()
                            .filter(shard -> shard.version().layout().equals(facts.layout()))
                            .toList(),
                        alike.size()
                            >= facts
                                .layout()
                                .map(Layout::dataShards)
                                .orElse((drivesOfSet + 1) / 2));
                  })
              .max(
                  Comparator.comparing(MinioVersion::hasQuorum)
                      .thenComparingLong(it -> it.facts.nanos()))
              .orElseThrow());
    }
    all.sort(Comparator.comparingLong((MinioVersion it) -> it.facts.nanos()).reversed());
    return all;
  }

  boolean isMarker() {
    return facts.layout().isEmpty();
  }

  boolean isNull() {
    return facts.id().equals(XlMeta.NULL);
  }

  /** Throws unless its bytes are plain, and all their files are there. */
  void requireReadable() throws Loss.Found {
    if (!hasQuorum) {
      throw Loss.DAMAGED.because("too few drives agree on it.");
    }
    Map<String, String> internal = facts.internal();
    if (internal.keySet().stream().anyMatch(name -> name.contains("encrypt"))) {
      throw Loss.ENCRYPTED.because("only MinIO can decrypt it.");
    }
    if (internal.containsKey("x-minio-internal-compression")) {
      throw Loss.COMPRESSED.because("MinIO has compressed it.");
    }
    if (internal.getOrDefault("x-minio-internal-transition-status", "").equals("complete")) {
      throw Loss.TIERED.because("its bytes are in another store.");
    }
    if (length() == 0) {
      return;
    }
    for (Shard shard : dataShards()) {
      for (Map.Entry<Long, Long> part : facts.layout().orElseThrow().parts().entrySet()) {
        Path file = shard.fileOf(part.getKey());
        if (shard.inlineAt().isEmpty()
            && part.getValue() > 0
            && (Files.isSymbolicLink(file.getParent())
                || !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))) {
          throw lost(file + " is missing.", null);
        }
      }
    }
  }

  private Loss.Found lost(String why, Exception cause) {
    return shards.stream()
            .anyMatch(shard -> shard.index() > facts.layout().orElseThrow().dataShards())
        ? Loss.PARITY.because(
            why + " MinIO may repair that: mc admin heal --recursive --scan deep.", cause)
        : Loss.DAMAGED.because(why, cause);
  }

  private List<Shard> dataShards() throws Loss.Found {
    List<Shard> data = new ArrayList<>();
    while (data.size() < facts.layout().orElseThrow().dataShards()) {
      data.add(
          shards.stream()
              .filter(shard -> shard.index() == data.size() + 1)
              .findAny()
              .orElseThrow(() -> lost("a drive lacks its shard.", null)));
    }
    return data;
  }

  @Override
  public long length() {
    return facts.size();
  }

  @Override
  public boolean canSend() {
    return true;
  }

  byte[] bytes() throws IOException {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    writeTo(all);
    return all.toByteArray();
  }

  @Override
  public void writeTo(OutputStream out) throws IOException {
    if (length() == 0) {
      return;
    }
    Layout layout = facts.layout().orElseThrow();
    byte[] buffer = new byte[shardBytes((int) Math.min(layout.blockBytes(), length()))];
    for (Map.Entry<Long, Long> part : layout.parts().entrySet()) {
      long position = 0;
      for (long left = part.getValue(); left > 0; left -= layout.blockBytes()) {
        int ofBlock = (int) Math.min(layout.blockBytes(), left);
        int size = shardBytes(ofBlock);
        for (Shard shard : dataShards()) {
          read(shard.fileOf(part.getKey()), shard.inlineAt().orElse(0L) + position, buffer, size);
          // The last shards are padded.
          out.write(buffer, 0, Math.max(0, Math.min(size, ofBlock)));
          ofBlock -= size;
        }
        position += HighwayHash.BYTES + size;
      }
    }
  }

  private int shardBytes(int ofBlock) {
    return IntMath.divide(ofBlock, facts.layout().orElseThrow().dataShards(), RoundingMode.CEILING);
  }

  private void read(Path file, long position, byte[] buffer, int size) throws Loss.Found {
    byte[] hash = new byte[HighwayHash.BYTES];
    try (SeekableByteChannel channel = Files.newByteChannel(file, LinkOption.NOFOLLOW_LINKS)) {
      InputStream in = Channels.newInputStream(channel.position(position));
      ByteStreams.readFully(in, hash);
      ByteStreams.readFully(in, buffer, 0, size);
    } catch (IOException e) {
      throw lost(file + " cannot be read to its end.", e);
    }
    if (!Arrays.equals(hash, HighwayHash.of(buffer, size))) {
      throw lost(file + " has a wrong checksum.", null);
    }
  }
}
