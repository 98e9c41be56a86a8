package io.kittenfs.app.minio.drives;

import com.dynatrace.hash4j.hashing.Hashing;
import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Ascii;
import com.google.common.base.Preconditions;
import com.google.common.collect.ImmutableMap;
import io.kittenfs.app.imports.Loss;
import io.kittenfs.commands.CommandFailure;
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

/**
 * Reads one {@code xl.meta}, the file in which a MinIO drive lists the versions of an object. Paths
 * are built only from numbers and UUIDs in it, so a damaged file cannot point outside the object's
 * directory.
 */
record XlMeta(Drive drive, Path file) {
  static final String NAME = "xl.meta";

  /** The limit for the list of versions, which is enough for about 40,000 of them. */
  static final int MAX_BYTES = 16 << 20;

  static final String NULL_VERSION_ID = "null";
  private static final int MAX_BLOCK_BYTES = 10 << 20;
  private static final int MAX_DRIVES = 32;
  private static final int HEAD_BYTES = 8;
  private static final int TYPE_OBJECT = 1;
  private static final int TYPE_DELETE_MARKER = 2;

  /**
   * The minor version of the format, by the first bytes of the file. 1 added inline data, 2 a
   * checksum, and 3 a header for each version.
   */
  private static final ImmutableMap<String, Integer> MINOR_VERSIONS_BY_HEADER =
      ImmutableMap.of(
          "XL2 1   ", 0,
          "XL2 \1\0\0\0", 0,
          "XL2 \1\0\1\0", 1,
          "XL2 \1\0\2\0", 2,
          "XL2 \1\0\3\0", 3);

  /**
   * What a drive has recorded about a version.
   *
   * @param nanos its time, in nanoseconds since 1970
   * @param layout empty for a delete marker
   * @param headers the headers of the version, by their names in lower case. {@code internal} has
   *     MinIO's internal metadata in the same form
   */
  public record Version(
      String id,
      long nanos,
      Optional<Layout> layout,
      Map<String, String> headers,
      Map<String, String> internal) {
    long size() {
      return layout.map(it -> it.parts().values().stream().reduce(0L, Math::addExact)).orElse(0L);
    }

    /** The ETag; empty text if there is none. */
    String etag() {
      return headers.getOrDefault("etag", "");
    }
  }

  /**
   * How the bytes of a version are cut up.
   *
   * @param distribution the number of the shard on each drive of the set, from 1. The data shards
   *     have the lowest numbers
   * @param parts their sizes by their numbers
   */
  record Layout(
      int dataShards, List<Integer> distribution, int blockBytes, SortedMap<Long, Long> parts) {}

  /**
   * A version on one drive.
   *
   * @param recordedNumber the {@code EcIndex} of that drive. It can be wrong, because MinIO
   *     overwrites it with the drive's position when an object is copied onto itself
   * @param directory has the files of the parts
   * @param inlineAt where its bytes are in {@code xl.meta}, if they are there
   */
  record Shard(
      Version version, XlMeta meta, int recordedNumber, Path directory, Optional<Long> inlineAt) {
    /** Its number among the shards of the version, from 1. */
    int number() {
      return version.layout().orElseThrow().distribution().get(meta.drive.position());
    }

    Path fileOf(long part) {
      return inlineAt.isPresent() ? meta.file : directory.resolve("part." + part);
    }
  }

  /** The versions that the file lists. */
  List<Shard> read() throws Loss.LossException {
    try (SeekableByteChannel channel = Files.newByteChannel(file, LinkOption.NOFOLLOW_LINKS)) {
      return parse(Channels.newInputStream(channel), channel.size());
    } catch (Loss.LossException e) {
      throw e;
    } catch (IOException e) {
      throw Loss.DAMAGED.because(CommandFailure.of(e).getMessage(), e);
    }
  }

  List<Shard> parse(InputStream bytes, long length) throws IOException {
    try {
      String head = new String(bytes.readNBytes(HEAD_BYTES), StandardCharsets.ISO_8859_1);
      Preconditions.checkArgument(head.startsWith("XL2 "));
      if (!MINOR_VERSIONS_BY_HEADER.containsKey(head)) {
        throw unknownFormat();
      }
      int format = MINOR_VERSIONS_BY_HEADER.get(head);
      MessageReader outer = new MessageReader(bytes, length - HEAD_BYTES);
      byte[] list = format == 0 ? bytes.readNBytes(MAX_BYTES) : outer.bytes(MAX_BYTES);
      Preconditions.checkArgument(
          format < 2 || (int) outer.readLong() == (int) Hashing.xxh64().hashBytesToLong(list));
      Map<String, Long> inline = format == 0 ? Map.of() : readInlineDataOffsets(outer);
      List<Shard> shards = new ArrayList<>();
      MessageReader entries = new MessageReader(list);
      for (JsonNode entry :
          format < 3 ? entries.tree().required("Versions") : entriesWithHeaders(entries)) {
        Shard shard = shard(entry, inline);
        // A free version only reminds MinIO to delete something in another tier.
        if (!shard.version().internal().containsKey("x-minio-internal-free-version")) {
          shards.add(shard);
        }
      }
      return shards;
    } catch (MessagePackException | IllegalArgumentException | ArithmeticException e) {
      throw Loss.DAMAGED.because(file + " is malformed, or has a wrong checksum.", e);
    }
  }

  private Loss.LossException unknownFormat() {
    return Loss.UNSUPPORTED.because(file + " has an unknown format.");
  }

  private static Map<String, Long> readInlineDataOffsets(MessageReader reader) throws IOException {
    Map<String, Long> inline = new HashMap<>();
    if (reader.hasMore()) {
      Preconditions.checkArgument(reader.readLong() == 1);
      for (int left = reader.mapSize(); left > 0; left--) {
        String name = reader.text();
        long start = reader.skipBytes();
        if (start < reader.position()) {
          inline.put(name, HEAD_BYTES + start);
        }
      }
    }
    return inline;
  }

  /**
   * Reads the version entries of MinIO's layout 3. Each entry is parsed only when the iteration
   * reaches it, since its tree takes far more memory than its bytes.
   */
  private Iterable<JsonNode> entriesWithHeaders(MessageReader reader) throws IOException {
    long headerFormat = reader.readLong();
    if (Math.max(headerFormat, reader.readLong()) > 3) {
      throw unknownFormat();
    }
    List<byte[]> entries = new ArrayList<>();
    for (long left = reader.readLong(); left > 0; left--) {
      long unusedHeader = reader.skipBytes();
      entries.add(reader.bytes(MAX_BYTES));
    }
    return () -> entries.stream().map(MessageReader::treeOf).iterator();
  }

  private Shard shard(JsonNode entry, Map<String, Long> inlineDataOffsets)
      throws Loss.LossException {
    int type = entry.path("Type").asInt();
    if (type != TYPE_OBJECT && type != TYPE_DELETE_MARKER) {
      throw Loss.UNSUPPORTED.because(file + " has a version from before July 2020.");
    }
    JsonNode fields = entry.path(type == TYPE_OBJECT ? "V2Obj" : "DelObj");
    Version version =
        new Version(
            uuid(fields.path("ID")),
            fields.path("MTime").asLong(),
            type == TYPE_OBJECT ? Optional.of(layout(fields)) : Optional.empty(),
            toStringMap(fields.path("MetaUsr")),
            toStringMap(fields.path("MetaSys")));
    Preconditions.checkArgument(version.size() == fields.path("Size").asLong());
    String name = type == TYPE_OBJECT ? uuid(fields.path("DDir")) : NULL_VERSION_ID;
    Path directory = file.resolveSibling(name);
    return new Shard(
        version,
        this,
        fields.path("EcIndex").asInt(),
        directory,
        Optional.ofNullable(
                inlineDataOffsets.getOrDefault(version.id(), inlineDataOffsets.get(name)))
            .filter(any -> version.size() > 0 && prefersInline(version, directory)));
  }

  /**
   * Whether MinIO would read the bytes of this version from {@code xl.meta} instead of from part
   * files. The inline-data flag alone does not decide that, because MinIO before April 2024 drops
   * it when an object is copied onto itself.
   */
  private static boolean prefersInline(Version version, Path directory) {
    return version.internal().containsKey("x-minio-internal-inline-data")
        || version.id().equals(NULL_VERSION_ID)
        || !Files.exists(
            directory.resolve("part." + version.layout().orElseThrow().parts().firstKey()),
            LinkOption.NOFOLLOW_LINKS);
  }

  private Layout layout(JsonNode fields) {
    SortedMap<Long, Long> parts = new TreeMap<>();
    for (int i = 0; i < fields.path("PartNums").size(); i++) {
      parts.put(
          fields.path("PartNums").path(i).asLong(), fields.path("PartSizes").path(i).asLong(-1));
    }
    JsonNode order = fields.path("EcDist");
    Layout layout =
        new Layout(
            fields.path("EcM").asInt(),
            order.isArray()
                ? order.valueStream().map(JsonNode::asInt).toList()
                : order.asText().chars().boxed().toList(),
            fields.path("EcBSize").asInt(),
            parts);
    int drives = drive.set().size();
    Preconditions.checkArgument(
        layout.dataShards() > 0
            && layout.dataShards() <= drives
            && drives <= MAX_DRIVES
            && layout.distribution().size() == drives
            && layout.distribution().stream()
                    .filter(it -> it > 0 && it <= drives)
                    .distinct()
                    .count()
                == drives
            && layout.blockBytes() > 0
            && layout.blockBytes() <= MAX_BLOCK_BYTES
            && parts.values().stream().allMatch(size -> size >= 0));
    return layout;
  }

  private static String uuid(JsonNode field) {
    ByteBuffer bytes = ByteBuffer.wrap(field.asText().getBytes(StandardCharsets.ISO_8859_1));
    Preconditions.checkArgument(bytes.remaining() == 2 * Long.BYTES);
    UUID id = new UUID(bytes.getLong(), bytes.getLong());
    return id.equals(new UUID(0, 0)) ? NULL_VERSION_ID : id.toString();
  }

  private static Map<String, String> toStringMap(JsonNode map) {
    Map<String, String> texts = new TreeMap<>();
    map.forEachEntry((name, value) -> texts.put(Ascii.toLowerCase(name), value.asText()));
    return texts;
  }
}
