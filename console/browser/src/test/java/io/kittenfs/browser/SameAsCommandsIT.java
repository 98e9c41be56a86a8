package io.kittenfs.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import com.google.common.collect.Lists;
import io.kittenfs.access.http.GuardedRoutes;
import io.kittenfs.app.Main;
import io.kittenfs.commands.CommandContext;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.VersionId;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.openqa.selenium.Keys;

/**
 * Each action of the console that writes leaves the same history and settings as its command. Both
 * get a bucket of their own with the same past.
 */
@NeedsChromium
class SameAsCommandsIT {
  @RegisterExtension private static final SharedSetup SETUP = SharedSetup.guarded();

  /** Its own, since a store with locks refuses some requests of tokens. */
  private static SmallCluster cluster;

  private static String token;
  private static ConsolePage page;

  /** They change tokens, sessions, links and disks, but no bucket that exists. */
  private static final List<String> WITHOUT_OBJECTS =
      List.of(
          "access.access",
          "console.drawFrame",
          "console.open",
          "links.download",
          "links.linkToFile",
          "links.sign POST",
          "login.logOut DELETE",
          "login.login POST",
          "new-user.addUser POST",
          "provider.finishLogin POST",
          "provider.leaveForProvider POST",
          "rules.editEvents",
          "shares.linkTable",
          "shares.present",
          "shares.qrCode POST",
          "shares.share POST",
          "shares.withdraw DELETE",
          "tokens.createKey POST",
          "tokens.createToken POST",
          "tokens.deleteButton DELETE",
          "tokens.deleteKey DELETE",
          "tokens.ownKeys",
          "tokens.tokenTable",
          "user.askToChange POST",
          "user.changePassword PUT",
          "user.giveBucket",
          "user.giveButtons",
          "user.joinGroup",
          "user.rightsTable",
          "user.statusButton",
          "user.userPage",
          "workers.actions POST DELETE POST",
          "workers.copies PUT",
          "workers.planRebalance POST POST",
          "workers.remove POST DELETE",
          "workers.slots DELETE",
          "workers.workers");

  private static final Instant LONG_AGO = Instant.parse("2020-01-01T00:00:00Z");

  enum Kind {
    PLAIN(""),
    VERSIONED(" --versions"),
    LOCKED(" --lock 30d --keep-versions forever");

    final String flags;

    Kind(String flags) {
      this.flags = flags;
    }
  }

  /** With the code that it runs, as {@link WritingCode} names that. */
  enum Action {
    UPLOAD("upload.undoOf, upload.store, upload.storeWhole PUT"),
    UPLOAD_IN_PARTS("parts.UploadInParts POST PUT PUT DELETE"),
    NEW_FOLDER("files.newFolder, folder.createFolder PUT"),
    COPY("transfer.copier PUT"),
    RENAME("transfer.planMove POST, transfer.transfer"),
    RENAME_ONTO_NEWER(""),
    MOVE_FOLDER(""),
    UNDO_OF_RENAME(""),
    RENAME_BUCKET("transfer.Move, directory.deleteEmptied"),
    DELETE("details.details, deletion.remove DELETE"),
    DELETE_FOLDER("files.files, change.Change POST"),
    RESTORE("files.deletedFiles, deletion.restore POST, deletion.bringBack"),
    FREE_DELETED("deleted.destroy, deleted.planDestruction DELETE"),
    TAG("properties.properties PUT, locks.unlockButtons PUT"),
    RESTORE_VERSION("history.history, readers.readersOf POST, change.undoer"),
    PUT_BACK("past.past, past.putBack POST POST"),
    EXPIRE("details.expire PATCH, change.expireAgain PATCH"),
    FREE_SPACE("versions.freeSpace DELETE DELETE, full.fullBucket"),
    KEEP_VERSIONS("bucket.changeVersions, directory.setBucket PUT"),
    LOCK("versions.lockExisting POST, bucket.lockCoverage POST, bucket.showBucket"),
    ADD_RULE("rules.edit DELETE PUT, rules.editLifecycle"),
    QUOTA("bucket.changeQuota"),
    PUBLISH("buckets.row, buckets.visibility DELETE PUT"),
    NEW_BUCKET("bucket.newBucket, directory.createBucket POST"),
    DELETE_BUCKET(""),
    DELETE_EMPTY_BUCKET("bucket.askToDelete, directory.deleteBucket DELETE");

    final String code;

    Action(String code) {
      this.code = code;
    }
  }

  private final StringWriter messages = new StringWriter();

  @TempDir private Path directory;
  private Path file;
  private Kind kind;
  private String clicked;
  private String typed;
  private Instant then;

  @BeforeAll
  static void logIn(@TempDir Path data) {
    cluster = SmallCluster.guarded(data);
    token = cluster.token();
    page =
        new ConsolePage(
            SETUP.browser(), "http://" + Chromium.HOST_NAME + ":" + cluster.master().port());
    page.logIn(token);
  }

  @AfterAll
  static void stop() {
    SETUP.browser().openNewWindow();
    cluster.close();
  }

  @Test
  void allCodeThatWritesIsKnown() throws IOException {
    assertThat(WritingCode.find())
        .as("give each new one an Action")
        .containsExactlyInAnyOrderElementsOf(
            Stream.concat(
                    WITHOUT_OBJECTS.stream(),
                    Stream.of(Action.values())
                        .flatMap(it -> Splitter.on(", ").omitEmptyStrings().splitToStream(it.code)))
                .toList());
  }

  static Stream<Arguments> actions() {
    return Lists.<Object>cartesianProduct(List.of(Action.values()), List.of(Kind.values())).stream()
        .map(pair -> Arguments.of(pair.toArray()));
  }

  @ParameterizedTest
  @MethodSource("actions")
  void leavesTheSame(Action action, Kind ofBucket) throws IOException {
    kind = ofBucket;
    String name = Ascii.toLowerCase(action + "." + kind).replace('_', '-');
    clicked = "clicked." + name;
    typed = "typed." + name;
    file =
        Files.write(
            directory.resolve("a"), new byte[action == Action.UPLOAD_IN_PARTS ? 9 << 20 : 6]);
    fill();
    if (action == Action.DELETE_EMPTY_BUCKET) {
      command("bucket create @2" + kind.flags, "bucket create " + clicked + "2" + kind.flags);
    }
    String before = state(typed);

    type(action);
    click(action);

    assertThat(state(typed).equals(before))
        .as("unchanged")
        .isEqualTo(action == Action.FREE_DELETED && kind == Kind.LOCKED);
    await().untilAsserted(() -> assertThat(state(clicked)).isEqualTo(state(typed)));
  }

  @Test
  void aConfirmedDeletionTakesOnlyWhatWasCounted() {
    List.of("a", "b").forEach(name -> send("PUT", "/kv/counted/dir/" + name, "first"));
    open("keys/counted/", "Select dir", "Delete");
    page.awaitText("Delete 2 objects");
    List.of("b", "c").forEach(name -> send("PUT", "/kv/counted/dir/" + name, "later"));

    finish("Delete", "Others changed 1 object meanwhile, so that is not deleted. Deleted 1 object");

    assertThat(get("/kv?prefix=counted/").findValuesAsText("key"))
        .containsExactly("counted/dir/b", "counted/dir/c");
  }

  private void fill() {
    for (String bucket : List.of(clicked, typed)) {
      command("bucket create " + bucket + " --quota 1GB" + kind.flags);
      if (kind != Kind.PLAIN) {
        VersionId id = new VersionId(LONG_AGO.toEpochMilli() * Metadata.VERSIONS_PER_MILLI);
        String aged = "/kv:versions/" + bucket + "/aged?version=";
        send(
            "PUT",
            aged + new VersionId(id.value() + Metadata.VERSIONS_PER_MILLI) + "&kind=marker",
            "");
        send("PUT", aged + id + "&ended_at=" + LONG_AGO.plusMillis(1), "ancient");
      }
      send("PUT", "/kv/" + bucket + "/old?modified_at=" + LONG_AGO, "old");
      List.of("1", "22").forEach(text -> send("PUT", "/kv/" + bucket + "/dir/a", text));
      send("PUT", "/kv/" + bucket + "/dir/gone", "4444");
    }
    then = Instant.now().plusMillis(2).truncatedTo(ChronoUnit.MILLIS);
    await()
        .pollInterval(Duration.ofMillis(5))
        .until(() -> Instant.now().isAfter(then.plusMillis(2)));
    for (String bucket : List.of(clicked, typed)) {
      send("PUT", "/kv/" + bucket + "/dir/a", "333");
      send("DELETE", "/kv/" + bucket + "/dir/gone", "");
      send("PUT", "/kv/" + bucket + "/dir/new", "55555");
    }
  }

  /** Runs the commands for an action. Where there is none, it sends the request of the manual. */
  private void type(Action action) {
    switch (action) {
      case UPLOAD, UPLOAD_IN_PARTS -> command("cp " + file + " kv:@/dir/a");
      case NEW_FOLDER -> send("PUT", "/kv?key=" + typed + "/dir/sub/", "");
      case COPY -> command("cp kv:@/dir/a kv:@/dir/b");
      case RENAME -> command("mv kv:@/dir/a kv:@/dir/b");
      case RENAME_ONTO_NEWER -> command("mv kv:@/old kv:@/dir/a");
      case MOVE_FOLDER -> command("mv kv:@/dir/ kv:@/away/dir/");
      case UNDO_OF_RENAME -> command("mv kv:@/dir/a kv:@/dir/b", "mv kv:@/dir/b kv:@/dir/a");
      case RENAME_BUCKET -> {
        command("bucket create @2 --like @", "mv kv:@/ kv:@2/");
        assertThat(run("bucket rm @")).isEqualTo(kind == Kind.PLAIN ? 0 : 1);
      }
      case DELETE -> command("rm kv:@/dir/a");
      case DELETE_FOLDER -> command("rm --yes kv:@/dir/");
      case RESTORE -> command("undo kv:@/dir/gone");
      case FREE_DELETED ->
          assertThat(run("rm -f --forever kv:@/dir/gone")).isEqualTo(kind == Kind.LOCKED ? 1 : 0);
      case TAG ->
          new S3Urls(cluster, token)
              .set(
                  typed + "/dir/a",
                  "tagging",
                  "<Tagging><TagSet><Tag><Key>pet</Key><Value/></Tag></TagSet></Tagging>");
      case RESTORE_VERSION ->
          command(
              "undo kv:@/dir/a --version-id "
                  + get("/kv:versions/" + typed + "/dir/a").at("/versions/1/version").asText());
      case PUT_BACK -> command("undo --at " + then + " kv:@/dir/");
      case EXPIRE -> send("PATCH", "/kv/" + typed + "/dir/a?ttl=40d", "");
      case FREE_SPACE -> {
        command("undo --at " + then + " kv:@/dir/", "rm -f --held kv:@/");
        assertThat(run("rm -f --old-versions kv:@/")).isEqualTo(kind == Kind.LOCKED ? 1 : 0);
      }
      case KEEP_VERSIONS -> command("bucket set @ --keep-versions 3d --yes");
      case LOCK -> command("bucket set @ --lock 40d");
      case ADD_RULE ->
          new S3Urls(cluster, token)
              .set(
                  typed,
                  "lifecycle",
                  "<LifecycleConfiguration><Rule><Status>Enabled</Status><Filter><Prefix/></Filter><Expiration><Days>3</Days></Expiration></Rule></LifecycleConfiguration>");
      case DELETE_EMPTY_BUCKET -> command("bucket rm @2");
      case QUOTA -> command("bucket set @ --quota 2GB");
      case PUBLISH -> command("public kv:@/dir/");
      case NEW_BUCKET ->
          command("bucket create @2" + kind.flags.replace(" --keep-versions forever", ""));
      case DELETE_BUCKET -> {
        command("rm --yes kv:@/");
        assertThat(run("bucket rm @")).isEqualTo(kind == Kind.PLAIN ? 0 : 1);
      }
    }
  }

  /** Does it in the console, and waits for its end. */
  private void click(Action action) {
    String top = "keys/" + clicked + "/";
    String dir = top + "dir/";
    String settings = "Settings of " + clicked;
    switch (action) {
      case UPLOAD, UPLOAD_IN_PARTS -> {
        page.open(dir);
        page.find("#files").sendKeys(file.toString());
        finish("Replace", "Stored 1 object.");
      }
      case NEW_FOLDER -> {
        open(dir, "New folder");
        enter("sub", "This folder is empty");
      }
      case COPY -> {
        open(dir, "a", "Copy");
        if (kind == Kind.LOCKED) {
          enter(clicked + "/dir/b", "will get the lock of the bucket");
          page.find("dialog[open] button.danger").click();
          page.awaitText("Copied 1 object.");
        } else {
          enter(clicked + "/dir/b", "Copied 1 object.");
        }
      }
      case RENAME -> {
        open(dir, "a", "Rename");
        move("b", "Moved 1 object.");
      }
      case RENAME_ONTO_NEWER -> {
        open(top, "old", "Move");
        enter(clicked + "/dir/a", "will be replaced.");
        finish("Replace", "Moved 1 object.");
      }
      case MOVE_FOLDER -> {
        open(top, "Select dir", "Move");
        move(clicked + "/away/", "Moved 2 objects.");
      }
      case UNDO_OF_RENAME -> {
        click(Action.RENAME);
        finish("Undo", "Moved 1 object back.");
      }
      case RENAME_BUCKET -> {
        selectBucket("Rename");
        enter(clicked + "2", "will get the settings");
        page.find("dialog[open] button.danger").click();
        page.awaitText("Moved 3 objects.");
        assertThat(page.texts(".notice .bad")).isEmpty();
      }
      case DELETE -> {
        open(dir, "a");
        finish("Delete", "Deleted 1 object");
      }
      case DELETE_FOLDER -> {
        open(top, "Select dir", "Delete");
        page.awaitText("Delete 2 objects");
        finish("Delete", "Deleted 2 objects.");
      }
      case RESTORE -> {
        open("deleted/" + clicked + "/dir/", "Select gone");
        finish("Restore", "Restored 1 object.");
      }
      case FREE_DELETED -> {
        open("deleted/" + clicked + "/dir/", "Select gone", "Free space");
        if (kind == Kind.LOCKED) {
          page.awaitText("Nothing can be freed. A lock keeps 1 object");
        } else {
          enter("delete", "Destroyed 1 object");
        }
      }
      case TAG -> {
        open(dir, "a", "Change tags");
        enter("pet", "pet=");
      }
      case RESTORE_VERSION -> {
        open(dir, "a");
        finish("Restore that version", "Restored a former version");
      }
      case PUT_BACK -> {
        open("past/" + clicked + "/dir/?at=" + then, "Put back");
        page.awaitText("Are deleted, being newer: 1");
        finish("Put back", "Restored 2 objects, and deleted 1.");
      }
      case EXPIRE -> {
        open(dir, "a", "Expiry");
        page.fill("Delete it after", "40d" + Keys.ENTER);
      }
      case FREE_SPACE -> {
        click(Action.PUT_BACK);
        open("buckets", settings, "Free space");
        enter("remove", "Removed ");
        assertThat(page.texts(".notice .bad")).hasSize(kind == Kind.LOCKED ? 1 : 0);
        if (kind != Kind.LOCKED) {
          assertThat(get("/kv:buckets/" + clicked).at("/usage/bytes").asInt())
              .isEqualTo("old224444".length());
        }
      }
      case KEEP_VERSIONS -> {
        openVersions();
        page.fill("Remove old versions after", "3d" + Keys.ENTER);
        if (kind != Kind.PLAIN) {
          page.awaitText("It destroys 1 old version with 7 B");
          assertThat(state(clicked)).contains("/aged version");
          page.press("Remove them");
        }
        page.awaitText("Changed the versions");
        await().until(() -> !state(clicked).contains("/aged"));
      }
      case LOCK -> {
        openVersions();
        page.fill("Lock for", "40d");
        page.fill("Type lock to continue", "lock" + Keys.ENTER);
        page.awaitText("Locked 3 objects.");
      }
      case ADD_RULE -> {
        open("buckets", settings, "Lifecycle rules");
        page.find("dialog[open] option[value='Expiration Days']").click();
        page.fill("When older than", "3d" + Keys.ENTER);
        page.awaitText("Changed the rules");
      }
      case QUOTA -> {
        open("buckets", settings, "Change quota");
        enter("2GB", "Changed the quota");
      }
      case PUBLISH -> {
        open(dir, "Private");
        page.find("dialog[open] option[value=read]").click();
        page.press("Save");
      }
      case NEW_BUCKET -> {
        open("buckets", "New bucket");
        if (kind != Kind.PLAIN) {
          page.find("dialog[open] [type=checkbox]").click();
          page.fill("Lock for", kind == Kind.LOCKED ? "30d" : "");
        }
        enter(clicked + "2", "Created the bucket");
      }
      case DELETE_BUCKET -> {
        selectBucket("Delete");
        page.awaitText("Delete 3 objects");
        page.awaitText(kind == Kind.PLAIN ? "are removed" : "stays with its settings");
        finish("Delete", "Deleted 3 objects.");
        assertThat(page.texts(".notice .bad")).isEmpty();
      }
      case DELETE_EMPTY_BUCKET -> {
        open("buckets", settings + "2", "Delete");
        page.awaitText("All its settings and shared links are removed");
        finish("Delete", "Deleted the bucket");
      }
    }
  }

  private void open(String address, String... controls) {
    page.open(address);
    for (String control : controls) {
      if (control.startsWith("Settings of ")) {
        page.find("[aria-label='" + control + "']").sendKeys(Keys.ENTER);
      } else {
        page.press(control);
      }
    }
  }

  private void selectBucket(String action) {
    page.open("keys/");
    page.find("input[type=search]").sendKeys(clicked);
    page.awaitNames(clicked);
    page.press("Select " + clicked);
    page.press(action);
  }

  private void openVersions() {
    open("buckets", "Settings of " + clicked, "Versions and lock");
    if (kind == Kind.PLAIN) {
      page.find("dialog[open] [type=checkbox]").click();
    }
  }

  private void enter(String text, String result) {
    page.find("dialog[open] form input").sendKeys(Keys.chord(Keys.CONTROL, "a"), text, Keys.ENTER);
    page.awaitText(result);
  }

  private void move(String target, String result) {
    if (kind == Kind.PLAIN) {
      enter(target, result);
    } else {
      enter(target, "will stay under the old name");
      page.find("dialog[open] button.danger").click();
      page.awaitText(result);
    }
  }

  private void finish(String control, String result) {
    page.press(control);
    page.awaitText(result);
  }

  /**
   * The histories and the settings of a bucket and its renamed one, without ids and exact times.
   */
  private String state(String bucket) {
    List<String> lines = new ArrayList<>();
    for (JsonNode entry : get("/kv:versions?limit=1000&prefix=" + bucket).required("versions")) {
      lines.add(
          "%s %s latest=%s held=%s size=%s aged=%s expires=%s lock=%s/%s"
              .formatted(
                  entry.path("key").asText(),
                  entry.path("kind").asText(),
                  entry.path("latest"),
                  entry.path("held"),
                  entry.at("/value/size"),
                  entry.at("/value/modified_at").asText().startsWith("2020"),
                  entry.path("value").has("expires_at"),
                  entry.at("/lock/mode"),
                  entry.at("/lock/days_after")));
    }
    lines.add(
        "tags="
            + cluster
                .master()
                .send("HEAD", "/kv/" + bucket + "/dir/a", GuardedRoutes.bearer(token))
                .header("Kitten-Tags"));
    for (String name : List.of(bucket, bucket + "2")) {
      JsonNode found = get("/kv:buckets/" + name);
      lines.add(
          found.path("name")
              + " "
              + found.path("settings").toString().replaceAll("\"id\":[^,]*,", ""));
    }
    return String.join("\n", lines).replace(bucket, "@");
  }

  private JsonNode get(String target) {
    return cluster.master().send("GET", target, GuardedRoutes.bearer(token)).json();
  }

  private void send(String method, String target, String body) {
    assertThat(
            cluster.master().sendText(method, target, body, GuardedRoutes.bearer(token)).status())
        .as(target)
        .isIn(200, 201, 204);
  }

  private void command(String... lines) {
    for (String line : lines) {
      assertThat(run(line)).as(() -> line + ": " + messages).isZero();
    }
  }

  /** Returns the exit code. An @ stands for the bucket of the commands. */
  private int run(String line) {
    Map<String, String> variables =
        Map.of("KITTEN_URL", "http://localhost:" + cluster.master().port(), "KITTEN_TOKEN", token);
    return Main.commandLine(CommandContext.ofProcess(variables))
        .setOut(new PrintWriter(messages, true))
        .setErr(new PrintWriter(messages, true))
        .execute(Splitter.on(' ').splitToStream(line.replace("@", typed)).toArray(String[]::new));
  }
}
