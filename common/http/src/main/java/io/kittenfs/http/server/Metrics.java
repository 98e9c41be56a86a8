package io.kittenfs.http.server;

import com.google.common.base.Suppliers;
import io.kittenfs.http.Exchange;
import io.prometheus.metrics.expositionformats.ExpositionFormatWriter;
import io.prometheus.metrics.expositionformats.ExpositionFormats;
import io.prometheus.metrics.instrumentation.jvm.JvmMetrics;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.IOException;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The metrics of a node, for Prometheus. Safe for use by many threads. */
final class Metrics {
  private final PrometheusRegistry registry = new PrometheusRegistry();
  private final RequestMetrics requests = new RequestMetrics();

  /** Made on first use, which keeps the start of a node short. */
  private final Supplier<ExpositionFormats> formats = Suppliers.memoize(this::initializeFormats);

  Metrics() {
    registry.register(requests);
  }

  /** The metrics of requests. */
  RequestMetrics requests() {
    return requests;
  }

  /** Adds other metrics. */
  void add(MultiCollector collector) {
    registry.register(collector);
  }

  private ExpositionFormats initializeFormats() {
    // The JVM metrics use the default registry: the library keeps each registry that it gets for
    // ever, and this node's registry would keep the whole node in memory.
    JvmMetrics.builder().register(PrometheusRegistry.defaultRegistry);
    add((MultiCollector) PrometheusRegistry.defaultRegistry::scrape);
    return ExpositionFormats.init();
  }

  /** Answers {@code GET /metrics}. */
  void write(Exchange exchange, JsonStatisticsMetrics figures) throws IOException {
    ExpositionFormatWriter wanted = formats.get().findWriter(exchange.header("Accept").orElse(""));
    // Prometheus may prefer Protocol Buffers, which are not available here, but also accepts text.
    ExpositionFormatWriter writer =
        wanted.isAvailable() ? wanted : formats.get().getPrometheusTextFormatWriter();
    exchange.begin(200, writer.getContentType());
    writer.write(
        exchange.output(),
        new MetricSnapshots(
            Stream.concat(registry.scrape().stream(), figures.collect().stream()).toList()));
  }
}
