package io.kittenfs.app.minio.drives;

import static org.assertj.core.api.Assertions.assertThat;

import com.dynatrace.hash4j.hashing.Hashing;
import com.google.common.collect.ImmutableMap;
import com.google.common.primitives.Bytes;
import io.kittenfs.app.imports.Findings;
import io.kittenfs.app.imports.Loss;
import io.kittenfs.fixture.Effort;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.msgpack.core.MessageBufferPacker;
import org.msgpack.core.MessagePack;

/** Any file is read or refused, and names only files beside it. */
class XlMetaTest {
  private static final Path FILE = Path.of("drive/box/key/xl.meta");

  private static final XlMeta META =
      new XlMeta(new Drive(Path.of("drive"), List.of("only"), 0, false), FILE);
  private static final ImmutableMap<String, Object> ENTRY =
      ImmutableMap.of(
          "Type",
          1,
          "V2Obj",
          Map.of(
              "ID",
              new byte[16],
              "DDir",
              "../../../../../a",
              "EcDist",
              List.of(1),
              "EcM",
              1,
              "EcBSize",
              1 << 20,
              "PartNums",
              List.of(1, 3),
              "PartSizes",
              List.of(5, 7),
              "Size",
              12,
              "MetaUsr",
              Map.of(
                  "x-amz-tagging",
                  "a=%20",
                  "x-amz-object-lock-mode",
                  "GOVERNANCE",
                  "x-amz-object-lock-retain-until-date",
                  "2030-01-01T00:00:00Z"),
              "MetaSys",
              Map.of("x-minio-internal-crc", new byte[] {16, 1, 2, 3, 4})));

  private static byte[] packed(Object... values) throws IOException {
    try (MessageBufferPacker out = MessagePack.newDefaultBufferPacker()) {
      for (Object value : values) {
        switch (value) {
          case Map<?, ?> map -> {
            out.packMapHeader(map.size());
            for (Map.Entry<?, ?> entry : new TreeMap<>(map).entrySet()) {
              out.writePayload(packed(entry.getKey(), entry.getValue()));
            }
          }
          case List<?> list ->
              out.packArrayHeader(list.size()).writePayload(packed(list.toArray()));
          case byte[] bytes -> out.packBinaryHeader(bytes.length).writePayload(bytes);
          case Number number -> out.packLong(number.longValue());
          default -> out.packString(value.toString());
        }
      }
      return out.toByteArray();
    }
  }

  private static byte[] mutated(byte[] bytes, Random random) {
    byte[] copy =
        Arrays.copyOf(
            bytes, random.nextInt(10) == 0 ? 1 + random.nextInt(bytes.length) : bytes.length);
    for (int left = random.nextInt(3); left > 0; left--) {
      copy[random.nextInt(copy.length)] = (byte) random.nextInt();
    }
    return copy;
  }

  /** MinIO never rewrites a file that it only reads, so old objects keep their format. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void formatsFromBeforeNovember2021AreRead(int minor) throws IOException {
    byte[] list = packed(Map.of("Versions", List.of(ENTRY)));
    Map<String, byte[]> inline = Map.of("null", new byte[44]);
    byte[] file =
        Bytes.concat(
            (minor == 0 ? "XL2 1   " : "XL2 \1\0" + (char) minor + "\0")
                .getBytes(StandardCharsets.US_ASCII),
            switch (minor) {
              case 0 -> list;
              case 1 -> packed(list, 1, inline);
              default -> packed(list, (int) Hashing.xxh64().hashBytesToLong(list), 1, inline);
            });

    assertThat(META.parse(new ByteArrayInputStream(file), file.length))
        .singleElement()
        .satisfies(shard -> {
          assertThat(shard.version().size()).isEqualTo(12);
          assertThat(shard.inlineAt())
              .isEqualTo(Optional.of(file.length - 44L).filter(any -> minor > 0));
        });
  }

  /** The checksum is mostly right, or few changes would reach the parser. */
  @Test
  void changedFilesAreReadOrRefused() throws IOException {
    Random random = new Random(Effort.seed());
    byte[] versions = packed(3, 3, 1, new byte[4], packed(ENTRY));
    Set<String> outcomes = new HashSet<>();
    for (int i = 0; i < Effort.times(20_000); i++) {
      byte[] list = mutated(versions, random);
      byte[] file =
          mutated(
              Bytes.concat(
                  "XL2 \1\0\3\0".getBytes(StandardCharsets.US_ASCII),
                  packed(
                      list,
                      (int) Hashing.xxh64().hashBytesToLong(list),
                      1,
                      Map.of("null", new byte[44]))),
              random);
      try {
        for (XlMeta.Shard shard : META.parse(new ByteArrayInputStream(file), file.length)) {
          assertThat(MinioHeaders.of("key", shard.version(), Findings.IGNORED).totalBytes())
              .isLessThan(file.length);
          shard
              .version()
              .layout()
              .ifPresent(layout ->
                  assertThat(layout.parts().keySet())
                      .allMatch(
                          part -> shard.fileOf(part).normalize().startsWith(FILE.getParent())));
          outcomes.add("read");
        }
      } catch (Loss.LossException e) {
        outcomes.add(e.kind.wireName());
      }
    }
    assertThat(outcomes).containsExactlyInAnyOrder("read", "damaged", "unsupported");
  }
}
