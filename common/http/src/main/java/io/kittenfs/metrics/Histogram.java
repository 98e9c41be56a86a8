package io.kittenfs.metrics;

import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A histogram for Prometheus. The library's own takes a tenth of the processor time of a {@code
 * GET}; with these adders the cost cannot be measured. Safe for use by many threads.
 */
public final class Histogram {
  private final Scale scale;
  private final LongAdder sum = new LongAdder();
  private final LongAdder[] buckets;

  /** The unit of the values, and the upper limits of the buckets. Immutable. */
  public static final class Scale {
    /** Nanoseconds, reported in seconds. */
    public static final Scale DURATIONS =
        new Scale(
            1e9, 0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10,
            60);

    /** Numbers of things. */
    public static final Scale COUNTS =
        new Scale(1, IntStream.rangeClosed(0, 10).mapToDouble(power -> 1 << power).toArray());

    private final double valuesPerReportedUnit;
    private final double[] reportedUpperBounds;
    private final long[] rawUpperBounds;

    private Scale(double valuesPerReportedUnit, double... reportedUpperBounds) {
      this.valuesPerReportedUnit = valuesPerReportedUnit;
      this.reportedUpperBounds =
          DoubleStream.concat(
                  Arrays.stream(reportedUpperBounds), DoubleStream.of(Double.POSITIVE_INFINITY))
              .toArray();
      this.rawUpperBounds =
          Arrays.stream(this.reportedUpperBounds)
              .mapToLong(bound -> (long) (bound * valuesPerReportedUnit))
              .toArray();
    }

    /**
     * Estimates a percentile: returns the upper bound of the bucket that contains it, in the unit
     * that is reported to Prometheus. Returns 0 if there are no values, and the highest finite
     * bound if the percentile lies beyond it.
     *
     * @param counts how many values are in each bucket
     * @param quantile from 0 to 1
     */
    public double percentile(List<Long> counts, double quantile) {
      double left = quantile * counts.stream().mapToLong(Long::longValue).sum();
      int bucket = 0;
      while (bucket < counts.size() && (left > counts.get(bucket) || counts.get(bucket) == 0)) {
        left -= counts.get(bucket);
        bucket++;
      }
      return bucket == counts.size()
          ? 0
          : reportedUpperBounds[Math.min(bucket, reportedUpperBounds.length - 2)];
    }
  }

  /** An empty histogram. */
  public Histogram(Scale scale) {
    this.scale = scale;
    this.buckets =
        Stream.generate(LongAdder::new)
            .limit(scale.rawUpperBounds.length)
            .toArray(LongAdder[]::new);
  }

  /** Counts a value, in the unit of the scale. */
  public void add(long value) {
    int bucket = 0;
    while (value > scale.rawUpperBounds[bucket]) {
      bucket++;
    }
    buckets[bucket].increment();
    sum.add(value);
  }

  /** How many values are in each bucket. */
  public List<Long> counts() {
    return Stream.of(buckets).map(LongAdder::sum).toList();
  }

  /** The current counts, for Prometheus. */
  public HistogramDataPointSnapshot snapshot(Labels labels) {
    return HistogramDataPointSnapshot.builder()
        .labels(labels)
        .classicHistogramBuckets(
            ClassicHistogramBuckets.of(
                scale.reportedUpperBounds,
                Arrays.stream(buckets).mapToLong(LongAdder::sum).toArray()))
        .sum(sum.sum() / scale.valuesPerReportedUnit)
        .build();
  }
}
