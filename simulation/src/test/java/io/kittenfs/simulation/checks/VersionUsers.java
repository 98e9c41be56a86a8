package io.kittenfs.simulation.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.simulation.checks.S3Requests.Response;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The users of a bucket with versions: writers, and an owner who enables and suspends them
 * meanwhile.
 */
public final class VersionUsers {
  /** The name of their bucket. */
  public static final String BUCKET = "versions";

  /** Longer than any fault delays a request. */
  private static final Duration AFTER_LOST_ANSWER = Duration.ofSeconds(90);

  private final TestedCluster cluster;
  private final S3Requests owner;
  private final List<VersionWriter> writers;
  private volatile Setting setting = new Setting(0, Optional.of(false));
  private boolean wantsEnabled = true;
  private long unchangedUntil = Long.MIN_VALUE;

  /**
   * What the owner knows.
   *
   * @param isEnabled empty from the request for a change until its confirmation
   */
  record Setting(int number, Optional<Boolean> isEnabled) {
    /** Until versioning is enabled for the first time, a deletion leaves no marker. */
    boolean mayBeOff() {
      return number == 0 || (number == 1 && isEnabled.isEmpty());
    }
  }

  /** Creates a token; the cluster is at rest. */
  public VersionUsers(TestedCluster cluster, int count) {
    this.cluster = cluster;
    Reply token =
        cluster.send(
            cluster.nodes().get(0),
            "POST",
            "/tokens",
            "{\"name\": \"versions\", \"rights\": [\"admin\"]}");
    assertThat(token.status()).as("%s", token).isEqualTo(201);
    this.owner = new S3Requests(cluster, token.json());
    this.writers =
        IntStream.range(0, count)
            .mapToObj(
                number -> new VersionWriter(cluster, owner, "w" + number + "/", () -> setting))
            .toList();
  }

  /** Starts them; the results complete once the condition is false. */
  public List<CompletableFuture<Void>> start(BooleanSupplier goesOn) {
    return Stream.concat(
            writers.stream().map(each -> repeat(each::turn, 1000, goesOn)),
            Stream.of(repeat(this::changeSetting, 8000, goesOn)))
        .toList();
  }

  private CompletableFuture<Void> repeat(Runnable turn, int maxPause, BooleanSupplier goesOn) {
    return CompletableFuture.runAsync(
        () -> {
          while (goesOn.getAsBoolean()) {
            cluster.pauseUpTo(maxPause);
            turn.run();
          }
        },
        cluster.scheduler().threads("versions"));
  }

  /** Repeats a change until it is confirmed. */
  private void changeSetting() {
    if (setting.isEnabled().isPresent()) {
      if (cluster.scheduler().nanoTime() < unchangedUntil) {
        return;
      }
      wantsEnabled = !setting.isEnabled().get();
      setting = new Setting(setting.number() + 1, Optional.empty());
    }
    String document =
        "<VersioningConfiguration><Status>%s</Status></VersioningConfiguration>"
            .formatted(wantsEnabled ? "Enabled" : "Suspended");
    Response response = owner.send("PUT", "/" + BUCKET + "?versioning=", document);
    if (response.isDone()) {
      setting = new Setting(setting.number(), Optional.of(wantsEnabled));
    } else if (response.isUnknown() && !response.reply().text().contains("The change is saved")) {
      unchangedUntil = cluster.scheduler().nanoTime() + AFTER_LOST_ANSWER.toNanos();
    } else if (!response.error().equals("OperationAborted")) {
      // That one says that a worker has not reported its format to this master yet.
      response.requireDoneOrFault();
    }
  }

  /**
   * Checks all versions; the cluster is at rest.
   *
   * @param timeout as in {@link S3Users#check}
   */
  public void check(Duration timeout) {
    writers.forEach(each -> each.check(timeout));
    assertThat(writers.stream().mapToInt(VersionWriter::changes).sum())
        .as("acknowledged changes")
        .isPositive();
  }
}
