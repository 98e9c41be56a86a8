package io.kittenfs.commands.diff;

import com.google.common.base.Throwables;
import com.google.common.io.Closer;
import com.google.common.util.concurrent.Uninterruptibles;
import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.CommandContext;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.Display;
import io.kittenfs.commands.NodeDirectories;
import io.kittenfs.commands.Progress;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.SortedSpool;
import io.kittenfs.commands.StandardOutput;
import io.kittenfs.commands.diff.Pairs.Pair;
import io.kittenfs.commands.foreign.ForeignS3;
import io.kittenfs.commands.selection.KeyLookup;
import io.kittenfs.commands.targets.S3Address;
import io.kittenfs.model.InternalKeys;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.LongAdder;
import me.tongfei.progressbar.ProgressBar;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists two sides, compares their items in parallel, and prints the differences in name order. */
@Command(
    name = "diff",
    description = {
      "Compares two folders, each local, in the store or on an S3 server: kittenfs diff photos kv:photos",
      "Compares names and contents. Unless a folder is local, it also compares headers, tags, locks and versions.",
      "Prints a line for each difference. Exits with 0 only if there is none, and everything could be compared."
    })
public final class Diff extends ClientCommand {
  private static final int PARALLELISM = 16;

  /** How many pairs may be compared ahead of the output, as while one of them is large. */
  private static final int MAX_PENDING = 1_000;

  private static final Duration SAVE_INTERVAL = Duration.ofSeconds(2);

  @Parameters(
      index = "0",
      paramLabel = "FIRST",
      description = "A local folder, kv:FOLDER, or s3:https://HOST/BUCKET/FOLDER.")
  private String firstArgument;

  @Parameters(index = "1", paramLabel = "SECOND", description = "The same for the other side.")
  private String secondArgument;

  @Option(
      names = "--contents-only",
      description = "Compare only the names and contents of the present objects.")
  private boolean isContentsOnly;

  @Option(
      names = "--read-all",
      description = "Trust no stored digest. This proves that both sides can be read.")
  private boolean readsAll;

  @Option(names = "--json", description = "Print a line of JSON for each difference.")
  private boolean isJson;

  @Option(
      names = "--cursor",
      paramLabel = "FILE",
      description =
          "Save the position in this file, and continue from it after an interruption. The file is deleted at the end.")
  private Path cursorFile;

  private Cursor cursor;
  private Instant savedAt;
  private Totals totals;

  private record Pending(Pair pair, Future<Comparison.Result> result) {}

  public Diff(CommandContext context) {
    super(context);
  }

  @Override
  protected boolean isPatient() {
    return true;
  }

  @Override
  protected int run(RemoteKeys keys) throws IOException {
    Instant now = context().clock().instant();
    try (Closer closer = Closer.create()) {
      Side first = side(firstArgument, keys, now, closer);
      Side second = side(secondArgument, keys, now, closer);
      boolean comparesAll =
          !isContentsOnly && !(first instanceof FolderSide) && !(second instanceof FolderSide);
      SortedSpool<Item> firstList = closer.register(newList());
      SortedSpool<Item> secondList = closer.register(newList());
      ExecutorService threads = Executors.newFixedThreadPool(PARALLELISM);
      closer.register(threads::shutdownNow);
      long count;
      try (ProgressBar progress = Progress.ofObjects("list", Progress.UNKNOWN)) {
        CompletionService<Long> lists = new ExecutorCompletionService<>(threads);
        Future<Long> ofFirst = lists.submit(() -> list(first, comparesAll, firstList, progress));
        var _ = lists.submit(() -> list(second, comparesAll, secondList, progress));
        awaitBoth(lists);
        count = await(ofFirst);
      }
      begin(keys, now);
      try (ProgressBar progress = Progress.ofObjects("compare", count)) {
        Comparison comparison = new Comparison(first, second, comparesAll, readsAll);
        compare(new Pairs(firstList, secondList), comparison, threads, progress);
      }
      if (cursorFile != null) {
        Files.deleteIfExists(cursorFile);
      }
      messages()
          .println(
              totals.summary(
                  comparesAll
                      ? "names, contents, headers, tags, locks and versions"
                      : "names and contents"));
      return totals.areAllEqual() ? ExitCode.OK : CommandFailure.FAILED;
    }
  }

  private Side side(String argument, RemoteKeys keys, Instant now, Closer closer)
      throws IOException {
    if (isRemote(argument)) {
      return new StoreSide(keys, RemoteKeys.folder(key(argument)), now);
    }
    if (!S3Address.isMeant(argument)) {
      return new FolderSide(localPath(argument));
    }
    ForeignS3 s3 = new ForeignS3(S3Address.parseWithOptionalBucket(argument), variables());
    closer.register(s3::close);
    return new S3Side(s3, now);
  }

  private static SortedSpool<Item> newList() {
    return new SortedSpool<>(Item.class, Comparator.comparing(Item::name, KeyLookup.ORDER));
  }

  /** Fills a list, without the state of mirrors, and returns the number of its items. */
  private static long list(
      Side side, boolean withVersions, SortedSpool<Item> list, ProgressBar progress)
      throws IOException {
    LongAdder count = new LongAdder();
    side.list(
        withVersions,
        item -> {
          if (!("/" + item.name()).endsWith("/" + InternalKeys.MIRROR_STATE_NAME)) {
            list.add(item);
            count.increment();
            progress.step();
          }
        });
    return count.sum();
  }

  private void begin(RemoteKeys keys, Instant now) throws IOException {
    cursor = new Cursor(List.of(), now, "", Totals.NONE);
    if (cursorFile != null) {
      NodeDirectories.requireOutside(cursorFile);
      List<String> task =
          List.of(
              identity(firstArgument, keys),
              identity(secondArgument, keys),
              "contents-only=" + isContentsOnly,
              "read-all=" + readsAll);
      cursor = new Cursor(task, now, "", Totals.NONE).continuedFrom(cursorFile);
      cursor.save(cursorFile);
    }
    if (!cursor.next().isEmpty()) {
      messages()
          .printf(
              "Continuing the comparison of %s at %s. The totals include the lines that were printed then.%n",
              Display.timeInSeconds(cursor.begunAt()), printable(cursor.next()));
    }
    totals = cursor.totals();
    savedAt = now;
  }

  private String identity(String argument, RemoteKeys keys) {
    if (isRemote(argument)) {
      return argument + " of " + keys.storeId();
    }
    return S3Address.isMeant(argument) ? argument : localPath(argument).toAbsolutePath().toString();
  }

  private void compare(
      Pairs pairs, Comparison comparison, ExecutorService threads, ProgressBar progress)
      throws IOException {
    Queue<Pending> pending = new ArrayDeque<>();
    String start = cursor.next();
    pairs.forEach(pair -> {
      if (KeyLookup.ORDER.compare(pair.any().name(), start) < 0) {
        progress.stepBy(pair.first() == null ? 0 : 1);
        return;
      }
      pending.add(new Pending(pair, threads.submit(() -> comparison.compare(pair))));
      while (pending.size() > MAX_PENDING
          || (!pending.isEmpty() && pending.element().result().isDone())) {
        report(pending.remove(), progress);
      }
    });
    while (!pending.isEmpty()) {
      report(pending.remove(), progress);
    }
  }

  private void report(Pending next, ProgressBar progress) throws IOException {
    String name = next.pair().any().name();
    if (!name.equals(cursor.next())) {
      cursor = new Cursor(cursor.task(), cursor.begunAt(), name, totals);
    }
    if (context().clock().instant().isAfter(savedAt.plus(SAVE_INTERVAL))) {
      save();
    }
    Comparison.Result result;
    try {
      result = await(next.result());
    } catch (IOException e) {
      save();
      throw e;
    }
    for (Difference difference : result.differences()) {
      out()
          .println(
              isJson
                  ? WireJson.text(difference)
                  : printable(difference.text(firstArgument, secondArgument)));
      StandardOutput.check();
    }
    totals = totals.plus(result);
    progress.stepBy(next.pair().first() == null ? 0 : 1);
  }

  private void save() throws IOException {
    if (cursorFile != null) {
      cursor.save(cursorFile);
    }
    savedAt = context().clock().instant();
  }

  /** Fails as soon as one of two tasks fails. */
  private static void awaitBoth(CompletionService<?> tasks) throws IOException {
    try {
      var _ = await(tasks.take());
      var _ = await(tasks.take());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    }
  }

  private static <T> T await(Future<T> task) throws IOException {
    try {
      return Uninterruptibles.getUninterruptibly(task);
    } catch (ExecutionException e) {
      Throwables.throwIfUnchecked(e.getCause());
      throw (IOException) e.getCause();
    }
  }
}
