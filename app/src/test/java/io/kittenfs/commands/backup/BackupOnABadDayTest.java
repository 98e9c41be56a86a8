package io.kittenfs.commands.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hashing;
import io.kittenfs.app.OneMachine;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.fixture.FilesBelow;
import io.kittenfs.model.Key;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.history.GivenTimes;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A key that fails in a backup or a restore is named, and does no harm to the others. */
class BackupOnABadDayTest {
  private static final String LARGE = "large ".repeat(40_000);

  @TempDir private static Path data;
  @AutoClose private static OneMachine cluster;
  @TempDir private Path directory;

  @BeforeAll
  static void start() throws IOException {
    cluster = new OneMachine(data);
  }

  @BeforeEach
  void clear() {
    cluster.clear();
  }

  private Path backUp(String name) {
    Path file = directory.resolve(name);
    assertThat(cluster.run("backup", file.toString())).as(cluster::messages).isZero();
    return file;
  }

  private static void replace(Path file, String text, String with) throws IOException {
    Files.writeString(
        file,
        Files.readString(file, StandardCharsets.ISO_8859_1).replace(text, with),
        StandardCharsets.ISO_8859_1);
  }

  private static List<String> keys() {
    return cluster.client().send("GET", "/kv").json().findValuesAsText("key");
  }

  @Test
  void aValueThatIsDamagedInTheBackup() throws IOException {
    cluster.put("a", "precious");
    cluster.put("b", "other");
    Path backup = backUp("backup.tar");
    replace(backup, "precious", "previous");
    cluster.clear();

    assertThat(cluster.run("restore", backup.toString())).isEqualTo(CommandFailure.FAILED);
    assertThat(cluster.messages())
        .contains("kv:a: its version is damaged", "1 object restored, 1 failed");
    assertThat(keys()).containsExactly("b");
  }

  @Test
  void aValueThatIsDamagedInTheCluster() throws IOException {
    cluster.put("a", LARGE);
    cluster.put("b", "other");
    Path whole = backUp("whole.tar");
    for (Path file : FilesBelow.list(data)) {
      if (file.toString().contains("blobs")) {
        replace(file, "large", "lurge");
      }
    }
    String partial = directory.resolve("partial.tar").toString();

    assertThat(cluster.run("backup", partial)).isNotZero();
    assertThat(cluster.messages()).contains("kv:a: ", "1 object saved", "1 failed");
    assertThat(cluster.run("restore", whole.toString())).isZero();
    assertThat(cluster.get("a").equals(LARGE)).as("repaired").isTrue();

    cluster.clear();
    assertThat(cluster.run("restore", partial)).isEqualTo(CommandFailure.FAILED);
    assertThat(cluster.messages()).contains("kv:a: the backup could not read it");
    assertThat(keys()).containsExactly("b");
  }

  /** With the entry names and the list that commit 61637424 wrote. */
  @Test
  void aValueThatIsABackupStaysAValue() throws IOException {
    cluster.put("victim", "planted");
    byte[] inner = Files.readAllBytes(backUp("inner.tar"));
    cluster.clear();
    String key = "inbox/\0x";
    Path outer = directory.resolve("outer.tar");
    try (TarArchiveOutputStream tar = new TarArchiveOutputStream(Files.newOutputStream(outer))) {
      TarArchiveEntry value = new TarArchiveEntry(key);
      value.addPaxHeader(TarArchive.KEY_HEADER, key);
      value.addPaxHeader(TarArchive.ETAG_HEADER, "1");
      value.addPaxHeader(
          TarArchive.DIGEST_HEADER, Metadata.reprDigestOf(Hashing.sha256().hashBytes(inner)));
      add(tar, value, inner);
      add(
          tar,
          new TarArchiveEntry(Section.PRESENT.keyListEntryName()),
          WireJson.write(new KeyLine(Key.of(key), "1", GivenTimes.NONE).json()));
    }

    assertThat(cluster.run("restore", outer.toString())).as(cluster::messages).isZero();
    assertThat(keys()).containsExactly(key);
  }

  private static void add(TarArchiveOutputStream tar, TarArchiveEntry entry, byte[] content)
      throws IOException {
    entry.setSize(content.length);
    tar.putArchiveEntry(entry);
    tar.write(content);
    tar.closeArchiveEntry();
  }

  @Test
  void aKeyThatHasExpiredIsNotCountedAsRestored() throws IOException {
    cluster.client().sendText("PUT", "/kv/a?expires_at=2201-01-01T00:00:00Z", "x");
    Path backup = backUp("backup.tar");
    replace(backup, "2201-", "2001-");
    cluster.clear();

    assertThat(cluster.run("restore", backup.toString())).isZero();
    assertThat(cluster.messages()).contains("0 objects restored, 1 has expired");
  }

  @Test
  void aRepeatedRestoreCanStillBeUndone() throws IOException {
    cluster.put("doc", "old");
    Path packed = directory.resolve("backup.tar.gz");
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(packed))) {
      Files.copy(backUp("backup.tar"), out);
    }
    cluster.put("doc", "newer");

    assertThat(cluster.run("restore", packed.toString())).isZero();
    assertThat(cluster.run("restore", packed.toString())).isZero();
    assertThat(cluster.get("doc")).isEqualTo("old");
    assertThat(cluster.run("undo", "kv:doc")).isZero();
    assertThat(cluster.get("doc")).isEqualTo("newer");
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void aBackupIsPrivateAndCompleteOrMissing() throws IOException {
    cluster.put("a", "x");
    assertThat(
            cluster.run(
                "backup", "--since", "nope.tar", directory.resolve("backup.tar").toString()))
        .isEqualTo(CommandFailure.FAILED);
    assertThat(cluster.messages()).contains("nope.tar: no such file");
    assertThat(directory).isEmptyDirectory();

    assertThat(Files.getPosixFilePermissions(backUp("backup.tar")))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
  }

  @Test
  void aBlockThatIsDamagedInTheDatabase() throws IOException {
    Path store = directory.resolve("damaged");
    try (OneMachine damaged = new OneMachine(store)) {
      for (int key = 0; key < 10; key++) {
        damaged.put("key" + key, ("value " + key).repeat(1_000));
      }
    }
    // A start moves the records from the log to a table.
    new OneMachine(store).close();
    for (Path file : FilesBelow.list(store)) {
      if (file.toString().matches(".*\\.(sst|ldb)")) {
        replace(file, "value 3", "value ?");
      }
    }
    String backup = directory.resolve("salvaged.tar").toString();

    try (OneMachine damaged = new OneMachine(store)) {
      assertThat(damaged.run("backup", backup)).isEqualTo(CommandFailure.FAILED);
      assertThat(damaged.messages()).contains("kv:key3: ", "9 objects saved");
    }
    assertThat(cluster.run("restore", backup)).isEqualTo(CommandFailure.FAILED);
    assertThat(keys()).hasSize(9).doesNotContain("key3");
  }
}
