package io.kittenfs.store.record;

import com.google.common.collect.ImmutableList;
import io.kittenfs.model.Origin;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Encodes an {@link Origin}, on the disk and between nodes: born(8) traits(1) stored by(1+n) ended
 * by(1+n).
 */
final class OriginFormat {
  /** By their bits, from the lowest. */
  private static final ImmutableList<Origin.Trait> TRAITS =
      ImmutableList.of(
          Origin.Trait.HAS_ID, Origin.Trait.MARKER, Origin.Trait.RESTORED, Origin.Trait.HELD);

  private OriginFormat() {}

  static int size(Origin origin) {
    return Long.BYTES + 3 + origin.storedBy().length() + origin.endedBy().length();
  }

  static byte[] encode(Origin origin) {
    ByteBuffer out = ByteBuffer.allocate(size(origin)).putLong(origin.born());
    int bits = 0;
    for (Origin.Trait trait : origin.traits()) {
      bits |= 1 << TRAITS.indexOf(trait);
    }
    out.put((byte) bits);
    for (String name : List.of(origin.storedBy(), origin.endedBy())) {
      out.put((byte) name.length()).put(name.getBytes(StandardCharsets.US_ASCII));
    }
    return out.array();
  }

  /** Throws any RuntimeException when it is damaged. */
  static Origin decode(ByteBuffer in) {
    long born = in.getLong();
    int bits = in.get();
    Set<Origin.Trait> traits = EnumSet.allOf(Origin.Trait.class);
    traits.removeIf(trait -> (bits & (1 << TRAITS.indexOf(trait))) == 0);
    return new Origin(born, traits, text(in), text(in));
  }

  private static String text(ByteBuffer in) {
    byte[] bytes = new byte[Byte.toUnsignedInt(in.get())];
    in.get(bytes);
    return new String(bytes, StandardCharsets.US_ASCII);
  }
}
