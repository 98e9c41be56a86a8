package io.kittenfs.e2e.minio;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kittenfs.fixture.Choices;
import io.kittenfs.http.Reply;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** The steps of an {@link ImportHistory} that kill, heal or upgrade MinIO, or change its drives. */
final class MinioEvents {
  static final String INTERRUPTED = "interrupted/";
  private static final int WRITERS = 4;

  private final ImportHistory history;
  private final Choices choices;
  private final MinioDeployment minio;
  private String release;
  private List<Integer> away = List.of();
  private boolean areReplaced;

  MinioEvents(ImportHistory history, Choices choices, MinioDeployment minio) {
    this.history = history;
    this.choices = choices;
    this.minio = minio;
  }

  List<Drawer> drawers() {
    return List.of(
        new Drawer("drives leave or return", 3, this::moveDrives),
        new Drawer("kill", 1, this::killAmidWrites),
        new Drawer("heal", 1, this::healAtTimes),
        new Drawer("upgrade", 1, this::upgrade));
  }

  void begin() throws IOException, InterruptedException {
    release = choices.of(MinioDeployment.OLDEST, MinioDeployment.OLDEST, MinioDeployment.NEWEST);
    start();
  }

  /** Stops MinIO, lets the drives that are away return, and lets the planned ones fail. */
  void end() throws IOException {
    minio.close();
    endAbsence();
    for (int drive : minio.plan().failed()) {
      MinioDeployment.Failure failure = choices.of(MinioDeployment.Failure.values());
      history.record("== drive " + drive + " fails: " + failure);
      minio.fail(drive, failure);
    }
  }

  private void start() throws IOException, InterruptedException {
    history.record("== start " + release);
    minio.start(release);
  }

  private void upgrade() throws IOException, InterruptedException {
    if (release.equals(MinioDeployment.OLDEST) && choices.nextInt(4) > 0) {
      minio.close();
      release = MinioDeployment.NEWEST;
      start();
    }
  }

  private void moveDrives() throws IOException, InterruptedException {
    List<Integer> stale = minio.plan().stale();
    if (stale.isEmpty()) {
      return;
    }
    minio.close();
    if (away.isEmpty()) {
      away = stale.subList(choices.nextInt(stale.size()), stale.size());
      areReplaced = choices.nextInt(3) == 0;
      history.record("== drives " + away + (areReplaced ? " are replaced" : " go offline"));
      minio.takeAway(away, areReplaced);
    } else {
      endAbsence();
    }
    start();
  }

  private void endAbsence() throws IOException {
    if (areReplaced && choices.nextInt(3) == 0) {
      history.record("== the replacements of drives " + away + " stay");
      minio.discard(away);
    } else if (!away.isEmpty()) {
      history.record("== drives " + away + " return");
      minio.putBack(away);
    }
    away = List.of();
    areReplaced = false;
  }

  private void killAmidWrites() throws IOException, InterruptedException {
    String bucket = choices.of("plain", "kept");
    String body = new ObjectOptions(choices, minio.plan()).text(choices.of(100, 600_000));
    SigningClient root = minio.server().root();
    AtomicInteger begun = new AtomicInteger();
    List<Thread> writers =
        Stream.generate(() -> new Thread(() -> writeUntilKilled(root, bucket, body, begun)))
            .limit(WRITERS)
            .toList();
    writers.forEach(Thread::start);
    await().until(() -> begun.get() > 2 * WRITERS);
    minio.close();
    for (Thread writer : writers) {
      writer.join();
    }
    history.record("== kill amid writes to " + bucket + "/" + INTERRUPTED);
    start();
    // An interrupted write may have its quorum only with a drive that the oracle lacks.
    if (!minio.plan().unreliable().isEmpty()) {
      heal(bucket + "/" + INTERRUPTED);
    }
  }

  private static void writeUntilKilled(
      SigningClient root, String bucket, String body, AtomicInteger begun) {
    try {
      while (true) {
        int number = begun.incrementAndGet();
        root.s3("PUT", "/" + bucket + "/" + INTERRUPTED + number, number + body);
      }
    } catch (UncheckedIOException e) {
      // MinIO is dead.
    }
  }

  private void healAtTimes() {
    if (minio.plan().count() > 1 && choices.nextBoolean()) {
      heal("");
    }
  }

  /** Heals a bucket with a prefix, or everything. */
  private void heal(String scope) {
    AdminClient admin = new AdminClient(minio.server().root());
    String options =
        WireJson.text(
            Map.of(
                "recursive", true, "remove", choices.nextBoolean(), "scanMode", choices.of(1, 2)));
    Reply begun = admin.send("POST", "heal/" + scope, options);
    history.record("== heal /" + scope + " " + options, begun);
    assertThat(begun.status()).as(begun.text()).isEqualTo(200);
    String status = "heal/" + scope + "?clientToken=" + begun.json().path("clientToken").asText();
    await()
        .until(
            () -> admin.send("POST", status, "").json().path("Summary").asText(),
            summary -> summary.matches("finished|stopped"));
  }
}
