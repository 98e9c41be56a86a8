package io.kittenfs.commands;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.deser.std.StdDelegatingDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.StdDelegatingSerializer;
import com.fasterxml.jackson.databind.util.StdConverter;
import com.google.common.collect.AbstractIterator;
import com.google.common.collect.Iterables;
import com.google.common.collect.Iterators;
import com.google.common.collect.PeekingIterator;
import com.google.common.io.Closer;
import com.google.common.io.MoreFiles;
import io.kittenfs.api.internal.ApiJson;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.ToIntFunction;

/**
 * Sorts any number of records in constant memory. A limited number are kept in memory. Beyond that,
 * they go to a temporary file as lines of JSON, in sorted runs that are merged when they are read.
 * Equal records keep the order in which they were added. Not thread-safe.
 */
public final class SortedSpool<T extends Record> implements Sequence<T>, Closeable {

  private static final ObjectMapper JSON =
      ApiJson.builder()
          .addModule(
              new SimpleModule("times-as-numbers")
                  .addSerializer(Instant.class, new StdDelegatingSerializer(new TimeToNumbers()))
                  .addDeserializer(
                      Instant.class, new StdDelegatingDeserializer<>(new NumbersToTime())))
          .build();
  private static final int DEFAULT_MAX_IN_MEMORY = 5_000;

  private final Class<T> type;
  private final Comparator<T> order;
  private final int maxInMemory;
  private final ToIntFunction<T> weight;
  private final TempFiles tempFiles;
  private final List<T> inMemory = new ArrayList<>();

  /** Where each run begins in the file. */
  private final List<Long> runOffsets = new ArrayList<>();

  /** This field and {@code lastWritten} are null until the first run is written. */
  private Path file;

  private T lastWritten;

  private long weightInMemory;
  private boolean isSorted = true;

  /** Keeps up to five thousand in memory, which take 20 MB if all have the longest keys. */
  public SortedSpool(Class<T> type, Comparator<T> order) {
    this(type, order, DEFAULT_MAX_IN_MEMORY);
  }

  /**
   * A spool for records that differ much in size.
   *
   * @param weight the memory that a record takes, in units of 4 kB, and at least 1
   */
  public SortedSpool(
      Class<T> type, Comparator<T> order, ToIntFunction<T> weight, TempFiles tempFiles) {
    this(type, order, DEFAULT_MAX_IN_MEMORY, weight, tempFiles);
  }

  SortedSpool(Class<T> type, Comparator<T> order, int maxInMemory) {
    this(type, order, maxInMemory, _ -> 1, Spool::create);
  }

  private SortedSpool(
      Class<T> type,
      Comparator<T> order,
      int maxInMemory,
      ToIntFunction<T> weight,
      TempFiles tempFiles) {
    this.weight = weight;
    this.tempFiles = tempFiles;
    this.type = type;
    this.order = order;
    this.maxInMemory = maxInMemory;
  }

  /**
   * Adds an element. A failure is an {@link UncheckedIOException}, so that no caller mistakes it
   * for the failure of one file that it copies.
   */
  public void add(T element) {
    if (weightInMemory >= maxInMemory) {
      spill();
    }
    inMemory.add(element);
    isSorted = false;
    weightInMemory += weight.applyAsInt(element);
  }

  private void spill() {
    inMemory.sort(order);
    try {
      if (file == null) {
        file = tempFiles.create();
      }
      // Start a new run only if these records sort before the last one written, so that sorted
      // input stays a single run.
      if (lastWritten == null || order.compare(lastWritten, inMemory.get(0)) > 0) {
        runOffsets.add(Files.size(file));
      }
      try (Writer out = Files.newBufferedWriter(file, StandardOpenOption.APPEND)) {
        for (T element : inMemory) {
          out.write(JSON.writeValueAsString(element) + "\n");
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(
          new CommandFailure(
              "The list of objects cannot be written to %s (%s). Name another folder: JAVA_OPTS=-Djava.io.tmpdir=FOLDER"
                  .formatted(
                      System.getProperty("java.io.tmpdir"), CommandFailure.of(e).getMessage())));
    }
    lastWritten = Iterables.getLast(inMemory);
    inMemory.clear();
    weightInMemory = 0;
  }

  @Override
  public void forEach(Visitor<? super T> visitor) throws IOException {
    try (Closer closer = Closer.create()) {
      for (Iterator<T> elements = iterator(closer); elements.hasNext(); ) {
        visitor.visit(elements.next());
      }
    }
  }

  /** The elements in order. Add none until the closer is closed. */
  public PeekingIterator<T> iterator(Closer closer) throws IOException {
    // Sorting again would end the other iterators.
    if (!isSorted) {
      inMemory.sort(order);
      isSorted = true;
    }
    Queue<SortedRun<T>> runs =
        new PriorityQueue<>(
            Comparator.comparing((SortedRun<T> run) -> run.rest().peek(), order)
                .thenComparingInt(SortedRun::number));
    for (int number = 0; number <= runOffsets.size(); number++) {
      Iterator<T> elements =
          number < runOffsets.size() ? openSortedRun(number, closer) : inMemory.iterator();
      if (elements.hasNext()) {
        runs.add(new SortedRun<>(number, Iterators.peekingIterator(elements)));
      }
    }
    return Iterators.peekingIterator(
        new AbstractIterator<T>() {
          @Override
          protected T computeNext() {
            SortedRun<T> first = runs.poll();
            if (first == null) {
              return endOfData();
            }
            T element = first.rest().next();
            if (first.rest().hasNext()) {
              runs.add(first);
            }
            return element;
          }
        });
  }

  /** Parsing a time as text takes as long as the rest of a record. */
  private static final class TimeToNumbers extends StdConverter<Instant, long[]> {
    @Override
    public long[] convert(Instant time) {
      return new long[] {time.getEpochSecond(), time.getNano()};
    }
  }

  private static final class NumbersToTime extends StdConverter<long[], Instant> {
    @Override
    public Instant convert(long[] numbers) {
      return Instant.ofEpochSecond(numbers[0], numbers[1]);
    }
  }

  private record SortedRun<T>(int number, PeekingIterator<T> rest) {}

  private Iterator<T> openSortedRun(int runIndex, Closer closer) throws IOException {
    long end = runIndex + 1 < runOffsets.size() ? runOffsets.get(runIndex + 1) : Files.size(file);
    InputStream lines =
        closer.register(
            MoreFiles.asByteSource(file)
                .slice(runOffsets.get(runIndex), end - runOffsets.get(runIndex))
                .openStream());
    return JSON.readerFor(type).readValues(lines);
  }

  @Override
  public void close() throws IOException {
    if (file != null) {
      Files.deleteIfExists(file);
    }
  }
}
