package io.kittenfs.machine;

import io.kittenfs.files.FileSystems;
import io.kittenfs.http.server.ListeningPort;
import io.kittenfs.http.server.Port;
import io.kittenfs.http.settings.HttpSettings;
import io.kittenfs.leveldb.Engine;
import io.kittenfs.leveldb.EngineChoice;
import io.kittenfs.model.event.WebhookTarget;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tls.NodeTls;
import io.kittenfs.transport.Connections;
import io.kittenfs.transport.HttpWebhook;
import io.kittenfs.transport.Webhook;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.UUID;
import java.util.random.RandomGenerator;

/** The machine of one process: the real one, or a simulated one. Thread-safe. */
public interface Machine {
  /** The monotonic clock and the threads of this machine. */
  Scheduler scheduler();

  /** Ends the timer and the idle threads of this machine, after all its nodes were closed. */
  default void releaseThreads() {}

  /** Randomness for ids, names and pauses; not for secrets. */
  RandomGenerator random();

  /** A random UUID, of version 4. */
  default UUID newUuid() {
    return new UUID(
        (random().nextLong() & ~0xf000L) | 0x4000L, (random().nextLong() >>> 2) | Long.MIN_VALUE);
  }

  /**
   * Opens the port on which a node listens. Fails with the same exceptions as {@link
   * ListeningPort#open}.
   */
  Port listen(HttpSettings settings);

  /**
   * New connections to other nodes.
   *
   * @param tls decides which certificates of other nodes to trust
   */
  Connections connect(NodeTls tls);

  /** The engine for the databases in a data directory; throws as {@link Engine#choose} does. */
  Engine engine(EngineChoice choice, Path data) throws IOException;

  /** The file systems of its data directories. */
  default FileSystems fileSystems() {
    return FileSystems.OF_SYSTEM;
  }

  /** The client that posts events to a receiver. */
  default Webhook webhook(WebhookTarget target, InstantSource clock) {
    return new HttpWebhook(target, clock);
  }

  /** The most events that may wait for webhooks. Each takes about a kilobyte. */
  default long maxWaitingEvents() {
    return 1_000_000;
  }
}
