package io.kittenfs.app.imports;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Multiset;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.Display;
import io.kittenfs.commands.FailureLog;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Works through the versions of keys, and counts the progress and the failures. Thread-safe. */
public final class ImportRun {
  public static final String NOT_COMPLETE = "The import is not complete; repeat it to continue.";

  private static final Duration REPORT_INTERVAL = Duration.ofSeconds(10);

  private final Survey survey;
  private final Losses losses;
  private final PrintWriter messages;
  private final InstantSource clock;
  private final FailureLog failures;
  private final AtomicLong doneVersions = new AtomicLong();
  private final AtomicLong doneBytes = new AtomicLong();
  private final Multiset<Proof> proofs = ConcurrentHashMultiset.create();
  private volatile Instant lastReportTime;

  /** Stores or checks one version. */
  public interface Step<S extends SourceVersion> {
    Proof apply(ImportedVersion<S> version) throws IOException;
  }

  /** The source has changed a key since it was listed, so a later pass must store it. */
  public static final class ChangedException extends IOException {
    private static final long serialVersionUID = 1;
  }

  public ImportRun(Survey survey, Losses losses, PrintWriter messages, InstantSource clock) {
    this.survey = survey;
    this.losses = losses;
    this.messages = messages;
    this.clock = clock;
    this.failures = new FailureLog(messages);
    this.lastReportTime = clock.instant();
  }

  public FailureLog failures() {
    return failures;
  }

  /** A step that reads and verifies a version, and stores nothing. */
  public static Proof verifyBytes(ImportedVersion<?> version) throws IOException {
    return version.source().copyTo(OutputStream.nullOutputStream());
  }

  /**
   * Applies a step to the versions of a key, the newest first. After a failure, the older ones are
   * skipped: if they are locked, no version could be placed above them later.
   */
  public <S extends SourceVersion> void apply(Step<S> step, List<ImportedVersion<S>> versions) {
    boolean hasNewer = false;
    Step<S> next = step;
    for (ImportedVersion<S> version : versions) {
      try {
        Proof proof = next.apply(hasNewer ? version : version.asNewest());
        if (!hasNewer) {
          version.noteIfBecomesCurrent(losses);
        }
        hasNewer = true;
        if (!version.source().isMarker()) {
          proofs.add(proof);
        }
        doneVersions.incrementAndGet();
        doneBytes.addAndGet(version.source().size());
      } catch (Loss.LossException e) {
        losses.reportLoss(version.name(), e);
        if (!losses.accepts(e.kind)) {
          // Store no older version, but still check each, so that the refusal names all that is
          // lost.
          next = ImportRun::verifyBytes;
        }
      } catch (ChangedException e) {
        losses.noteGrouped(
            version.name(), "changed during this pass, and will come with the next.");
        return;
      } catch (IOException | RuntimeException | Error e) {
        failures.addFromTask(version.name(), e);
        return;
      }
    }
  }

  /**
   * Call it before each key. Fails if all further keys would fail, and prints the progress now and
   * then.
   */
  public void beginKey() throws CommandFailure {
    if (failures.isStopped()) {
      throw new CommandFailure(NOT_COMPLETE, failures.exitCode());
    }
    if (clock.instant().isAfter(lastReportTime.plus(REPORT_INTERVAL))) {
      lastReportTime = clock.instant();
      messages.println(progress());
    }
  }

  /** The progress as a sentence. */
  public String progress() {
    return "%,d of %s, %s of %s."
        .formatted(
            doneVersions.get(),
            Display.count(survey.versionCount(), "version"),
            Display.size(doneBytes.get()),
            Display.size(survey.bytes()));
  }

  /** How many versions were verified in this way. Delete markers are not counted. */
  public int count(Proof proof) {
    return proofs.count(proof);
  }

  /** The losses as a sentence that follows another one; empty text for none. */
  public String leftBehind() {
    return losses.summary().isEmpty() ? "" : " Left behind: " + losses.summary() + ".";
  }

  /** Fails after any failure, and after a loss that was not accepted. */
  public void requireComplete(String outcomeMessage) throws CommandFailure {
    if (failures.count() > 0) {
      throw new CommandFailure(
          "%s failed. %s".formatted(Display.count(failures.count(), "object"), outcomeMessage),
          failures.exitCode());
    }
    losses.requireAccepted(outcomeMessage);
  }
}
