package io.kittenfs.worker;

import io.kittenfs.client.NodeStream;
import io.kittenfs.cluster.ClusterClient;
import io.kittenfs.cluster.KvRequest;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.error.PreconditionFailedException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Json;
import io.kittenfs.keys.ReplayableBody;
import io.kittenfs.model.Key;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.store.Listing;
import io.kittenfs.store.Store;
import io.kittenfs.store.blob.OpenValue;
import io.kittenfs.wire.KvProtocol;
import io.kittenfs.wire.ProblemDocument;
import io.kittenfs.worker.values.StoreAccess;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.eclipse.jetty.http.HttpDateTime;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves this worker's node-local keys into the cluster: {@code POST /adopt}. A key is created there
 * only if the cluster does not have it, and is then deleted here unless it has changed. To complete
 * an interrupted adoption, repeat the request: a key that the cluster has with the same value
 * counts as adopted. A key that the cluster refuses stays here and is listed in the answer. Safe
 * for use by many threads.
 */
final class Adoption {
  private static final Logger LOGGER = LoggerFactory.getLogger(Adoption.class);

  private static final int PAGE = 1000;
  private static final int PROBLEM_BYTES_MAX = 64 << 10;

  /** How far apart two expiry times may be and still count as the same. */
  private static final Duration SAME_TIME = Duration.ofSeconds(10);

  /** The status reported for a value that cannot be read on this worker. */
  private static final int UNREADABLE = ErrorCode.INTERNAL.status();

  /**
   * Too busy, unreachable, closed, outcome unknown, disk full: these concern the cluster, not one
   * key.
   */
  private static final Set<Integer> OF_THE_CLUSTER =
      Set.of(
          408,
          429,
          ErrorCode.NOT_OWNER.status(),
          ErrorCode.BAD_GATEWAY.status(),
          ErrorCode.UNAVAILABLE.status(),
          ErrorCode.OUTCOME_UNKNOWN.status(),
          ErrorCode.DISK_FULL.status());

  private final StoreAccess own;
  private final ClusterClient client;
  private final InstantSource clock;
  private final Lock lock = new ReentrantLock();

  Adoption(StoreAccess own, ClusterClient client, InstantSource clock) {
    this.own = own;
    this.client = client;
    this.clock = clock;
  }

  /** Answers {@code POST /adopt}. */
  void adopt(Exchange exchange) throws IOException {
    if (!lock.tryLock()) {
      throw new KittenException(
          ErrorCode.CONFLICT, "An adoption is running already. Wait until it ends.");
    }
    try {
      own.with(store -> Json.write(exchange, 200, adopt(store)));
    } finally {
      lock.unlock();
    }
  }

  private AdoptionReport adopt(Store store) throws IOException {
    AdoptionReport.Builder report = new AdoptionReport.Builder();
    Optional<Key> after = Optional.empty();
    do {
      Listing page = store.list("", after, PAGE);
      for (Metadata entry : page.entries()) {
        adopt(store, entry, report);
      }
      after = page.next();
    } while (after.isPresent());
    AdoptionReport adopted = report.build();
    LOGGER.info(
        "The cluster adopted {} node-local keys ({} bytes); {} conflicts, {} refusals",
        adopted.adopted(),
        adopted.bytes(),
        adopted.conflicts(),
        adopted.refusals());
    return adopted;
  }

  /** A key that cannot be adopted does not stop the others. */
  private void adopt(Store store, Metadata entry, AdoptionReport.Builder report)
      throws IOException {
    try {
      if (moveToCluster(store, entry.key())) {
        report.adopted(entry.size());
      } else if (store.metadata(entry.key()).isPresent()) {
        report.conflict(entry.key().text());
      }
    } catch (KeyRefusedException e) {
      report.refused(new AdoptionReport.Refused(entry.key().text(), e.status, e.getMessage()));
    }
  }

  /** Whether the key is in the cluster now, with the value that it had here. */
  private boolean moveToCluster(Store store, Key key) throws IOException, KeyRefusedException {
    Optional<OpenValue> found = read(store, key);
    if (found.isEmpty()) {
      return false;
    }
    try (OpenValue value = found.get()) {
      if (!create(value) && !isInCluster(value.metadata())) {
        return false;
      }
      String etag = value.metadata().etag();
      store.delete(key, new Precondition.Matches(List.of(etag)), false);
      return true;
    } catch (PreconditionFailedException replacedMeanwhile) {
      return false;
    }
  }

  private static Optional<OpenValue> read(Store store, Key key) throws KeyRefusedException {
    try {
      return store.get(key);
    } catch (KittenException e) {
      if (e.code() == ErrorCode.INTERNAL) {
        throw new KeyRefusedException(UNREADABLE, e.getMessage());
      }
      throw e;
    }
  }

  /** Whether the key was new to the cluster. */
  private boolean create(OpenValue value) throws IOException, KeyRefusedException {
    Metadata metadata = value.metadata();
    KvRequest request =
        KvRequest.of(
                "PUT",
                metadata.key(),
                metadata.expires().map(this::ttl).orElse(Map.of()),
                headers(metadata))
            .withBody(new OwnValue(value));
    try (NodeStream answer = client.send(request)) {
      return switch (answer.status()) {
        case 200, 201 -> true;
        case 412 -> false;
        default -> throw refusal(metadata.key(), answer);
      };
    }
  }

  /**
   * Returns the refusal of this key.
   *
   * @throws KittenException BAD_GATEWAY when the answer concerns the cluster, so that other keys
   *     would fail, too
   */
  private KeyRefusedException refusal(Key key, NodeStream answer) throws IOException {
    int status = answer.status();
    String detail = ProblemDocument.parse(answer.body().readNBytes(PROBLEM_BYTES_MAX)).detail();
    if (OF_THE_CLUSTER.contains(status)) {
      throw new KittenException(
          ErrorCode.BAD_GATEWAY,
          "The adoption stopped at the key "
              + key
              + ": status "
              + status
              + ". "
              + detail
              + " The keys before it are adopted; repeat the request for the others.");
    }
    return new KeyRefusedException(status, detail);
  }

  private static List<Map.Entry<String, String>> headers(Metadata metadata) {
    List<Map.Entry<String, String>> headers = new ArrayList<>();
    metadata
        .fields()
        .values()
        .forEach(
            (name, value) -> headers.add(Map.entry(name, RepresentationFields.inAscii(value))));
    headers.add(Map.entry("Repr-Digest", metadata.reprDigest()));
    headers.add(Map.entry("If-None-Match", "*"));
    headers.add(Map.entry(KvProtocol.RAW_BODY, "raw"));
    return headers;
  }

  private Map<String, String> ttl(Instant end) {
    long seconds = Duration.between(clock.instant(), end).toSeconds();
    return Map.of("ttl", Long.toString(Math.max(1, seconds)));
  }

  /** Whether the cluster has the same value and keeps it at least as long. */
  private boolean isInCluster(Metadata own) throws IOException, KeyRefusedException {
    try (NodeStream answer = client.send(KvRequest.of("HEAD", own.key()))) {
      if (answer.status() == ErrorCode.NOT_FOUND.status()) {
        return false;
      }
      if (answer.status() != 200) {
        throw refusal(own.key(), answer);
      }
      return own.reprDigest().equals(answer.header("Repr-Digest"))
          && lastsAsLong(own, answer.header("Expires"));
    }
  }

  private static boolean lastsAsLong(Metadata own, String expires) {
    if (expires == null) {
      return true;
    }
    Instant end = HttpDateTime.parse(expires).toInstant();
    return own.expires().filter(mine -> end.isAfter(mine.minus(SAME_TIME))).isPresent();
  }

  /** This key cannot be adopted; others may be. */
  private static final class KeyRefusedException extends Exception {
    private static final long serialVersionUID = 1L;

    private final int status;

    KeyRefusedException(int status, String detail) {
      super(detail);
      this.status = status;
    }
  }

  /** A node-local value as the body of a request, which can be sent again. */
  private static final class OwnValue extends ReplayableBody {
    private final OpenValue value;

    OwnValue(OpenValue value) {
      this.value = value;
    }

    @Override
    public long contentLength() {
      return value.metadata().size();
    }

    @Override
    public void writeTo(OutputStream out) throws IOException {
      value.writeTo(out, 0, contentLength());
    }
  }
}
