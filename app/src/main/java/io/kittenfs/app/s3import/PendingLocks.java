package io.kittenfs.app.s3import;

import io.kittenfs.app.imports.ImportRun;
import io.kittenfs.app.imports.ImportedVersion;
import io.kittenfs.app.imports.KeyTasks;
import io.kittenfs.app.imports.Survey;
import io.kittenfs.client.internal.Call;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.SortedSpool;
import io.kittenfs.model.ObjectLock;
import io.kittenfs.wire.KvProtocol;
import java.io.Closeable;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;

/** The locks that the last pass sets once all versions are in their places. Thread-safe. */
final class PendingLocks implements Closeable {
  record Pending(String key, String id, String lock) {}

  private final Survey survey;
  private final SortedSpool<Pending> all =
      new SortedSpool<>(Pending.class, Comparator.comparing(Pending::key));

  private boolean isEmpty = true;

  PendingLocks(Survey survey) {
    this.survey = survey;
  }

  /**
   * Notes the lock of a version. It never weakens the lock that the version has here.
   *
   * @param id of the version here
   */
  synchronized void add(
      ImportedVersion<S3Version> version, String id, ObjectLock inSource, ObjectLock here) {
    ObjectLock lock = here.isNone() ? inSource : here.atLeast(inSource);
    if (survey.addLock(version.source().listed().bucket(), version, inSource)) {
      ObjectLock change =
          new ObjectLock(
              lock.period().filter(_ -> !lock.period().equals(here.period())),
              inSource
                  .legalHold()
                  .filter(_ -> !here.isHeld() && !inSource.legalHold().equals(here.legalHold())),
              0);
      if (!change.isNone()) {
        all.add(new Pending(version.key(), id, change.text()));
        isEmpty = false;
      }
    }
  }

  synchronized boolean isEmpty() {
    return isEmpty;
  }

  void apply(RemoteKeys keys, ImportRun run) throws IOException {
    try (KeyTasks tasks = new KeyTasks()) {
      all.forEach(pending -> {
        run.beginKey();
        tasks.run(
            List.of(),
            () -> {
              try {
                keys.ask(
                    Call.ofVersion("PATCH", pending.key, pending.id)
                        .with(KvProtocol.LOCK_PARAMETER, pending.lock)
                        .idempotent());
              } catch (IOException | RuntimeException | Error e) {
                run.failures().addFromTask("the lock of " + pending.key, e);
              }
            });
      });
    }
  }

  @Override
  public void close() throws IOException {
    all.close();
  }
}
