package io.kittenfs.worker;

import com.google.common.collect.Maps;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.error.PreconditionFailedException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Json;
import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.keys.PutOptions;
import io.kittenfs.keys.ReplayableBody;
import io.kittenfs.model.Key;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.store.Listing;
import io.kittenfs.store.Store;
import io.kittenfs.store.blob.OpenValue;
import io.kittenfs.store.keys.StoreAccess;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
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

  private static final int KEYS_PER_PAGE = 1000;

  /** How far apart two expiry times may be and still count as the same. */
  private static final Duration EXPIRY_TOLERANCE = Duration.ofSeconds(10);

  /** The status reported for a value that cannot be read on this worker. */
  private static final int STATUS_OF_UNREADABLE_VALUE = ErrorCode.INTERNAL.status();

  private final StoreAccess nodeLocal;
  private final ClusterKeys keys;
  private final InstantSource clock;
  private final Lock lock = new ReentrantLock();

  Adoption(StoreAccess nodeLocal, ClusterKeys keys, InstantSource clock) {
    this.nodeLocal = nodeLocal;
    this.keys = keys;
    this.clock = clock;
  }

  /** Answers {@code POST /adopt}. */
  void adopt(Exchange exchange) throws IOException {
    if (!lock.tryLock()) {
      throw new KittenException(
          ErrorCode.CONFLICT, "An adoption is running already. Wait until it ends.");
    }
    try {
      nodeLocal.with(store -> Json.write(exchange, 200, adopt(store)));
    } finally {
      lock.unlock();
    }
  }

  private AdoptionReport adopt(Store store) {
    AdoptionReport.Builder report = new AdoptionReport.Builder();
    Optional<Key> after = Optional.empty();
    do {
      Listing page = store.list("", after, KEYS_PER_PAGE);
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

  /**
   * Moves one key into the cluster, and adds the result to the report. A refusal of this key is
   * only recorded, so that the adoption continues with the other keys.
   */
  private void adopt(Store store, Metadata entry, AdoptionReport.Builder report) {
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
  private boolean moveToCluster(Store store, Key key) throws KeyRefusedException {
    Optional<OpenValue> found = read(store, key);
    if (found.isEmpty()) {
      return false;
    }
    try (OpenValue value = found.get()) {
      if (!putInClusterIfAbsent(value) && !isInCluster(value.metadata())) {
        return false;
      }
      String etag = value.metadata().etag();
      store.delete(key, new Precondition.Matches(List.of(etag)), false);
      return true;
    } catch (PreconditionFailedException e) {
      // The value was replaced meanwhile.
      return false;
    }
  }

  private static Optional<OpenValue> read(Store store, Key key) throws KeyRefusedException {
    try {
      return store.get(key);
    } catch (KittenException e) {
      if (e.code() == ErrorCode.INTERNAL) {
        throw new KeyRefusedException(STATUS_OF_UNREADABLE_VALUE, e.getMessage());
      }
      throw e;
    }
  }

  /**
   * Stores the value in the cluster unless its key already exists there; returns whether it was
   * stored.
   */
  private boolean putInClusterIfAbsent(OpenValue value) throws KeyRefusedException {
    Metadata metadata = value.metadata();
    RepresentationFields fields =
        new RepresentationFields(
            Maps.transformValues(metadata.fields().values(), RepresentationFields::inAscii));
    try {
      PutOptions options =
          PutOptions.of(fields)
              .withChange(ChangeOptions.IF_ABSENT)
              .withTtl(metadata.expires().map(this::ttl))
              .withDigest(Optional.of(metadata.digest()));
      keys.put(metadata.key(), options, new NodeLocalValueBody(value));
      return true;
    } catch (PreconditionFailedException e) {
      return false;
    } catch (KittenException e) {
      throw refusal(metadata.key(), e);
    }
  }

  /**
   * Converts a failure of the cluster into an exception that skips only this key.
   *
   * @throws KittenException when the failure concerns the cluster, so that other keys would fail,
   *     too
   */
  private static KeyRefusedException refusal(Key key, KittenException failure) {
    return switch (failure.code()) {
      case UNAVAILABLE, OUTCOME_UNKNOWN ->
          throw adoptionStoppedException(failure.code(), key, failure);
      case REQUEST_TIMEOUT, BAD_GATEWAY, DISK_FULL ->
          throw adoptionStoppedException(ErrorCode.BAD_GATEWAY, key, failure);
      default -> new KeyRefusedException(failure.code().status(), failure.getMessage());
    };
  }

  private static KittenException adoptionStoppedException(
      ErrorCode code, Key key, KittenException failure) {
    return new KittenException(
        code,
        "The adoption stopped at the key "
            + key
            + ": status "
            + failure.code().status()
            + ". "
            + failure.getMessage()
            + " The keys before it are adopted; repeat the request for the others.",
        failure);
  }

  private Duration ttl(Instant expiry) {
    return Duration.ofSeconds(Math.max(1, Duration.between(clock.instant(), expiry).toSeconds()));
  }

  /** Whether the cluster has the same value and keeps it at least as long. */
  private boolean isInCluster(Metadata nodeLocal) throws KeyRefusedException {
    try {
      return keys.head(nodeLocal.key())
          .filter(there -> there.digest().equals(Optional.of(nodeLocal.digest())))
          .filter(
              there -> there.expires().map(end -> expiresNoLaterThan(nodeLocal, end)).orElse(true))
          .isPresent();
    } catch (KittenException e) {
      throw refusal(nodeLocal.key(), e);
    }
  }

  private static boolean expiresNoLaterThan(Metadata nodeLocal, Instant clusterExpiry) {
    return nodeLocal
        .expires()
        .filter(mine -> clusterExpiry.isAfter(mine.minus(EXPIRY_TOLERANCE)))
        .isPresent();
  }

  /** Thrown when one key cannot be adopted, for a reason that does not affect other keys. */
  private static final class KeyRefusedException extends Exception {
    private static final long serialVersionUID = 1L;

    private final int status;

    KeyRefusedException(int status, String detail) {
      super(detail);
      this.status = status;
    }
  }

  /** A node-local value as the body of a request, which can be sent again. */
  private static final class NodeLocalValueBody extends ReplayableBody {
    private final OpenValue value;

    NodeLocalValueBody(OpenValue value) {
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
