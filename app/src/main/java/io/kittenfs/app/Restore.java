package io.kittenfs.app;

import com.google.common.io.Closer;
import com.google.common.util.concurrent.Uninterruptibles;
import io.kittenfs.model.Key;
import io.kittenfs.model.RepresentationFields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import okhttp3.RequestBody;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Stores the keys of a backup in a cluster. */
@Command(
    name = "restore",
    description = {
      "Stores the keys of a backup in a cluster of any size, with the values of that time.",
      "Other keys in the cluster do not change."
    })
final class Restore extends ClientCommand {
  private static final int AT_ONCE = 8;

  /** Larger values are buffered on disk instead of in memory. */
  private static final int SMALL_BYTES = 1 << 20;

  private static final String NO_CACHE = "no-cache";

  @Parameters(
      arity = "1..*",
      paramLabel = "FILE",
      description = "The backup. If made with --since, name the earlier ones before it, in order.")
  private List<Path> files;

  @Option(
      names = "--missing",
      description = "Only restore keys that the cluster lacks; those that it has do not change.")
  private boolean isOnlyMissing;

  private final AtomicLong kept = new AtomicLong();
  private final AtomicLong restored = new AtomicLong();
  private final AtomicReference<IOException> failure = new AtomicReference<>();

  Restore(Map<String, String> environment) {
    super(environment);
  }

  @Override
  int run(RemoteKeys keys) throws IOException {
    refuseWrongOrder();
    refuseMissingValues();
    ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE);
    Semaphore room = new Semaphore(2 * AT_ONCE);
    try {
      for (Path file : files) {
        // Keys are sorted in each file and in the list of the last one, so one pass is enough.
        try (Archive.Keys list = new Archive.Keys(files.get(files.size() - 1));
            TarArchiveInputStream tar = Archive.open(file)) {
          for (TarArchiveEntry entry = tar.getNextEntry();
              entry != null && failure.get() == null;
              entry = tar.getNextEntry()) {
            if (isWanted(entry, list)) {
              room.acquireUninterruptibly();
              Value value = Value.read(entry, tar);
              Future<?> unused = threads.submit(() -> store(keys, value, room));
            }
          }
        }
      }
    } finally {
      threads.shutdown();
      Uninterruptibles.awaitTerminationUninterruptibly(threads);
    }
    if (failure.get() != null) {
      throw failure.get();
    }
    String others = isOnlyMissing ? ", %,d were there".formatted(kept.get()) : "";
    messages().printf("%,d keys restored%s%n", restored.get(), others);
    return ExitCode.OK;
  }

  private void refuseWrongOrder() throws IOException {
    for (int number = 1; number < files.size(); number++) {
      try (Archive.Keys earlier = new Archive.Keys(files.get(number - 1));
          Archive.Keys later = new Archive.Keys(files.get(number))) {
        if (later.isOlderThan(earlier)) {
          throw new Refusal(
              ("%s is older than %s. Nothing was restored. Name the backups from the oldest to the"
                      + " newest.")
                  .formatted(files.get(number), files.get(number - 1)));
        }
      }
    }
  }

  /** A backup made with {@code --since} has only some of its values. */
  private void refuseMissingValues() throws IOException {
    Path last = files.get(files.size() - 1);
    long all = 0;
    long missing = 0;
    try (Closer closer = Closer.create();
        Archive.Keys list = new Archive.Keys(last)) {
      List<Archive.Values> backups = new ArrayList<>();
      for (Path file : files) {
        backups.add(closer.register(new Archive.Values(file)));
      }
      for (Optional<Archive.Line> key = list.read(); key.isPresent(); key = list.read()) {
        boolean isThere = false;
        for (Archive.Values backup : backups) {
          isThere |= backup.has(key.get());
        }
        all++;
        missing += isThere ? 0 : 1;
      }
    }
    if (missing > 0) {
      throw new Refusal(
          ("%s needs earlier backups for %,d of its %,d keys. Nothing was restored. Name them"
                  + " first, from the oldest to the newest: kittenfs restore EARLIER %1$s")
              .formatted(last, missing, all));
    }
  }

  private static boolean isWanted(TarArchiveEntry entry, Archive.Keys list) throws IOException {
    String key = entry.getExtraPaxHeader(Archive.KEY);
    return key != null
        && list.etag(Key.of(key)).filter(entry.getExtraPaxHeader(Archive.ETAG)::equals).isPresent();
  }

  private void store(RemoteKeys keys, Value value, Semaphore room) {
    try {
      value.store(keys, isOnlyMissing);
      restored.incrementAndGet();
    } catch (IOException e) {
      if (isOnlyMissing
          && e instanceof Refusal refusal
          && refusal.exitCode() == Refusal.CONDITION_FAILED) {
        kept.incrementAndGet();
      } else {
        failure.compareAndSet(null, e);
      }
    } catch (RuntimeException e) {
      // Otherwise the task would hide the failure, and the key would be missing unnoticed.
      failure.compareAndSet(null, new IOException(value.entry.getName() + ": " + e, e));
    } finally {
      room.release();
    }
  }

  /**
   * A value to store.
   *
   * @param file temporary file with the value; null if it is in memory
   */
  private record Value(TarArchiveEntry entry, RequestBody body, Path file) {
    static Value read(TarArchiveEntry entry, TarArchiveInputStream tar) throws IOException {
      if (entry.getSize() <= SMALL_BYTES) {
        return new Value(entry, RequestBody.create(tar.readAllBytes()), null);
      }
      Path file = Files.createTempFile("kittenfs-", ".value");
      Files.copy(tar, file, StandardCopyOption.REPLACE_EXISTING);
      return new Value(entry, RequestBody.create(file.toFile(), null), file);
    }

    void store(RemoteKeys keys, boolean isOnlyMissing) throws IOException {
      try {
        Map<String, String> headers = new HashMap<>();
        if (isOnlyMissing) {
          headers.put("If-None-Match", "*");
          // Large values are sent only if the cluster wants them.
          headers.put("Expect", "100-continue");
        }
        headers.put("Repr-Digest", entry.getExtraPaxHeader(Archive.DIGEST));
        for (String name : RepresentationFields.NAMES) {
          String value = entry.getExtraPaxHeader(Archive.FIELD + name);
          // Nodes return this default for values without the field.
          if (value != null && !value.equals(NO_CACHE)) {
            headers.put(name, value);
          }
        }
        String expires = entry.getExtraPaxHeader(Archive.EXPIRES);
        if (expires == null) {
          keys.put(entry.getExtraPaxHeader(Archive.KEY), body, headers, Map.of());
          return;
        }
        Instant end =
            ZonedDateTime.parse(expires, DateTimeFormatter.RFC_1123_DATE_TIME).toInstant();
        long left = Duration.between(Instant.now(), end).toSeconds();
        if (left > 0) {
          Map<String, String> ttl = Map.of("ttl", Long.toString(left));
          keys.put(entry.getExtraPaxHeader(Archive.KEY), body, headers, ttl);
        }
      } finally {
        if (file != null) {
          Files.delete(file);
        }
      }
    }
  }
}
