package io.kittenfs.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kittenfs.files.RunningFile;
import io.kittenfs.model.cluster.Group;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An entry that was being written when a node stopped is removed; other damage is refused. */
class TornTailIT {
  private static final Group GROUP = Members.group(65_536);
  private static final int PAGE = 4096;
  private static final int ENTRIES = 6;

  @TempDir private static Path directory;
  private static Members members;
  private static Path group;
  private static SegmentFiles.Segment open;
  private static Path segment;
  private static byte[] whole;

  /** Where the entries of the segment end. */
  private static List<Integer> ends;

  /** Writes a log with entries over several pages, and copies it before the node closes it. */
  @BeforeAll
  static void write() throws IOException {
    members = new Members(directory);
    members.create(GROUP);
    members.lead(GROUP, 0);
    for (int i = 0; i < ENTRIES; i++) {
      members.commit(GROUP, i + "x".repeat(3 * PAGE));
    }
    group = members.directoryOf(1, GROUP);
    List<SegmentFiles.Segment> segments = new SegmentFiles(group).segments();
    open = segments.get(segments.size() - 1);
    segment = open.file();
    whole = Files.readAllBytes(segment);
    members.stopNode(1);
    Files.write(segment, whole);
    ends = ends();
  }

  /** Restores the log as the node left it, whatever the previous test changed. */
  @BeforeEach
  void restore() throws IOException {
    members.stopNode(1);
    for (SegmentFiles.Segment left : new SegmentFiles(group).segments()) {
      if (left.start() >= open.start()) {
        Files.delete(left.file());
      }
    }
    Files.write(segment, whole);
    new RunningFile(group, Optional.of("a boot before")).markOpen();
  }

  @AfterAll
  static void stop() throws IOException {
    members.close();
  }

  /** Finds the end of each entry by truncating the file: a scan ends at the last complete entry. */
  private static List<Integer> ends() throws IOException {
    List<Integer> found = new ArrayList<>();
    for (int end = new SegmentScan(open).validEnd(); end > 8; ) {
      found.add(0, end);
      Files.write(segment, Arrays.copyOf(whole, end - 1));
      end = new SegmentScan(open).validEnd();
    }
    return found;
  }

  private static int end(int entriesFromTheEnd) {
    return ends.get(ends.size() - 1 - entriesFromTheEnd);
  }

  private static void repair(byte[] content, boolean afterPowerLoss) throws IOException {
    Files.write(segment, content);
    new TornTail(new SegmentFiles(group)).repair(afterPowerLoss);
  }

  private static byte[] zeroed(int from, int to) {
    byte[] content = whole.clone();
    Arrays.fill(content, from, to, (byte) 0);
    return content;
  }

  private static int pageBehind(int at) {
    return (at / PAGE + 1) * PAGE;
  }

  @Test
  void aWholeLogStaysAsItIs() throws IOException {
    assertThat(whole.length).as("with what is allocated ahead").isGreaterThan(end(0));
    repair(whole, true);

    assertThat(Files.readAllBytes(segment)).isEqualTo(whole);
  }

  @Test
  void aLastEntryThatEndsAtAnyByteIsCutWhateverEndedTheNode() throws IOException {
    for (boolean afterPowerLoss : new boolean[] {false, true}) {
      for (int length = end(1) + 1; length < end(0); length += length < end(0) - 9 ? 97 : 1) {
        repair(Arrays.copyOf(whole, length), afterPowerLoss);
        assertThat(segment).hasSize(end(1));

        // The file may still have been longer, because a checksum can end with a zero.
        byte[] content = zeroed(length, whole.length);
        repair(content, afterPowerLoss);
        assertThat(segment).hasSize(Arrays.equals(content, whole) ? whole.length : end(1));
      }
    }
  }

  @Test
  void aFileThatWasJustBegunIsEmptied() throws IOException {
    for (int length = 1; length < 8; length++) {
      repair(Arrays.copyOf(whole, length), false);
      assertThat(segment).hasSize(0);

      repair(zeroed(length, whole.length), false);
      assertThat(segment).hasSize(0);
    }
  }

  @Test
  void pagesThatDidNotReachTheDiskAreCutAfterALossOfPowerAlone() throws IOException {
    // Damages the last entry, and then the one before it, which was synced together with it.
    for (int entry : new int[] {1, 2}) {
      byte[] content = zeroed(pageBehind(end(entry)), pageBehind(end(entry)) + PAGE);

      assertThatThrownBy(() -> repair(content, false)).isInstanceOf(IOException.class);
      assertThat(Files.readAllBytes(segment)).isEqualTo(content);
      repair(content, true);
      assertThat(segment).hasSize(end(entry));
    }
  }

  @Test
  void theRestOfAPageThatDidNotReachTheDiskIsCut() throws IOException {
    repair(zeroed(end(2), pageBehind(end(2))), true);

    assertThat(segment).hasSize(end(2));
  }

  @Test
  void aFlippedBitInTheMiddleIsRefusedAlsoAfterALossOfPower() throws IOException {
    for (int at : new int[] {3, end(4) + 1, end(3) + 2000, end(2) - 2, end(1) - 1}) {
      byte[] content = whole.clone();
      content[at] ^= 4;

      assertThatThrownBy(() -> repair(content, true))
          .isInstanceOf(IOException.class)
          .hasMessageContaining("is damaged at byte");
      assertThat(Files.readAllBytes(segment)).isEqualTo(content);
    }
  }

  @Test
  void aFlippedBitInTheLastEntryIsRefusedUnlessThePowerWasLost() throws IOException {
    byte[] content = whole.clone();
    content[end(0) - 300] ^= 4;

    assertThatThrownBy(() -> repair(content, false)).isInstanceOf(IOException.class);
    repair(content, true);
    assertThat(segment).hasSize(end(1));
  }

  @Test
  void aChecksumThatEndsWithZeroHidesNoDamage() throws IOException {
    byte[] content = withZeroAtTheEnd();
    repair(content, false);
    assertThat(segment).hasBinaryContent(content);

    for (int at = end(1) + 2; at < end(0) - 4; at += 97) {
      byte[] flipped = content.clone();
      flipped[at] ^= 4;
      assertThatThrownBy(() -> repair(flipped, false)).isInstanceOf(IOException.class);
    }
  }

  /** The log with another text in its last entry, whose checksum then ends with one zero. */
  private static byte[] withZeroAtTheEnd() {
    ByteBuffer content = ByteBuffer.wrap(whole.clone());
    int attempt = 0;
    do {
      content.putInt(end(0) - PAGE, attempt++);
      CRC32C checksum = new CRC32C();
      checksum.update(content.array(), end(1), end(0) - end(1) - 4);
      content.putInt(end(0) - 4, (int) checksum.getValue());
    } while (content.get(end(0) - 1) != 0 || content.get(end(0) - 2) == 0);
    return content.array();
  }

  @Test
  void aFlippedBitAtTheStartOfAnyEntryIsRefusedAlsoIfThatIsTheLast() {
    for (int entry = 1; entry < ends.size(); entry++) {
      for (byte[] log : List.of(whole, Arrays.copyOf(whole, ends.get(entry)))) {
        for (int bit = 0; bit < 8 * 10; bit++) {
          byte[] content = Arrays.copyOf(log, end(0) + PAGE);
          content[ends.get(entry - 1) + bit / 8] ^= (byte) (1 << (bit % 8));
          assertThatThrownBy(() -> repair(content, false), "bit %d of entry %d", bit, entry)
              .isInstanceOf(IOException.class);
        }
      }
    }
  }

  /** A length that is too large reaches into the zeros ahead, which look like a lost page. */
  @Test
  void aFlippedBitAtTheStartOfAnEarlierEntryIsRefusedAlsoAfterALossOfPower() {
    for (int entry = 1; entry < ends.size() - 1; entry++) {
      for (int bit = 0; bit < 8 * 10; bit++) {
        byte[] content = Arrays.copyOf(whole, end(0) + 64 * PAGE);
        content[ends.get(entry - 1) + bit / 8] ^= (byte) (1 << (bit % 8));
        assertThatThrownBy(() -> repair(content, true), "bit %d of entry %d", bit, entry)
            .isInstanceOf(IOException.class);
      }
    }
  }

  @Test
  void eachKindOfEntryIsCutIfOnlyItsStartWasWritten() throws IOException {
    // The first entry has the members of the group.
    for (int start : new int[] {8, end(1)}) {
      for (int written = 1; written < 20; written++) {
        repair(zeroed(start + written, whole.length), false);
        assertThat(segment).hasSize(start);
      }
    }
  }

  @Test
  void aTornEntryIsCutAlsoIfItsValueIsARaftLog() throws IOException {
    // Entry 99 of term 1.
    ByteBuffer stored = ByteBuffer.allocate(9).put(new byte[] {4, 8, 1, 16, 99});
    CRC32C checksum = new CRC32C();
    checksum.update(stored.array(), 0, stored.position());
    stored.putInt((int) checksum.getValue());
    byte[] content = zeroed(end(0) - PAGE, whole.length);
    stored.get(0, content, end(1) + PAGE, stored.capacity());

    repair(content, false);

    assertThat(segment).hasSize(end(1));
  }

  @Test
  void aClosedFileThatLacksItsEndOrABitIsRefused() throws IOException {
    long last = open.start() + ends.size() - 1;
    Path closed = segment.resolveSibling("log_" + open.start() + "-" + last);
    Files.move(segment, closed);
    byte[] flipped = whole.clone();
    flipped[end(0) - 300] ^= 4;

    for (byte[] content : List.of(Arrays.copyOf(whole, end(0) - 1), flipped)) {
      Files.write(closed, content);
      assertThatThrownBy(() -> new TornTail(new SegmentFiles(group)).repair(true))
          .isInstanceOf(IOException.class);
    }
    Files.write(closed, Arrays.copyOf(whole, end(0)));
    new TornTail(new SegmentFiles(group)).repair(false);
    Files.write(segment.resolveSibling("log_" + (last + 2) + "-" + (last + 3)), new byte[9]);
    assertThatThrownBy(() -> new TornTail(new SegmentFiles(group)).repair(true))
        .hasMessageContaining("entries " + (last + 1) + " to " + (last + 1) + " are missing");
  }

  @Test
  void aMemberWithATornLogComesBackAndOneWithADamagedLogDoesNot() throws IOException {
    byte[] flipped = whole.clone();
    flipped[end(3) + 2000] ^= 4;
    Files.write(segment, flipped);
    members.startNode(1);
    assertThatThrownBy(() -> members.open(GROUP, 1, false))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("cannot be used")
        .hasMessageContaining("is damaged");

    // The first start must not remove the sign of the loss of power.
    try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
      file.write(ByteBuffer.wrap(zeroed(pageBehind(end(2)), pageBehind(end(2)) + PAGE)));
    }
    members.open(GROUP, 1, new CopyInMemory());
    members.commit(GROUP, "after");
    assertThat(members.part(GROUP, 1).copy().entries())
        .hasSize(ENTRIES + 1)
        .isEqualTo(members.part(GROUP, 0).copy().entries());
  }
}
