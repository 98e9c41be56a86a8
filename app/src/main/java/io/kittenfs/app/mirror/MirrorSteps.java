package io.kittenfs.app.mirror;

import com.google.common.collect.Maps;
import io.kittenfs.app.client.ClientCommand;
import io.kittenfs.app.client.CommandFailure;
import io.kittenfs.app.client.RemoteKeys;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.model.PartKey;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.regex.Pattern;

/**
 * Brings a copy up to date, a page of changes at a time, and saves its state after each. Used by
 * one thread.
 */
final class MirrorSteps implements AutoCloseable {
  private static final int PARALLELISM = 8;
  private static final int MAX_FAILED = 1_000;
  private static final int PRUNED_AT_ONCE = 500;
  private static final Pattern UPLOAD =
      Pattern.compile(Pattern.quote(PartKey.PREFIX) + "(done/)?[0-9a-f]{32}(/.*)?");

  private final Feed feed;
  private final MirrorTarget target;
  private final boolean deletes;
  private final PrintWriter messages;
  private final InstantSource clock;
  private final ExecutorService threads = Executors.newFixedThreadPool(PARALLELISM);
  private final Set<String> failed = ConcurrentHashMap.newKeySet();
  private final LongAdder copied = new LongAdder();
  private final LongAdder deleted = new LongAdder();
  private MirrorState state;

  /** How many names only the copy has that may not be deleted. */
  private long spared;

  MirrorSteps(
      Feed feed,
      MirrorTarget target,
      MirrorState state,
      boolean deletes,
      PrintWriter messages,
      InstantSource clock) {
    this.feed = feed;
    this.target = target;
    this.state = state;
    this.deletes = deletes;
    this.messages = messages;
    this.clock = clock;
    failed.addAll(state.failed());
  }

  /** Applies the next page, and returns it. After a failure it can be called again. */
  Feed.Page step(boolean waits, boolean retriesFailed) throws IOException {
    Instant askedAt = clock.instant();
    Feed.Page page = next(waits);
    if (!state.cluster().isEmpty() && !state.cluster().equals(page.cluster())) {
      throw new CommandFailure(
          "This is the copy of another cluster, so it stays as it is. If the source was lost, fill the new one from the copy first. Then add --reset.");
    }
    Map<String, Optional<RemoteKeys.Entry>> changes = new HashMap<>();
    page.changes()
        .forEach(
            change ->
                changes.put(
                    change.path("key").asText().substring(feed.prefix().length()),
                    Optional.of(change).filter(it -> !it.has("deleted")).map(RemoteKeys::entry)));
    boolean leavesExtras = !deletes && changes.containsValue(Optional.empty());
    for (String name : retriesFailed ? List.copyOf(failed) : List.<String>of()) {
      Optional<RemoteKeys.Entry> entry = feed.keys().find(feed.prefix() + name);
      if (entry.isPresent()) {
        changes.put(name, entry);
      } else {
        leavesExtras |= failed.remove(name);
      }
    }
    apply(changes);
    MirrorState.Extras extras =
        leavesExtras && state.extras() == MirrorState.Extras.NONE
            ? MirrorState.Extras.POSSIBLE
            : state.extras();
    if (deletes && page.isComplete() && extras != MirrorState.Extras.NONE && spared == 0) {
      extras = prune(extras, page.cursor());
    }
    MirrorState next =
        new MirrorState(
            page.cluster(),
            feed.prefix(),
            page.cursor(),
            extras,
            List.copyOf(failed),
            page.isComplete() ? askedAt : state.completeAt());
    target.writeState(WireJson.write(next));
    state = next;
    return page;
  }

  private Feed.Page next(boolean waits) throws IOException {
    try {
      return feed.next(state.cursor(), waits);
    } catch (CommandFailure e) {
      if (!e.is(ErrorCode.GONE)) {
        throw e;
      }
      messages.println(
          "The source does not know all changes since the last run, so all keys must be compared.");
      state = state.startingOver();
      spared = 0;
      return feed.next(state.cursor(), false);
    }
  }

  /** The state of the mirror, and S3 uploads, whose objects come when they are complete. */
  private boolean isSkipped(String name) {
    return name.equals(MirrorState.NAME)
        || name.equals(MirrorState.NAME + ".next")
        || UPLOAD.matcher(feed.prefix() + name).matches();
  }

  /** Deletions come first: a file may have become a folder. */
  private void apply(Map<String, Optional<RemoteKeys.Entry>> changes) throws IOException {
    changes.keySet().removeIf(this::isSkipped);
    forEach(
        Maps.filterValues(changes, Optional::isEmpty).keySet(),
        name -> deleted.add(deletes && target.delete(name) ? 1 : 0));
    forEach(
        Maps.filterValues(changes, Optional::isPresent).keySet(),
        name -> copy(changes.get(name).orElseThrow(), name));
  }

  private void copy(RemoteKeys.Entry entry, String name) throws IOException {
    try {
      copied.add(target.copy(feed.keys(), entry, name) ? 1 : 0);
    } catch (CommandFailure e) {
      // A key that was deleted or has expired meanwhile comes again.
      if (!(e.is(ErrorCode.NOT_FOUND) || e.is(ErrorCode.GONE))
          || feed.keys().find(entry.key()).equals(Optional.of(entry))) {
        throw e;
      }
    }
  }

  /**
   * A name that fails is noted, and holds up no other. A failure that all would have ends the step.
   */
  private void forEach(Collection<String> names, MirrorTarget.Names action) throws IOException {
    AtomicReference<CommandFailure> common = new AtomicReference<>();
    List<CompletableFuture<Void>> running =
        names.stream()
            .map(name -> CompletableFuture.runAsync(() -> attempt(name, action, common), threads))
            .toList();
    running.forEach(CompletableFuture::join);
    if (common.get() != null) {
      throw common.get();
    }
  }

  private void attempt(
      String name, MirrorTarget.Names action, AtomicReference<CommandFailure> common) {
    try {
      if (common.get() == null) {
        action.accept(name);
        failed.remove(name);
      }
    } catch (IOException | RuntimeException e) {
      CommandFailure failure = CommandFailure.of(e);
      if (failure.mayPass() || failure.concernsAllKeys() || failed.size() >= MAX_FAILED) {
        common.set(failure);
      } else {
        failed.add(name);
        messages.println(
            ClientCommand.printable("kv:" + feed.prefix() + name + ": " + failure.getMessage()));
      }
    }
  }

  /** Deletes what only the copy has, unless the source is empty or may have lost it. */
  private MirrorState.Extras prune(MirrorState.Extras extras, String cursor) throws IOException {
    boolean isSafe = extras == MirrorState.Extras.POSSIBLE && !feed.keys().isEmpty(feed.prefix());
    LongAdder found = new LongAdder();
    List<String> batch = new ArrayList<>();
    target.list(
        name -> {
          if (!isSkipped(name) && !feed.keys().exists(feed.prefix() + name)) {
            found.increment();
            if (isSafe && batch.add(name) && batch.size() == PRUNED_AT_ONCE) {
              deleteExtras(batch, cursor);
            }
          }
        });
    deleteExtras(batch, cursor);
    spared = isSafe ? 0 : found.sum();
    if (spared == 0) {
      return MirrorState.Extras.NONE;
    }
    messages.printf(
        "%,d keys are only in the copy. They stay, because the source is empty or may have lost them. If it has all that it should, add --reset.%n",
        spared);
    return MirrorState.Extras.MAYBE_LOST;
  }

  private void deleteExtras(List<String> names, String cursor) throws IOException {
    // Fails if it was another cluster that lacked them, or one that has lost data.
    if (!names.isEmpty() && feed.next(cursor, false).delayed().isPresent()) {
      throw CommandFailure.unavailable("A part of the source cannot be read.");
    }
    forEach(names, name -> deleted.add(target.delete(name) ? 1 : 0));
    names.clear();
  }

  /** Whether nothing is left that it was asked to do. */
  boolean hasDoneAll() {
    return failed.isEmpty() && spared == 0;
  }

  /** What was done since the start, and how far the copy is behind. */
  String report() {
    return "%,d copied, %,d deleted, %,d failed; %s."
        .formatted(
            copied.sum(),
            deleted.sum(),
            failed.size(),
            state.completeAt() == null
                ? "the first copy is not complete"
                : "lag at most "
                    + (Duration.between(state.completeAt(), clock.instant()).toSeconds() + 1)
                    + " s");
  }

  @Override
  public void close() {
    threads.shutdown();
  }
}
