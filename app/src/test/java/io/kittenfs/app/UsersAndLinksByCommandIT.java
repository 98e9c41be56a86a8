package io.kittenfs.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.access.http.GuardedRoutes;
import io.kittenfs.commands.CommandContext;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands change a user and withdraw a link, and say truly what the user may do. */
class UsersAndLinksByCommandIT {
  private static final Map<String, String> ANNA = Map.of("KITTEN_TOKEN", "anna:a-password");

  @TempDir private Path directory;
  @AutoClose private OneMachine store;
  private byte[] input = "a-password\n".getBytes(StandardCharsets.UTF_8);

  @BeforeEach
  void start() throws IOException {
    store = new OneMachine(directory, Optional.of(GuardedRoutes.SECRET));
    store.put("photos/cat", "meow");
    store.put("family/plan", "purr");
  }

  /**
   * Runs a command as an admin, with a password on standard input, and returns all that it prints.
   */
  private String run(int exitCode, String line) {
    StringWriter printed = new StringWriter();
    CommandContext context =
        CommandContext.ofProcess(
            Map.of(
                "KITTEN_URL",
                "http://localhost:" + store.port(),
                "KITTEN_TOKEN",
                GuardedRoutes.SECRET));
    assertThat(
            Main.commandLine(context.withIn(new ByteArrayInputStream(input)))
                .setOut(new PrintWriter(printed, true))
                .setErr(new PrintWriter(printed, true))
                .execute(line.split(" ", -1)))
        .as("%s: %s", line, printed)
        .isEqualTo(exitCode);
    return printed.toString();
  }

  @Test
  void aUserGetsAndLosesABucket() {
    assertThat(run(0, "user add anna --grant list,get:photos --grant put:photos/inbox"))
        .contains("who may read photos/; upload to photos/inbox/.");
    assertThat(run(0, "user ls")).containsPattern("anna +varies");
    assertThat(run(1, "user add anna --bucket family"))
        .contains("kittenfs user give anna --bucket");
    assertThat(run(0, "user give anna --bucket family --rights read")).contains("; read family/.");
    assertThat(store.run(ANNA, "stat", "kv:family/plan")).isZero();

    assertThat(run(1, "user take anna --bucket famly")).contains("does not have famly/");
    assertThat(run(0, "user take anna --bucket photos")).contains("anna may now read family/.");
    assertThat(store.run(ANNA, "stat", "kv:photos/cat")).isOne();
    run(0, "token create phone --parent anna --rights read");
    assertThat(run(0, "user info anna")).contains("key        phone", "last used");

    run(0, "user disable anna");
    assertThat(store.run(ANNA, "stat", "kv:family/plan")).isOne();
    assertThat(run(0, "user enable anna")).contains("may now read family/.");
  }

  @Test
  void aNewUserHasNoRightsThatNobodyNamed() {
    assertThat(run(2, "user add anna --rights read")).contains("--bucket NAME, or --all-buckets");
    assertThat(run(2, "user add anna --all-buckets --bucket photos")).contains("either");
    assertThat(run(0, "user add anna")).contains("no rights yet", "user give anna --bucket");

    assertThat(store.run(ANNA, "stat", "kv:photos/cat")).isOne();
    assertThat(store.run(ANNA, "rm", "kv:photos/cat")).isOne();
    run(0, "user give anna --bucket photos");
    assertThat(store.run(ANNA, "stat", "kv:photos/cat")).isZero();
    assertThat(run(0, "user add job --all-buckets --rights read,safe_write"))
        .contains("read and write all buckets without destroying anything");
  }

  @Test
  void aNewTokenSaysWhatItMayDo() {
    assertThat(run(0, "token create all"))
        .contains("which may read and write all buckets.", "KITTEN_TOKEN=kfs_");
    assertThat(run(0, "token create one --bucket photos --rights read --json"))
        .contains("which may read photos/.", "\"secret_key\"");
    assertThat(run(0, "token rotate one")).contains("which may read photos/.");
  }

  @Test
  void aRefusalWithoutATokenNamesWhatWorksWithoutOne() {
    StringWriter printed = new StringWriter();
    Main.commandLine(Map.of("KITTEN_URL", "http://localhost:" + store.port()))
        .setErr(new PrintWriter(printed, true))
        .execute("token", "create", "me");

    assertThat(List.of(printed.toString(), store.client().send("GET", "/tokens").text()))
        .allSatisfy(text ->
            assertThat(text)
                .contains("USER:PASSWORD", "cluster-secret")
                .doesNotContain("token create"));
  }

  @Test
  void aPasswordIsOnDiskOnlyAsAKeyForS3() throws IOException {
    assertThat(run(0, "user add anna --bucket photos")).contains("token create NAME --parent anna");
    assertThat(isPasswordOnDisk()).isFalse();
    run(0, "user passwd anna");
    assertThat(isPasswordOnDisk()).isFalse();

    run(0, "user passwd anna --s3-key");
    assertThat(isPasswordOnDisk()).isTrue();
  }

  private boolean isPasswordOnDisk() throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.filter(it -> it.endsWith("identity.json")).toList()) {
        if (Files.readString(file).contains("a-password")) {
          return true;
        }
      }
      return false;
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"ISO-8859-1", "UTF-16BE", "UTF-16LE"})
  void aPasswordInAnotherEncodingIsRefused(String encoding) {
    input = "zwölf-Katzen\n".getBytes(Charset.forName(encoding));

    assertThat(run(2, "user add anna --bucket photos")).contains("UTF-8");
  }

  @Test
  void theSpaceThatEchoAddsOnWindowsIsNoPartOfAPassword() {
    input = "a-password \r\n".getBytes(StandardCharsets.UTF_8);
    run(0, "user add anna --bucket photos");

    assertThat(store.run(ANNA, "ls", "kv:photos/")).isZero();
  }

  @Test
  void aUserHasAllBucketsUntilTheyAreTaken() {
    assertThat(run(0, "user add dora --all-buckets")).contains("read and write all buckets");
    assertThat(run(1, "user take dora --bucket photos"))
        .contains("through the right to all buckets");
    assertThat(run(0, "user take dora --all-buckets")).contains("may now do nothing.");
    assertThat(run(2, "user give dora --rights read")).contains("Say what to give");
  }

  @ParameterizedTest
  @CsvSource({"jürgen,juergen", "José,jose", "Zoë/Ann,zoe-ann", "Иван,ann"})
  void aRefusedNameComesWithOneThatWorks(String typed, String suggested) {
    assertThat(run(1, "user add " + typed))
        .contains("Try " + suggested + ".")
        .doesNotContain("JSON");
    run(0, "user add " + suggested);
  }

  @Test
  void aFolderIsSharedListedAndWithdrawn() {
    run(0, "user add anna --bucket photos");
    assertThat(store.run(ANNA, "share", "kv:photos/")).isZero();
    String url = store.out().strip();
    String target = url.substring(url.indexOf("/kv"));
    run(0, "share kv:family/plan");

    assertThat(store.client().send("GET", target).text()).startsWith("PK");
    assertThat(run(0, "share --list").lines()).hasSize(3);
    assertThat(run(0, "share --list kv:photos/cat"))
        .containsPattern("anna +photos/")
        .doesNotContain("family");
    assertThat(store.run(ANNA, "share", "--withdraw", url)).isZero();
    assertThat(store.client().send("GET", target).status()).isEqualTo(403);
    run(3, "share --withdraw " + url);
  }

  @ParameterizedTest
  @ValueSource(strings = {"1500ms", "11d", "12d", "90d"})
  void aLinkOfAnyAllowedLengthIsListed(String time) {
    assertThat(run(0, "share kv:photos/cat --for " + time)).contains("--withdraw");
  }

  @Test
  void aLongerLinkIsRefusedWithTheLimit() {
    assertThat(run(1, "share kv:photos/cat --for 1y")).contains("at most 90 days");
  }

  @Test
  void anAdminWhoLeavesMayHaveCreatedTokens() {
    run(0, "user add olga --rights admin");

    assertThat(run(0, "user disable olga")).contains("that this admin has created keep working");
  }

  @Test
  void noUrlIsPrintedThatCannotBeWithdrawn() {
    run(0, "user add anna --bucket photos");
    StringWriter printed = new StringWriter();

    assertThat(
            Main.commandLine(
                    TestServer.merged(
                        ANNA, Map.of("KITTEN_URL", "http://localhost:" + store.workerPort())))
                .setOut(new PrintWriter(printed, true))
                .setErr(new PrintWriter(printed, true))
                .execute("share", "kv:photos/cat"))
        .isOne();
    assertThat(printed.toString()).contains("main port").doesNotContain("signature=");
  }
}
