package io.kittenfs.commands.changes;

import com.google.common.collect.Iterators;
import com.google.common.collect.PeekingIterator;
import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.Sequence;
import io.kittenfs.commands.SortedSpool;
import io.kittenfs.commands.selection.KeyLookup;
import io.kittenfs.commands.selection.Selection;
import io.kittenfs.keys.folders.FolderStep;
import io.kittenfs.keys.folders.FolderStep.Action;
import io.kittenfs.keys.folders.FolderStep.Note;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LongSummaryStatistics;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;

/**
 * The planned changes to the keys of a folder, one step each, without the keys that {@code
 * --exclude} matches. The steps are stored, so that a command runs exactly those that it has
 * counted or printed. Not thread-safe.
 */
final class FolderWork implements Closeable {
  private final ClientCommand command;
  private final Selection selection;
  private final String keyOrFolder;
  private final SortedSpool<FolderStep> steps =
      new SortedSpool<>(FolderStep.class, Comparator.comparing(FolderStep::key, KeyLookup.ORDER));

  /**
   * What the steps have done, or would do.
   *
   * @param overtaken the keys that stay, because others have changed them meanwhile
   * @param staying the old versions that stay, because they are locked or held
   */
  record Result(long restored, long deleted, long overtaken, long staying) {}

  /**
   * @param keyOrFolder the key or folder that the user has named
   */
  FolderWork(ClientCommand command, Selection selection, String keyOrFolder) {
    this.command = command;
    this.selection = selection;
    this.keyOrFolder = keyOrFolder;
  }

  /** Adds a step, unless its key is excluded. */
  void add(FolderStep step) {
    if (!selection.excludes(step.key(), keyOrFolder)) {
      steps.add(step);
    }
  }

  /** Adds all steps of a plan that reads {@code RemoteLists}, except those of excluded keys. */
  void addAll(Iterator<FolderStep> plan) throws IOException {
    try {
      plan.forEachRemaining(this::add);
    } catch (UncheckedIOException e) {
      throw CommandFailure.of(e);
    }
  }

  Sequence<FolderStep> steps() {
    return steps;
  }

  /** The number and the bytes of some steps. */
  LongSummaryStatistics sizes(Predicate<FolderStep> filter) throws IOException {
    LongSummaryStatistics sizes = new LongSummaryStatistics();
    steps.filter(filter).forEach(step -> sizes.accept(step.bytes()));
    return sizes;
  }

  long count(Note note) throws IOException {
    return sizes(step -> step.note() == note).getCount();
  }

  /**
   * Runs the steps, or prints them in a dry run.
   *
   * @param isConfirmed whether the user has confirmed the counted steps; if so, keys that have
   *     changed since they were counted are left alone
   */
  Result run(RemoteKeys keys, boolean isConfirmed) throws IOException {
    if (selection.isDryRun()) {
      return print();
    }
    KeyChanges changes = new KeyChanges(keys);
    steps.filter(FolderStep::changesKey).forEach(step -> changes.add(step, isConfirmed));
    return changes.finish();
  }

  /**
   * Runs confirmed steps that destroy the histories of keys. A condition on the ETag cannot protect
   * new versions, because a history can grow while its key keeps its ETag or has none. So each key
   * is compared with a second, fresh plan, and is skipped if that shows another version or more
   * bytes than were counted.
   */
  Result runUnlessGrown(RemoteKeys keys, Iterator<FolderStep> secondPlan) throws IOException {
    PeekingIterator<FolderStep> fresh = Iterators.peekingIterator(secondPlan);
    KeyChanges changes = new KeyChanges(keys);
    LongAdder grown = new LongAdder();
    steps.forEach(counted -> {
      while (fresh.hasNext() && KeyLookup.ORDER.compare(fresh.peek().key(), counted.key()) < 0) {
        fresh.next();
      }
      if (fresh.hasNext() && fresh.peek().key().equals(counted.key())) {
        FolderStep now = fresh.next();
        if (now.version().equals(counted.version()) && now.bytes() <= counted.bytes()) {
          changes.add(now, true);
        } else {
          grown.increment();
        }
      }
    });
    Result done = changes.finish();
    return new Result(0, done.deleted(), done.overtaken() + grown.sum(), 0);
  }

  private Result print() throws IOException {
    steps
        .filter(FolderStep::changesKey)
        .forEach(step ->
            Selection.printDryRunLine(
                command, step.action() == Action.RESTORE ? "restore" : "delete", name(step)));
    long restored = sizes(step -> step.action() == Action.RESTORE).getCount();
    return new Result(restored, sizes(FolderStep::changesKey).getCount() - restored, 0, 0);
  }

  private static String name(FolderStep step) {
    return step.action() == Action.DESTROY_VERSION
        ? "version %s of kv:%s%s"
            .formatted(
                step.version(),
                step.key(),
                step.ifUnchanged() == Note.LOCKED ? ", unless it is still locked" : "")
        : "kv:" + step.key();
  }

  @Override
  public void close() throws IOException {
    steps.close();
  }
}
