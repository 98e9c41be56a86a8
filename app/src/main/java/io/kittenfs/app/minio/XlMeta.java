package io.kittenfs.app.minio;

import com.dynatrace.hash4j.hashing.Hashing;
import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Ascii;
import com.google.common.base.Preconditions;
import io.kittenfs.app.client.CommandFailure;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.msgpack.core.MessagePackException;

/** One file {@code xl.meta}. Only numbers from it become parts of paths. */
record XlMeta(long checksum, List<Shard> shards) {
  static final String NAME = "xl.meta";

  /** For the list of versions: about 40,000 of them. */
  static final int MAX_BYTES = 16 << 20;

  static final String NULL = "null";
  private static final int MAX_BLOCK_BYTES = 10 << 20;
  private static final int MAX_DRIVES = 32;
  private static final int HEAD_BYTES = 8;
  private static final int OBJECT = 1;
  private static final int MARKER = 2;

  /**
   * What all drives say alike of a version.
   *
   * @param nanos its time, since 1970
   * @param layout empty for a delete marker
   * @param headers by their names in lower case, as is {@code internal}
   */
  record Version(
      String id,
      long nanos,
      Optional<Layout> layout,
      Map<String, String> headers,
      Map<String, String> internal) {
    long size() {
      return layout.map(it -> it.parts().values().stream().reduce(0L, Math::addExact)).orElse(0L);
    }
  }

  /** Where the bytes of a version are, with the sizes of its parts by their numbers. */
  record Layout(String directory, int dataShards, int blockBytes, SortedMap<Long, Long> parts) {}

  /**
   * A version on one drive.
   *
   * @param index from 1; the data shards come first
   * @param inlineAt where its bytes are in {@code file}, if they are there
   */
  record Shard(Version version, int index, Path file, Optional<Long> inlineAt) {
    Path fileOf(long part) {
      return inlineAt.isPresent()
          ? file
          : file.resolveSibling(version.layout().orElseThrow().directory()).resolve("part." + part);
    }
  }

  static XlMeta read(Path file) throws Loss.Found {
    try (SeekableByteChannel channel = Files.newByteChannel(file, LinkOption.NOFOLLOW_LINKS)) {
      return parse(file, Channels.newInputStream(channel), channel.size());
    } catch (Loss.Found e) {
      throw e;
    } catch (IOException e) {
      throw Loss.DAMAGED.because(CommandFailure.of(e).getMessage(), e);
    }
  }

  static XlMeta parse(Path file, InputStream bytes, long length) throws IOException {
    try {
      String head = new String(bytes.readNBytes(HEAD_BYTES), StandardCharsets.ISO_8859_1);
      Preconditions.checkArgument(head.startsWith("XL2 "));
      if (!head.equals("XL2 \1\0\3\0")) {
        throw Loss.UNSUPPORTED.because(file + " has a format from before 2022, or an unknown one.");
      }
      MessageReader outer = new MessageReader(bytes, length - HEAD_BYTES);
      byte[] list = outer.bytes(MAX_BYTES);
      long checksum = Hashing.xxh64().hashBytesToLong(list);
      Preconditions.checkArgument((int) outer.number() == (int) checksum);
      Map<String, Long> inline = new HashMap<>();
      if (outer.hasMore()) {
        Preconditions.checkArgument(outer.number() == 1);
        for (int left = outer.mapSize(); left > 0; left--) {
          inline.put(outer.text(), HEAD_BYTES + outer.skipBytes());
        }
      }
      return new XlMeta(checksum, shards(file, new MessageReader(list), inline));
    } catch (MessagePackException | IllegalArgumentException | ArithmeticException e) {
      throw Loss.DAMAGED.because(file + " is malformed, or has a wrong checksum.", e);
    }
  }

  private static List<Shard> shards(Path file, MessageReader list, Map<String, Long> inline)
      throws IOException {
    long headerFormat = list.number();
    if (Math.max(headerFormat, list.number()) > 3) {
      throw Loss.UNSUPPORTED.because(file + " has an unknown format.");
    }
    List<Shard> shards = new ArrayList<>();
    for (long left = list.number(); left > 0; left--) {
      long unusedHeader = list.skipBytes();
      JsonNode entry = new MessageReader(list.bytes(MAX_BYTES)).tree();
      int type = entry.path("Type").asInt();
      if (type != OBJECT && type != MARKER) {
        throw Loss.UNSUPPORTED.because(file + " has a version from before 2021.");
      }
      JsonNode fields = entry.path(type == OBJECT ? "V2Obj" : "DelObj");
      Version version =
          new Version(
              uuid(fields.path("ID")),
              fields.path("MTime").asLong(),
              type == OBJECT ? Optional.of(layout(fields)) : Optional.empty(),
              texts(fields.path("MetaUsr")),
              texts(fields.path("MetaSys")));
      Preconditions.checkArgument(version.size() == fields.path("Size").asLong());
      // A free version only reminds MinIO to delete something in another tier.
      if (!version.internal().containsKey("x-minio-internal-free-version")) {
        shards.add(
            new Shard(
                version,
                fields.path("EcIndex").asInt(),
                file,
                Optional.ofNullable(inline.get(version.id()))
                    .filter(
                        any -> version.internal().containsKey("x-minio-internal-inline-data"))));
      }
    }
    return shards;
  }

  private static Layout layout(JsonNode fields) {
    SortedMap<Long, Long> parts = new TreeMap<>();
    for (int i = 0; i < fields.path("PartNums").size(); i++) {
      parts.put(
          fields.path("PartNums").path(i).asLong(), fields.path("PartSizes").path(i).asLong(-1));
    }
    Layout layout =
        new Layout(
            uuid(fields.path("DDir")),
            fields.path("EcM").asInt(),
            fields.path("EcBSize").asInt(),
            parts);
    Preconditions.checkArgument(
        layout.dataShards() > 0
            && layout.dataShards() <= MAX_DRIVES
            && layout.blockBytes() > 0
            && layout.blockBytes() <= MAX_BLOCK_BYTES
            && parts.values().stream().allMatch(size -> size >= 0));
    return layout;
  }

  private static String uuid(JsonNode field) {
    ByteBuffer bytes = ByteBuffer.wrap(field.asText().getBytes(StandardCharsets.ISO_8859_1));
    Preconditions.checkArgument(bytes.remaining() == 2 * Long.BYTES);
    UUID id = new UUID(bytes.getLong(), bytes.getLong());
    return id.equals(new UUID(0, 0)) ? NULL : id.toString();
  }

  private static Map<String, String> texts(JsonNode map) {
    Map<String, String> texts = new TreeMap<>();
    map.forEachEntry((name, value) -> texts.put(Ascii.toLowerCase(name), value.asText()));
    return texts;
  }
}
