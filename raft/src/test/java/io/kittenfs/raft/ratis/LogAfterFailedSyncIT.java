package io.kittenfs.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.files.RunningFile;
import io.kittenfs.model.cluster.Group;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A log whose sync may have failed is rewritten before it is used, because the system forgets which
 * pages it could not write.
 */
class LogAfterFailedSyncIT {
  private static final Group GROUP = Members.group(65_536);

  @TempDir private Path directory;
  private Members members;

  @BeforeEach
  void start() throws IOException {
    members = new Members(directory);
    members.create(GROUP);
    members.lead(GROUP, 0);
    members.commit(GROUP, "before");
    members.stopNode(1);
  }

  @AfterEach
  void stop() throws IOException {
    members.close();
  }

  private Path open() throws IOException {
    return new SegmentFiles(members.directoryOf(1, GROUP))
        .segments().stream().filter(SegmentFiles.Segment::isOpen).findFirst().orElseThrow().file();
  }

  @Test
  void theSameBytesAreInAnotherFile() throws IOException {
    byte[] bytes = Files.readAllBytes(open());
    Object before = key(open());
    new SegmentFiles(members.directoryOf(1, GROUP)).rewriteOpenSegment();

    assertThat(Files.readAllBytes(open())).isEqualTo(bytes);
    assertThat(key(open())).isNotEqualTo(before);
  }

  @Test
  void aCopyThatFailedGoesOnWithIt() throws IOException {
    new RunningFile(members.directoryOf(1, GROUP), Optional.of("a boot before")).markOpen();
    Object before = key(open());
    // Otherwise the system could give the file's key to another file.
    Files.createLink(directory.resolve("still there"), open());
    members.startNode(1);
    members.open(GROUP, 1, false);

    members.commit(GROUP, "after");
    assertThat(members.part(GROUP, 1).copy().entries()).containsExactly("before", "after");
    assertThat(
            new SegmentFiles(members.directoryOf(1, GROUP))
                .segments().stream().map(SegmentFiles.Segment::file).map(this::key))
        .doesNotContain(before);
  }

  private Object key(Path file) {
    try {
      return Files.readAttributes(file, "fileKey").get("fileKey");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
