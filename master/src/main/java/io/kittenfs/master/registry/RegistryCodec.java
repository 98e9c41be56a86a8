package io.kittenfs.master.registry;

import com.google.common.collect.Maps;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.bucket.ClusterSettings;
import io.kittenfs.wire.WireJson;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** The whole registry as compressed JSON, in which masters save it and copy it from each other. */
public final class RegistryCodec {
  private record Document(
      ClusterRow cluster,
      List<MemberRecord> members,
      List<GroupRow> groups,
      SlotAssignments slots,
      Rebalance rebalance,
      TokenRow tokens,
      MastersRow masters,
      ClusterSettings rules) {}

  private RegistryCodec() {}

  /** Writes a registry. */
  public static byte[] encode(RegistrySnapshot snapshot) {
    Document document =
        new Document(
            snapshot.cluster(),
            List.copyOf(snapshot.members().values()),
            List.copyOf(snapshot.groups()),
            snapshot.slots(),
            snapshot.rebalance(),
            snapshot.tokens(),
            snapshot.mastersRow(),
            snapshot.rules());
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(bytes)) {
      out.write(WireJson.write(document));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  /** Reads a registry. Throws a {@link KittenException} with BAD_GATEWAY if it is damaged. */
  public static RegistrySnapshot decode(byte[] bytes) {
    try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
      Document read = WireJson.read(in.readAllBytes(), Document.class);
      return new RegistrySnapshot(
          read.cluster(),
          new TreeMap<>(Maps.uniqueIndex(read.members(), MemberRecord::index)),
          new TreeMap<>(Maps.uniqueIndex(read.groups(), row -> row.group().id())),
          read.slots(),
          read.rebalance(),
          read.tokens(),
          read.masters(),
          Objects.requireNonNullElse(read.rules(), ClusterSettings.NONE));
    } catch (IOException e) {
      throw new KittenException(
          ErrorCode.BAD_GATEWAY, "The catalog of another server is damaged.", e);
    }
  }
}
