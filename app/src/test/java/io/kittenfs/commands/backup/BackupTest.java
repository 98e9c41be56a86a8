package io.kittenfs.commands.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.app.OneMachine;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.http.Reply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups restore all values with their properties, also in another cluster. */
class BackupTest {
  private static final String LARGE = "large ".repeat(400_000);
  private static final List<String> ODD =
      List.of("", "a/", "a//b", "../up", "/root", "ä ö/%2F+?#", "k".repeat(1_000), "kittenfs-keys");

  @TempDir private static Path data;
  @AutoClose private static OneMachine first;
  @AutoClose private static OneMachine second;

  @TempDir private Path directory;

  @BeforeAll
  static void start() throws Exception {
    first = new OneMachine(data.resolve("first"));
    second = new OneMachine(data.resolve("second"));
  }

  private static Reply get(OneMachine cluster, String key) {
    return cluster.client().send("GET", "/kv?key=" + OneMachine.encoded("odd" + key));
  }

  @Test
  void theRecordOfABucketIsNoObject(@TempDir Path disk) throws IOException {
    try (OneMachine store = new OneMachine(disk)) {
      String backup = directory.resolve("backup.tar").toString();
      assertThat(store.run("bucket", "create", "box")).as(store::messages).isZero();
      store.put("box/a", "meow");

      assertThat(store.run("backup", backup)).isZero();
      assertThat(store.messages()).contains("1 object saved");
      assertThat(store.run("restore", "--check", backup)).isZero();
      assertThat(store.messages()).contains("1 object checked");
      store.clear();
      assertThat(store.run("restore", backup)).isZero();
      assertThat(store.messages()).contains("1 object restored");
    }
  }

  @Test
  void allValuesComeBackWithWhatTheyHave() throws Exception {
    for (String key : ODD) {
      first.put("odd" + key, key, "Content-Type: text/kitten", "Cache-Control: max-age=60");
    }
    first.put("kittenfs-keys", "mine");
    first.put("large", LARGE);
    first.put("empty", "");
    String backup = directory.resolve("backup.tar").toString();
    assertThat(first.run("backup", backup)).as(first.messages()).isZero();
    assertThat(second.run("restore", backup)).as(second.messages()).isZero();

    for (String key : ODD) {
      Reply found = get(second, key);
      assertThat(found.text()).isEqualTo(key);
      assertThat(found.header("Content-Type")).isEqualTo("text/kitten");
      assertThat(found.header("Cache-Control")).isEqualTo("max-age=60");
    }
    assertThat(second.get("large")).isEqualTo(LARGE);
    assertThat(second.get("kittenfs-keys")).isEqualTo("mine");
    assertThat(second.get("empty")).isEmpty();
  }

  @Test
  void aLaterBackupHasOnlyWhatChanged() throws Exception {
    first.put("large", LARGE);
    first.put("changed", "before");
    first.put("deleted", "x");
    Path full = directory.resolve("full.tar");
    Path later = directory.resolve("later.tar");
    assertThat(first.run("backup", full.toString())).isZero();
    first.put("changed", "after");
    first.put("new", "new");
    first.client().send("DELETE", "/kv/deleted");
    assertThat(first.run("backup", "--since", full.toString(), later.toString())).isZero();
    assertThat(Files.size(later)).isLessThan(Files.size(full) / 10);

    assertThat(second.run("restore", later.toString())).isEqualTo(CommandFailure.FAILED);
    assertThat(second.messages()).contains("later.tar needs earlier backups for ");
    assertThat(second.client().send("GET", "/kv/new").status()).isEqualTo(404);

    assertThat(second.run("restore", full.toString(), later.toString())).isZero();
    assertThat(second.get("large")).isEqualTo(LARGE);
    assertThat(second.get("changed")).isEqualTo("after");
    assertThat(second.get("new")).isEqualTo("new");
    assertThat(second.client().send("GET", "/kv/deleted").status()).isEqualTo(404);
  }

  @Test
  void onlyMissingKeysComeBackOnRequest() throws Exception {
    first.put("lost", LARGE);
    first.put("newer/small", "old");
    first.put("newer/large", LARGE);
    String backup = directory.resolve("before.tar").toString();
    assertThat(first.run("backup", backup)).isZero();
    first.client().send("DELETE", "/kv/lost");
    first.put("newer/small", "new");
    first.put("newer/large", "new");

    assertThat(first.run("restore", "--missing", backup)).as(first.messages()).isZero();
    assertThat(first.messages()).contains("1 object restored");
    assertThat(first.get("lost")).isEqualTo(LARGE);
    assertThat(first.get("newer/small")).isEqualTo("new");
    assertThat(first.get("newer/large")).isEqualTo("new");
  }

  @Test
  void aBackupThatBrokeOffIsNamed() throws Exception {
    first.put("large", LARGE);
    Path whole = directory.resolve("whole.tar");
    assertThat(first.run("backup", whole.toString())).isZero();
    Path part = directory.resolve("part.tar");
    byte[] bytes = Files.readAllBytes(whole);
    Files.write(part, Arrays.copyOf(bytes, bytes.length / 2));

    assertThat(second.run("restore", part.toString())).isEqualTo(CommandFailure.FAILED);
    assertThat(second.messages()).contains("part.tar");
    assertThat(second.run("backup", whole.toString())).isEqualTo(CommandFailure.USAGE);
  }
}
