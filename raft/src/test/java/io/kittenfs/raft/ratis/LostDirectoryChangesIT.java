package io.kittenfs.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.raft.ratis.SegmentFiles.Segment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A log opens whichever renames and deletions of its files a power loss has undone. */
class LostDirectoryChangesIT {
  private static final Group GROUP = Members.group(65_536);
  private static final List<String> ENTRIES = List.of("one", "two", "three", "four");
  private static final int PREALLOCATED_BYTES = 64 << 10;

  @TempDir private Path directory;
  private Members members;
  private final Map<Segment, byte[]> written = new LinkedHashMap<>();

  /** Each leader begins a new file. */
  @BeforeEach
  void write() throws IOException {
    members = new Members(directory);
    members.create(GROUP);
    for (int i = 0; i < ENTRIES.size(); i++) {
      members.lead(GROUP, i % Members.COUNT);
      members.commit(GROUP, ENTRIES.get(i));
    }
    for (int i = 0; i < Members.COUNT; i++) {
      members.stopNode(i);
    }
    for (Segment segment : segmentsOf(0)) {
      written.put(segment, Files.readAllBytes(segment.file()));
    }
    assertThat(written).hasSizeGreaterThanOrEqualTo(ENTRIES.size());
  }

  @AfterEach
  void stop() throws IOException {
    members.close();
  }

  private List<Segment> segmentsOf(int member) throws IOException {
    return new SegmentFiles(members.directoryOf(member, GROUP)).segments();
  }

  private List<Path> files() throws IOException {
    return segmentsOf(0).stream().map(Segment::file).toList();
  }

  private List<Segment> closedSegments() {
    return written.keySet().stream().filter(segment -> !segment.isOpen()).toList();
  }

  /** Gives a file the name and the length that it had while it was written. */
  private static Path undoRename(Segment segment) throws IOException {
    byte[] content = Arrays.copyOf(Files.readAllBytes(segment.file()), PREALLOCATED_BYTES);
    Files.delete(segment.file());
    return Files.write(segment.file().resolveSibling("log_inprogress_" + segment.start()), content);
  }

  private void restore(Set<Segment> deleted, Set<Segment> notRenamed) throws IOException {
    new SegmentFiles(members.directoryOf(0, GROUP)).removeSegments();
    for (Segment segment : Sets.difference(written.keySet(), deleted)) {
      Files.write(segment.file(), written.get(segment));
      if (notRenamed.contains(segment)) {
        undoRename(segment);
      }
    }
  }

  private void assertRefusedAndUnchanged(CopyInMemory database) throws IOException {
    List<Path> before = files();
    assertThatThrownBy(() -> members.open(GROUP, 0, database)).isInstanceOf(IOException.class);
    assertThat(files()).isEqualTo(before);
  }

  @Test
  void noEntryIsLostIfAllMembersHaveLostAllRenames() throws IOException {
    for (int i = 0; i < Members.COUNT; i++) {
      for (Segment segment : segmentsOf(i)) {
        undoRename(segment);
      }
      members.startNode(i);
      members.open(GROUP, i, new CopyInMemory());
    }
    members.commit(GROUP, "five");

    for (Members.Part part : members.running(GROUP)) {
      assertThat(part.copy().entries()).containsExactly("one", "two", "three", "four", "five");
    }
  }

  @Test
  void anyMixOfLostRenamesAndDeletionsLeavesTheFilesAfterTheLastGap() throws IOException {
    members.startNode(0);
    Set<Segment> closed = ImmutableSet.copyOf(closedSegments());
    for (Set<Segment> deleted : Sets.powerSet(closed)) {
      long gap = deleted.stream().mapToLong(Segment::start).max().orElse(-1);
      List<Path> expected =
          written.keySet().stream().filter(kept -> kept.start() > gap).map(Segment::file).toList();
      for (Set<Segment> notRenamed : Sets.powerSet(Sets.difference(closed, deleted))) {
        restore(deleted, notRenamed);
        members.open(GROUP, 0, false);
        members.close(GROUP, 0);

        assertThat(files()).as("without %s, and %s open", deleted, notRenamed).isEqualTo(expected);
      }
    }
  }

  @Test
  void aGapIsRefusedIfTheDatabaseLacksOneOfItsEntries() throws IOException {
    members.startNode(0);
    CopyInMemory complete = members.part(GROUP, 0).copy();
    List<Segment> closed = closedSegments();
    Set<Segment> deleted = Set.of(closed.get(closed.size() - 1));
    for (String lacking : ENTRIES.subList(0, ENTRIES.size() - 1)) {
      restore(deleted, Set.of());
      assertRefusedAndUnchanged(complete.before(lacking));
    }
  }

  @Test
  void aFileThatHasLostItsLastEntryAlongWithItsRenameIsRefused() throws IOException {
    members.startNode(0);
    Segment segment = closedSegments().get(1);
    int end = new SegmentScan(segment).validEnd();
    Path open = undoRename(segment);
    Files.write(open, Arrays.copyOf(written.get(segment), end - 8));

    assertRefusedAndUnchanged(new CopyInMemory());
  }
}
