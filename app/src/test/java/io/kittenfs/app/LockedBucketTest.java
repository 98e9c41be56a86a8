package io.kittenfs.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.access.http.GuardedRoutes;
import io.kittenfs.app.disks.ConfirmTime;
import io.kittenfs.cluster.RemoteRules;
import io.kittenfs.http.RawClient;
import io.kittenfs.model.cluster.NodeUrl;
import io.kittenfs.wire.KvProtocol;
import io.kittenfs.worker.registration.CautiousClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** What the commands and the routes of an operator do with a locked bucket. */
class LockedBucketTest {
  private static final String S3 = "Authorization: AWS4-HMAC-SHA256 Credential=any";

  @TempDir private Path data;

  private static String run(OneMachine machine, String... arguments) {
    assertThat(machine.run(arguments)).as(machine::messages).isZero();
    return machine.out();
  }

  @Test
  void locksSurviveABackupAndARestoreIntoAnEmptyStore() throws IOException {
    String backup = data.resolve("backup.tar").toString();
    String before;
    try (OneMachine machine = new OneMachine(data.resolve("first"))) {
      run(machine, "bucket", "create", "vault", "--lock", "30d");
      machine.put("vault/a", "first");
      machine.put("vault/a", "second", "Kitten-Object-Lock: legal-hold=on");
      run(machine, "cp", "kv:vault/a", "kv:open/a");
      run(machine, "rm", "--forever", "kv:open/a");
      assertThat(run(machine, "stat", "kv:vault/a")).contains("30 days after, and by a legal hold");
      before = run(machine, "ls", "--versions", "kv:vault/");
      assertThat(before).contains("locked until", "(compliance)");
      run(machine, "backup", backup);
    }
    try (OneMachine machine = new OneMachine(data.resolve("second"))) {
      run(machine, "restore", backup);
      run(machine, "restore", backup);

      assertThat(machine.run("rm", "--forever", "--yes", "kv:vault/")).isEqualTo(1);
      assertThat(machine.messages()).contains("is locked");
      assertThat(machine.run("bucket", "set", "vault", "--no-versions")).isEqualTo(1);
      assertThat(run(machine, "ls", "--versions", "kv:vault/")).isEqualTo(before);
      assertThat(run(machine, "bucket", "info", "vault")).contains("compliance, for 30 days");
    }
  }

  @Test
  void aNewLockCoversTheExistingObjectsUnlessTheUserDeclines() throws IOException {
    try (Owner owner = new Owner(data)) {
      owner.run("bucket create versioned --versions");
      for (String bucket : List.of("plain", "versioned", "spared")) {
        owner.machine.put(bucket + "/folder/old", "x");
      }

      for (String bucket : List.of("plain", "versioned")) {
        assertThat(owner.run("bucket set " + bucket + " --lock 30d")).contains("Locked 1 object.");
        owner.run(1, "rm --forever kv:" + bucket + "/folder/old");
      }
      owner.run("bucket set plain --lock 60d");
      assertThat(owner.history("plain/folder/old").at("/0/lock/days_after").asInt()).isEqualTo(60);

      owner.run(2, "bucket set spared --versions --only-new");
      assertThat(owner.run("bucket set spared --lock 30d --only-new")).contains("unprotected");
      owner.run("rm --forever kv:spared/folder/old");
    }
  }

  @Test
  void aLockRemovesNoOldVersionsUnasked() throws IOException {
    try (Owner owner = new Owner(data)) {
      assertThat(owner.run("bucket create vault --versions --lock 1d")).contains("for ever");
      owner.run("bucket create brief --lock 1d --keep-versions 2d");

      assertThat(owner.run("bucket info vault")).doesNotContain("lifecycle");
      assertThat(owner.run("bucket info brief")).contains("old versions after 2 days");
    }
  }

  @Test
  void aRepeatedRequestAddsOneVersion() throws IOException {
    try (OneMachine machine = new OneMachine(data)) {
      run(machine, "bucket", "create", "vault", "--lock", "30d");
      for (int sent = 0; sent < 2; sent++) {
        machine.put("vault/a", "first", "Idempotency-Key: put");
        assertThat(machine.client().send("DELETE", "/kv/vault/a", "Idempotency-Key: rm").status())
            .isEqualTo(204);
      }

      assertThat(run(machine, "ls", "--versions", "kv:vault/")).hasLineCount(2);
    }
  }

  @Test
  void noWriterGetsAWeakerLockThanThatOfTheBucket() throws IOException {
    try (Owner owner = new Owner(data)) {
      owner.run("bucket create vault --lock 30d");
      String writer = owner.token("writer", "write");

      owner.send(
          writer,
          "PUT",
          "/kv/vault/a",
          "x",
          "Kitten-Object-Lock: governance=" + Instant.now().plusSeconds(60));

      assertThat(owner.history("vault/a").at("/0/lock").toString())
          .contains("compliance", "\"days_after\":30");
      assertThat(
              owner
                  .send(
                      writer,
                      "PUT",
                      "/kv/vault/b",
                      "x",
                      "Kitten-Object-Lock: governance=" + Instant.now().plus(Duration.ofDays(40)))
                  .status())
          .isEqualTo(400);
      owner.run("bucket set vault --lock none");
      owner.machine.put("vault/b", "x");
      owner.run("rm --forever kv:vault/b");
      owner.run(1, "rm --forever kv:vault/a");
    }
  }

  @Test
  void noTokenPurgesAsAWorkerDoes() throws IOException {
    try (Owner owner = new Owner(data)) {
      owner.run("bucket create vault --lock 30d");
      String admin = owner.token("thief", "admin");
      owner.send(admin, "PUT", "/kv/vault/a", "x");
      RawClient worker =
          new RawClient(
              NodeUrl.parse(owner.machine.send("GET", "/workers/0", "").json().path("url").asText())
                  .port());

      assertThat(
              worker
                  .sendText(
                      "POST",
                      KvProtocol.MANY_VALUES_ROUTE + "?key=a",
                      "[]",
                      GuardedRoutes.bearer(admin))
                  .status())
          .isEqualTo(403);
      assertThat(owner.history("vault/a")).hasSize(1);
    }
  }

  @Test
  void onlyTheOperatorRaisesTheLimit() throws IOException {
    String lock = "Kitten-Object-Lock: compliance=" + Instant.now().plus(Duration.ofDays(500));
    try (OneMachine machine = new OneMachine(data)) {
      assertThat(machine.run("bucket", "create", "vault", "--lock", "401d")).isNotZero();
      assertThat(machine.messages()).contains("400 days", "--max-retention");
      run(machine, "bucket", "create", "vault", "--lock", "400d");
      assertThat(machine.client().sendText("PUT", "/kv/vault/a", "x", lock).status())
          .isEqualTo(400);
    }
    try (OneMachine machine =
        new OneMachine(data, Optional.empty(), Map.of("KITTEN_MAX_RETENTION", "600d"))) {
      machine.put("vault/a", "x", lock);
      assertThat(machine.client().sendText("PUT", "/kv/open/a", "x", lock).status()).isEqualTo(400);
    }
  }

  @Test
  void noTokenGivesUpDataOrPosesAsANode() throws IOException {
    try (OneMachine machine = new OneMachine(data, Optional.of(GuardedRoutes.SECRET))) {
      String admin =
          GuardedRoutes.bearer(
              machine
                  .send("POST", "/tokens", "{\"name\": \"a\", \"rights\": [\"admin\"]}")
                  .json()
                  .path("token")
                  .asText());
      machine.send("POST", "/kv:buckets/vault?lock_days=1", "");

      for (String request :
          List.of(
              "POST /heartbeat",
              "POST " + RemoteRules.PATH,
              "POST /close",
              "GET /close",
              "DELETE /clear",
              "DELETE /workers/0?discard",
              "POST /rebalance?accept_loss=true",
              "POST /groups/65536/recover?worker=0&accept_loss=true")) {
        String[] parts = request.split(" ", -1);
        assertThat(machine.client().send(parts[0], parts[1], admin).status())
            .as(request)
            .isEqualTo(403);
      }
      assertThat(machine.send("DELETE", "/workers/0?discard", "").text())
          .contains("may have locked versions");
    }
  }

  @Test
  void aWrongDateConfirmsNothing() throws IOException {
    new OneMachine(data).close();
    ConfirmTime command = new ConfirmTime(() -> Instant.parse("2031-05-01T12:00:00Z"));

    assertThat(new CommandLine(command).execute("2027-01-31", data.toString())).isEqualTo(1);
    assertThat(data.resolve("worker").resolve(CautiousClock.CONFIRMED_TIME_FILE)).doesNotExist();
    assertThat(new CommandLine(command).execute("2031-05-01", data.toString())).isZero();
    assertThat(data.resolve("worker").resolve(CautiousClock.CONFIRMED_TIME_FILE))
        .hasContent("2031-05-01T12:00:00Z");
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void aWorkerOfAnotherUserCanReadTheConfirmation() throws IOException {
    new OneMachine(data).close();
    Path confirmation = data.resolve("worker").resolve(CautiousClock.CONFIRMED_TIME_FILE);
    // The mode that a strict umask would give it.
    Files.createFile(
        Path.of(confirmation + ".next"),
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));

    new CommandLine(new ConfirmTime(() -> Instant.parse("2031-05-01T12:00:00Z")))
        .execute("2031-05-01", data.toString());

    assertThat(Files.getPosixFilePermissions(confirmation))
        .contains(PosixFilePermission.OTHERS_READ);
  }

  @Test
  void encryptionIsConfirmedOnlyWithTheOperatorsStatement() throws IOException {
    String header = "x-amz-server-side-encryption";
    try (OneMachine machine =
        new OneMachine(data, Optional.empty(), Map.of("KITTEN_ENCRYPTED_DISK", "true"))) {
      assertThat(
              machine
                  .client()
                  .sendText("PUT", "/box/a", "x", S3, header + ": AES256")
                  .header(header))
          .isEqualTo("AES256");
      assertThat(machine.client().send("GET", "/box/a", S3).header(header)).isEqualTo("AES256");
      String setting = machine.client().send("GET", "/box?encryption", S3).text();
      assertThat(machine.client().sendText("PUT", "/box?encryption", setting, S3).status())
          .isEqualTo(200);
      assertThat(
              machine
                  .client()
                  .sendText("PUT", "/box?encryption", setting.replace("AES256", "aws:kms"), S3)
                  .status())
          .isEqualTo(501);
      assertThat(machine.client().sendText("PUT", "/box/a", "x", S3, header + ": aws:kms").status())
          .isEqualTo(501);
    }
    try (OneMachine machine = new OneMachine(data)) {
      assertThat(machine.client().sendText("PUT", "/box/a", "x", S3, header + ": AES256").text())
          .contains("--encrypted-disk");
      assertThat(machine.client().send("GET", "/box/a", S3).header(header)).isNull();
    }
  }
}
