package io.kittenfs.store.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import com.google.common.primitives.Bytes;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.log.Command;
import io.kittenfs.store.SameCommands;
import io.kittenfs.store.legacy.LegacyCodec;
import io.kittenfs.wire.UpgradeGate;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Any bytes that are not a command are refused as damaged. */
class DamagedCommandTest {
  private final LegacyCodec codec = new LegacyCodec(new StoreCodec(), UpgradeGate.OPEN);

  /** The bytes of each kind of command, by position and by name. */
  static Stream<byte[]> samples() throws IOException {
    return Stream.of(CommandFormatTest.golden(10), CommandFormatTest.golden(11))
        .flatMap(file -> file.values().stream())
        .map(HexFormat.of()::parseHex);
  }

  private void assertDamaged(byte[] bytes) {
    assertThatThrownBy(() -> codec.decode(ByteBuffer.wrap(bytes)))
        .isInstanceOfSatisfying(
            KittenException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.INTERNAL));
  }

  @ParameterizedTest
  @MethodSource("samples")
  void noPartOfACommandIsOne(byte[] whole) {
    for (int length = 0; length < whole.length; length++) {
      assertDamaged(Arrays.copyOf(whole, length));
    }
  }

  @ParameterizedTest
  @MethodSource("samples")
  void nothingFollowsACommand(byte[] whole) {
    assertDamaged(Arrays.copyOf(whole, whole.length + 1));
  }

  @ParameterizedTest
  @ValueSource(bytes = {0, 12, 127, -1})
  void otherVersionsAreRefused(byte version) {
    byte[] bytes = codec.encode(new ClearCommand(1));
    bytes[0] = version;
    assertDamaged(bytes);
  }

  @ParameterizedTest
  @ValueSource(bytes = {0, 29, 99, -1})
  void unknownTagsAreRefused(byte tag) {
    byte[] bytes = codec.encode(new ClearCommand(1));
    bytes[1] = tag;
    assertDamaged(bytes);
  }

  /** Every encoded length begins with one of these four bytes. */
  @ParameterizedTest
  @MethodSource("samples")
  void noLengthIsBelieved(byte[] whole) {
    for (int length : new int[] {Integer.MAX_VALUE, Integer.MIN_VALUE, -1, whole.length}) {
      for (int at = 2; at <= whole.length - Integer.BYTES; at++) {
        byte[] bytes = whole.clone();
        ByteBuffer.wrap(bytes).putInt(at, length);
        decodeOrRefuse(bytes);
      }
    }
  }

  @ParameterizedTest
  @MethodSource("samples")
  void noDamageIsAnythingElse(byte[] whole) {
    Random random = new Random(7);
    for (int i = 0; i < 300; i++) {
      byte[] bytes = whole.clone();
      for (int flips = 0; flips <= i % 4; flips++) {
        bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
      }
      decodeOrRefuse(bytes);
    }
  }

  /** The bytes may happen to be another valid command. */
  private void decodeOrRefuse(byte[] bytes) {
    try {
      assertThat(codec.decode(ByteBuffer.wrap(bytes))).isInstanceOf(StoreCommand.class);
    } catch (KittenException e) {
      assertThat(e.code()).isEqualTo(ErrorCode.INTERNAL);
    }
  }

  /** A copy that ignored a field would diverge from the others. */
  @Test
  void aFieldOfALaterReleaseIsRefused() throws IOException {
    byte[] header = Arrays.copyOf(codec.encode(new ClearCommand(1)), 2);
    CBORMapper cbor = new CBORMapper();
    byte[] known = Bytes.concat(header, cbor.writeValueAsBytes(Map.of("slot", 1)));
    assertThat(codec.decode(ByteBuffer.wrap(known))).isEqualTo(new ClearCommand(1));

    assertDamaged(Bytes.concat(header, cbor.writeValueAsBytes(Map.of("slot", 1, "later", true))));
  }

  @Test
  void onlyTheStoresOwnCommandsAreEncoded() {
    assertThatThrownBy(() -> codec.encode(new Command<Void>() {}))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @ParameterizedTest
  @MethodSource("samples")
  void aCommandIsReadFromAnyPlaceInAnyBuffer(byte[] whole) {
    ByteBuffer among =
        ByteBuffer.allocateDirect(whole.length + 7)
            .order(ByteOrder.LITTLE_ENDIAN)
            .position(3)
            .put(whole)
            .flip()
            .position(3);
    Command<?> read = codec.decode(among.asReadOnlyBuffer().order(ByteOrder.LITTLE_ENDIAN));
    SameCommands.assertSame(read, codec.decode(ByteBuffer.wrap(whole)));
    SameCommands.assertSame(codec.decode(among), read);
    assertThat(among.position()).isEqualTo(3);
  }
}
