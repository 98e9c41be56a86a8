package io.kittenfs.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.commands.CommandFailure;
import io.kittenfs.fixture.Effort;
import io.kittenfs.http.Reply;
import io.kittenfs.model.RepresentationFields;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A backup and a restore exit with 0 only if nothing is missing. */
class CompleteBackupsIT {
  private static final String S3 = "Authorization: AWS any";

  @TempDir private Path directory;
  @AutoClose private OneMachine store;
  @AutoClose private OneMachine other;

  @BeforeEach
  void start() throws IOException {
    store = new OneMachine(directory.resolve("store"));
    other = new OneMachine(directory.resolve("other"));
  }

  private String file(String name) {
    return directory.resolve(name).toString();
  }

  private static void succeeds(OneMachine machine, String... arguments) {
    assertThat(machine.run(arguments)).as(machine::messages).isZero();
  }

  @Test
  void aStoreWithoutObjectsGetsNoBackup() {
    assertThat(store.run("backup", file("new.tar"))).isEqualTo(CommandFailure.NOT_FOUND);
    assertThat(store.messages()).contains("no objects", "mounted");

    succeeds(store, "bucket", "create", "photos", "--quota", "1GB");
    store.put("photos/a", "x");
    succeeds(store, "rm", "kv:photos/a");
    assertThat(store.run("backup", file("new.tar"))).isEqualTo(CommandFailure.NOT_FOUND);
    assertThat(directory.resolve("new.tar")).doesNotExist();
  }

  @Test
  void oldVersionsAreWorthABackup() {
    succeeds(store, "bucket", "create", "photos", "--versions");
    store.put("photos/a", "x");
    succeeds(store, "rm", "kv:photos/a");

    succeeds(store, "backup", file("all.tar"));
    succeeds(store, "backup", "kv:photos/", file("folder.tar"));
    assertThat(store.messages()).contains("1 old version");
  }

  @Test
  void aLaterBackupMayHaveNoChangesButNotAnotherEmptyStore() {
    store.put("photos/a", "x");
    succeeds(store, "backup", file("full.tar"));
    succeeds(store, "backup", "--since", file("full.tar"), file("same.tar"));
    store.clear();
    succeeds(store, "backup", "--since", file("full.tar"), file("emptied.tar"));

    assertThat(other.run("backup", "--since", file("full.tar"), file("wrong.tar")))
        .isEqualTo(CommandFailure.NOT_FOUND);
  }

  @Test
  void aBackupOfAnotherStoreIsNotContinued() {
    store.put("photos/a", "x");
    succeeds(store, "backup", file("full.tar"));
    succeeds(other, "restore", file("full.tar"));

    succeeds(other, "backup", "--since", file("full.tar"), file("other.tar"));

    assertThat(other.messages()).contains("another store", "1 object saved");
    assertThat(other.run("restore", "--check", file("full.tar"), file("other.tar"))).isOne();
    succeeds(other, "restore", "--check", file("other.tar"));
  }

  @Test
  void aChainHasEveryChangeThatLeavesTheBytesAlone() {
    Random random = new Random(Effort.seed());
    succeeds(store, "bucket", "create", "versioned", "--versions");
    succeeds(store, "bucket", "create", "locked", "--versions");
    store.put("locked/0", "before the lock");
    assertThat(store.send("PUT", "/kv:buckets/locked/versions?lock_days=1", "").status())
        .isLessThan(300);
    List<String> keys =
        Stream.of("plain/", "versioned/", "locked/")
            .flatMap(bucket -> Stream.of(1, 2, 3, 4).map(number -> bucket + number))
            .toList();
    keys.forEach(key -> store.put(key, key, "Kitten-Tags: state=temp"));
    List<String> restore = new ArrayList<>(List.of("restore", file("0.tar")));
    succeeds(store, "backup", file("0.tar"));

    for (int night = 1; night <= 3; night++) {
      keys.stream().skip(1).forEach(key -> change(key, random));
      setTags("plain/1", "keep" + night);
      succeeds(store, "bucket", "lock", "locked");
      succeeds(store, "backup", "--since", file((night - 1) + ".tar"), file(night + ".tar"));
      restore.add(file(night + ".tar"));
    }
    succeeds(other, restore.toArray(String[]::new));

    assertThat(fields(other, "plain/1")).containsEntry("Kitten-Tags", Optional.of("state=keep3"));
    Stream.concat(keys.stream(), Stream.of("locked/0"))
        .forEach(key -> assertThat(fields(other, key)).as(key).isEqualTo(fields(store, key)));
  }

  private void change(String key, Random random) {
    switch (random.nextInt(7)) {
      case 0 -> setTags(key, "v" + random.nextInt(100));
      case 1 -> send("DELETE", "/" + key + "?tagging", "", S3);
      case 2 -> {
        if (key.startsWith("locked/")) {
          String state = random.nextBoolean() ? "ON" : "OFF";
          String hold = "<LegalHold><Status>" + state + "</Status></LegalHold>";
          send("PUT", "/" + key + "?legal-hold", hold, S3);
        } else {
          send("PATCH", "/kv/" + key + "?ttl=" + random.nextInt(3) * 100_000, "");
        }
      }
      case 3 ->
          send(
              "PUT",
              "/" + key,
              "",
              S3,
              "x-amz-copy-source: " + key,
              "x-amz-metadata-directive: REPLACE",
              "Content-Type: text/v" + random.nextInt(100));
      default -> {}
    }
  }

  private void setTags(String key, String state) {
    send(
        "PUT",
        "/" + key + "?tagging",
        "<Tagging><TagSet><Tag><Key>state</Key><Value>%s</Value></Tag></TagSet></Tagging>"
            .formatted(state),
        S3);
  }

  private void send(String method, String target, String body, String... headers) {
    Reply reply = store.client().sendText(method, target, body, headers);
    assertThat(reply.status()).as("%s %s: %s", method, target, reply.text()).isLessThan(300);
  }

  private static Map<String, Optional<String>> fields(OneMachine machine, String key) {
    Reply reply = machine.client().send("GET", "/kv/" + key);
    Map<String, Optional<String>> fields = new TreeMap<>();
    Stream.of("Kitten-Tags", RepresentationFields.LOCK, "Expires", "Content-Type", "Repr-Digest")
        .forEach(name -> fields.put(name, Optional.ofNullable(reply.header(name))));
    return fields;
  }

  @Test
  void anotherStoreThatIsInUseNeedsADecisionAboutTheSettings() {
    succeeds(store, "bucket", "create", "photos", "--quota", "1GB");
    store.put("photos/a", "x");
    succeeds(store, "backup", file("all.tar"));
    other.put("test", "x");

    assertThat(other.run("restore", file("all.tar"))).isEqualTo(CommandFailure.FAILED);
    assertThat(other.messages()).contains("Not restored: ", "quota", "--settings", "--no-settings");
    assertThat(other.get("photos/a")).isEqualTo("x");

    succeeds(other, "restore", "--no-settings", file("all.tar"));
    succeeds(other, "restore", "--only", "kv:photos/", file("all.tar"));
    succeeds(other, "restore", "--settings", file("all.tar"));
    succeeds(other, "restore", file("all.tar"));
  }

  @Test
  void theSameStoreKeepsItsNewerSettings() {
    succeeds(store, "bucket", "create", "photos", "--quota", "1GB");
    store.put("photos/a", "x");
    succeeds(store, "backup", file("all.tar"));
    succeeds(store, "bucket", "set", "photos", "--quota", "none");

    succeeds(store, "restore", file("all.tar"));
  }
}
