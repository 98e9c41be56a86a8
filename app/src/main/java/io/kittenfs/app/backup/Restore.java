package io.kittenfs.app.backup;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Iterables;
import com.google.common.collect.Multiset;
import com.google.common.io.Closer;
import com.google.common.util.concurrent.Uninterruptibles;
import io.kittenfs.app.client.ClientCommand;
import io.kittenfs.app.client.CommandContext;
import io.kittenfs.app.client.CommandFailure;
import io.kittenfs.app.client.FailureLog;
import io.kittenfs.app.client.RemoteKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Stores the keys of a backup in a cluster. */
@Command(
    name = "restore",
    description = {
      "Stores the keys of a backup in a cluster of any size, with the values of that time.",
      "Other keys in the cluster do not change."
    })
public final class Restore extends ClientCommand {
  private static final int PARALLELISM = 8;

  @Parameters(
      arity = "1..*",
      paramLabel = "FILE",
      description =
          "The backup; a dash for standard input. If made with --since, name the earlier ones"
              + " before it, in order.")
  private List<Path> files;

  @Option(
      names = "--missing",
      description = "Only restore keys that the cluster lacks; those that it has do not change.")
  private boolean isOnlyMissing;

  private final Multiset<SavedValue.Outcome> outcomes = ConcurrentHashMultiset.create();

  /** Set by a failure that all further keys would have, too. */
  private volatile boolean isStopped;

  public Restore(CommandContext context) {
    super(context);
  }

  @Override
  protected int run(RemoteKeys keys) throws IOException {
    List<Archive> chain = new ArrayList<>();
    for (Path file : files) {
      chain.add(Archive.read(file));
    }
    refuseWrongOrder(chain);
    refuseMissingValues(chain);
    FailureLog failures = new FailureLog(messages());
    restore(keys, chain, failures);
    messages()
        .printf(
            "%,d keys restored%s%s%s%s%n",
            outcomes.count(SavedValue.Outcome.RESTORED),
            unlessZero(outcomes.count(SavedValue.Outcome.THERE), "were there"),
            unlessZero(outcomes.count(SavedValue.Outcome.EXPIRED), "have expired"),
            unlessZero(failures.count(), "failed"),
            isStopped ? "; any others were not tried" : "");
    return failures.exitCode();
  }

  private static String unlessZero(long count, String what) {
    return count == 0 ? "" : ", %,d %s".formatted(count, what);
  }

  private static void refuseWrongOrder(List<Archive> chain) throws CommandFailure {
    for (int number = 1; number < chain.size(); number++) {
      if (chain.get(number).isOlderThan(chain.get(number - 1))) {
        throw new CommandFailure(
            ("%s is older than %s. Nothing was restored. Name the backups from the oldest to the"
                    + " newest.")
                .formatted(chain.get(number), chain.get(number - 1)));
      }
    }
  }

  /** A backup made with {@code --since} has only some of its values. */
  private void refuseMissingValues(List<Archive> chain) throws IOException {
    AtomicLong all = new AtomicLong();
    AtomicLong missing = new AtomicLong();
    visit(
        chain,
        (line, source) -> {
          all.incrementAndGet();
          if (line.isSaved() && source.isEmpty()) {
            missing.incrementAndGet();
          }
        });
    if (missing.get() > 0) {
      throw new CommandFailure(
          ("%s needs earlier backups for %,d of its %,d keys. Nothing was restored. Name them"
                  + " first, from the oldest to the newest: kittenfs restore EARLIER %1$s")
              .formatted(Iterables.getLast(chain), missing.get(), all.get()));
    }
  }

  /** Receives a key, and the newest backup that has its value. */
  private interface Visitor {
    void visit(Archive.Line line, Optional<Archive.Values> source) throws IOException;
  }

  /** Visits the keys of the last backup. All files are sorted, so one pass is enough. */
  private void visit(List<Archive> chain, Visitor visitor) throws IOException {
    try (Closer closer = Closer.create();
        Archive.Keys list = Iterables.getLast(chain).keys()) {
      List<Archive.Values> backups = new ArrayList<>();
      for (Archive archive : chain) {
        backups.add(closer.register(archive.values()));
      }
      for (Optional<Archive.Line> line = list.read();
          line.isPresent() && !isStopped;
          line = list.read()) {
        Optional<Archive.Values> source = Optional.empty();
        for (Archive.Values backup : backups) {
          if (backup.find(line.get())) {
            source = Optional.of(backup);
          }
        }
        visitor.visit(line.get(), source);
      }
    }
  }

  private void restore(RemoteKeys keys, List<Archive> chain, FailureLog failures)
      throws IOException {
    ExecutorService threads = Executors.newFixedThreadPool(PARALLELISM);
    Semaphore room = new Semaphore(2 * PARALLELISM);
    try {
      visit(
          chain,
          (line, source) -> {
            try {
              SavedValue value = source.orElseThrow(Restore::unsaved).read(line);
              room.acquireUninterruptibly();
              threads.execute(() -> store(keys, value, failures, room));
            } catch (CommandFailure e) {
              failures.add("kv:" + line.key().text(), e);
            }
          });
    } finally {
      threads.shutdown();
      Uninterruptibles.awaitTerminationUninterruptibly(threads);
    }
  }

  private static CommandFailure unsaved() {
    return new CommandFailure(
        "the backup could not read it. Restore an earlier one with --missing.");
  }

  private void store(RemoteKeys keys, SavedValue value, FailureLog failures, Semaphore room) {
    try (value) {
      if (!isStopped) {
        outcomes.add(value.store(keys, isOnlyMissing));
      }
    } catch (IOException | RuntimeException | Error e) {
      // Errors, too: the key must not be missing unnoticed.
      failures.add("kv:" + value.key(), e);
      if (CommandFailure.of(e).concernsAllKeys()) {
        isStopped = true;
      }
    } finally {
      room.release();
    }
  }
}
