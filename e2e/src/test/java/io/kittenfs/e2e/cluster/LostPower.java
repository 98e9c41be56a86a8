package io.kittenfs.e2e.cluster;

import io.kittenfs.files.RunningFile;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Changes the directory of a killed worker as if its machine had lost power: data that was not
 * synced is only partly there. The databases of the copies are synced only when a log of LevelDB is
 * full, or when values in files are removed; until then, all of the newest log may be lost. In the
 * logs of the groups, every acknowledged entry was synced, and anything may follow it.
 */
final class LostPower {
  private static final int PAGE = 4096;

  /** Length of the checksum at the end of an entry, whose last bytes may be zeros. */
  private static final long CHECKSUM = 4;

  private final Path data;
  private final Random random;

  /**
   * @param data the directory of a worker that does not run
   * @param random decides what is lost
   */
  LostPower(Path data, Random random) {
    this.data = data;
    this.random = random;
  }

  /** Damages the files. */
  void happen() throws IOException {
    for (Path running : find("glob:**/RUNNING")) {
      new RunningFile(running.getParent(), Optional.of("a boot before")).markOpen();
    }
    for (Path log : find("glob:**/log_inprogress_*")) {
      tearWhatFollows(log);
    }
    for (Path copy : find("glob:**/cluster/*/db")) {
      losePartsOf(
          find("glob:" + copy + "/*.log").stream().max(Comparator.naturalOrder()).orElseThrow());
    }
  }

  private List<Path> find(String pattern) throws IOException {
    try (Stream<Path> all = Files.walk(data)) {
      return all.filter(data.getFileSystem().getPathMatcher(pattern)::matches).toList();
    }
  }

  private void tearWhatFollows(Path log) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "rw")) {
      byte[] rest = new byte[random.nextInt(3 * PAGE)];
      random.nextBytes(rest);
      file.seek(endOfEntries(file));
      file.write(rest);
    }
  }

  /** Finds the end of the entries. Zeros follow, because Ratis extends the file in advance. */
  private static long endOfEntries(RandomAccessFile log) throws IOException {
    byte[] content = new byte[Math.toIntExact(log.length())];
    log.readFully(content);
    int end = content.length;
    while (end > 0 && content[end - 1] == 0) {
      end--;
    }
    return end + CHECKSUM;
  }

  private void losePartsOf(Path log) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "rw")) {
      long pages = file.length() / PAGE;
      for (int i = 0; i < 2 && pages > 0; i++) {
        file.seek(random.nextInt((int) pages) * (long) PAGE);
        file.write(new byte[PAGE]);
      }
      file.setLength(random.nextLong(file.length() + 1));
    }
  }
}
