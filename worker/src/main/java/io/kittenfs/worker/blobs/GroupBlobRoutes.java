package io.kittenfs.worker.blobs;

import static io.kittenfs.error.KittenException.invalid;

import com.google.common.hash.HashCode;
import com.google.common.io.BaseEncoding;
import io.kittenfs.cluster.local.LocalWorkers;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Json;
import io.kittenfs.http.JsonBodies;
import io.kittenfs.http.Query;
import io.kittenfs.http.server.Routes;
import io.kittenfs.kv.request.NamedIds;
import io.kittenfs.log.LogPosition;
import io.kittenfs.model.ValueSource;
import io.kittenfs.store.SharedBlobs;
import io.kittenfs.store.Store;
import io.kittenfs.store.blob.BlobContent;
import io.kittenfs.store.blob.BlobReader;
import io.kittenfs.store.blob.LinkableFiles;
import io.kittenfs.store.keys.StoreAccess;
import io.kittenfs.store.transfer.StoreSnapshot;
import io.kittenfs.store.value.BlobId;
import io.kittenfs.transport.Endpoints;
import io.kittenfs.wire.cluster.CommandCount;
import io.kittenfs.worker.groups.ReplicaReports;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;

/**
 * The routes by which the other members of a replicated group read this worker's copy: files of
 * large values, all rows, the number of commands and the state. They answer 404 if this worker has
 * no copy of the group. Only joining parts calls another node, to fetch a file, and the route that
 * sends a file calls none. So nodes cannot wait for each other in a circle. Safe for many threads.
 */
public final class GroupBlobRoutes {
  private static final int SHA256_DIGITS = 64;

  /** Enough for 10,000 parts. */
  private static final int MAX_LIST_BYTES = 2 << 20;

  private final IntFunction<StoreAccess> copies;
  private final LocalWorkers local;
  private final Function<ValueSource.Copied, Optional<LinkableFiles>> onSameDisk;

  /**
   * @param copies returns this worker's copy of a group by the group's id, or refuses
   * @param onSameDisk finds the files of this worker that a copy operation can link
   */
  public GroupBlobRoutes(
      IntFunction<StoreAccess> copies,
      LocalWorkers local,
      Function<ValueSource.Copied, Optional<LinkableFiles>> onSameDisk) {
    this.onSameDisk = onSameDisk;
    this.local = local;
    this.copies = copies;
  }

  /** Adds the routes. */
  public void addTo(Routes routes) {
    routes
        .put("/local/groups/{group}/blobs/{id}", this::receive, "size", "sha256")
        .put(
            "/local/groups/{group}/blobs/{id}/growing",
            this::receiveWhileBeingWritten,
            "size",
            "crc")
        .post("/local/groups/{group}/blobs/{id}/relayed", this::takeRelayedUpload, "size", "sha256")
        .post("/local/groups/{group}/blobs/{id}/copied", this::copyLocally, "size", "sha256")
        .post("/local/groups/{group}/blobs/{id}/joined", this::joinParts, "size", "sha256")
        .get("/local/groups/{group}/blobs/{id}", this::send)
        .delete("/local/groups/{group}/blobs/{id}", this::discard)
        .delete("/local/groups/{group}/kept", this::purgeUndoValues, "up_to")
        .get("/local/groups/{group}/copy", this::sendRows)
        .serve(Endpoints.COMMANDS, this::sendCommandCount)
        .get("/local/groups/{group}/status", this::status);
  }

  /**
   * Receives a file: 204 when it is durable, 409 while another request is sending it, 502 when the
   * bytes have another size or digest, 507 when the disk is nearly full.
   */
  private void receive(Exchange exchange) throws IOException {
    StoreAccess copy = copyOfRequestedGroup(exchange);
    BlobContent blob = content(exchange);
    if (exchange.contentLength() >= 0 && exchange.contentLength() != blob.size()) {
      throw invalid("The length of the body is not that of the parameter ?size=.");
    }
    copy.with(
        store -> store.blobs().incoming().receive(blob, () -> untilClosing(copy, exchange.body())));
    exchange.status(204);
  }

  /**
   * Receives a file that the leader is still writing, with the same responses as {@link #receive}.
   * The file's digest follows its bytes in the body, and is a CRC with {@code ?crc}. {@code ?size=}
   * is 0 if the size is unknown.
   */
  private void receiveWhileBeingWritten(Exchange exchange) throws IOException {
    StoreAccess copy = copyOfRequestedGroup(exchange);
    BlobId id = id(exchange);
    long size = exchange.query().requiredNumber("size", 0);
    boolean hasSha256 = !exchange.query().flag("crc");
    copy.with(store ->
        store
            .blobs()
            .incoming()
            .receiveGrowing(
                id, hasSha256, size, () -> untilClosing(copy, exchange.body()), Optional.empty()));
    exchange.status(204);
  }

  /**
   * Wraps the bytes of a file, so that reading fails once the copy is closing. A transfer may take
   * hours, and must not keep the copy from closing.
   */
  static InputStream untilClosing(StoreAccess copy, InputStream file) {
    return new FilterInputStream(file) {
      @Override
      public int read(byte[] bytes, int offset, int length) throws IOException {
        // This empty use of the store throws once the copy is closing, which ends the transfer.
        copy.with(store -> {});
        return super.read(bytes, offset, length);
      }
    };
  }

  private void takeRelayedUpload(Exchange exchange) throws IOException {
    createFromLocalSource(
        exchange,
        ValueSource.Relayed.class,
        (blobs, blob, source) -> blobs.incoming().takeRelayed(blob, id(source.name())));
  }

  private void copyLocally(Exchange exchange) throws IOException {
    createFromLocalSource(
        exchange,
        ValueSource.Copied.class,
        (blobs, blob, source) -> {
          if (onSameDisk
              .apply(source)
              .filter(LinkableFiles::isIntact)
              .filter(files -> blobs.incoming().link(blob, files))
              .isPresent()) {
            return true;
          }
          try (InputStream bytes = local.open(source).orElse(null)) {
            if (bytes != null) {
              blobs.incoming().receive(blob, () -> bytes);
            }
            return bytes != null;
          } catch (IOException e) {
            // The source is damaged, which its own copy reports and repairs.
            return false;
          }
        });
  }

  private void joinParts(Exchange exchange) throws IOException {
    createFromLocalSource(
        exchange,
        ValueSource.Joined.class,
        (blobs, blob, source) -> {
          source.parts().forEach(part -> id(part.name()));
          return blobs.join(blob, source.parts().stream().map(BlobContent::of).toList());
        });
  }

  private interface BlobMaker<T> {
    boolean make(SharedBlobs blobs, BlobContent blob, T source) throws IOException;
  }

  /**
   * Creates a file from data that is already on this machine, and that the request's body names.
   * Answers 204 when the file is durable, and 409 when the leader must send its bytes instead.
   */
  private <T> void createFromLocalSource(Exchange exchange, Class<T> sourceType, BlobMaker<T> maker)
      throws IOException {
    StoreAccess copy = copyOfRequestedGroup(exchange);
    BlobContent blob = content(exchange);
    T source =
        JsonBodies.read(exchange, sourceType, MAX_LIST_BYTES, "Send the source of the file.");
    if (!copy.call(store -> maker.make(store.blobs(), blob, source))) {
      throw new KittenException(
          ErrorCode.CONFLICT, "This disk cannot make this file. Send the whole value.");
    }
    exchange.status(204);
  }

  private static BlobContent content(Exchange exchange) {
    return new BlobContent(
        id(exchange), sha256(exchange), exchange.query().requiredNumber("size", 1));
  }

  /**
   * Sends a file, or {@code ?offset=&length=} of it: 404 when it is not here, 410 when this copy
   * has applied the log entry {@code ?term=&index=} and no record refers to the file any more.
   */
  private void send(Exchange exchange) throws IOException {
    StoreAccess copy = copyOfRequestedGroup(exchange);
    BlobId id = id(exchange);
    Optional<LogPosition> named = entryInQuery(exchange.query());
    copy.with(store -> send(exchange, store, id, named));
  }

  private static void send(
      Exchange exchange, Store store, BlobId id, Optional<LogPosition> referringEntry)
      throws IOException {
    try (BlobReader file =
        store.blobs().open(id).orElseThrow(() -> missingBlobException(store, id, referringEntry))) {
      long offset = exchange.query().wholeNumber("offset").orElse(0L);
      long length = exchange.query().wholeNumber("length").orElse(file.size() - offset);
      if (offset > file.size() || length > file.size() - offset) {
        throw invalid("The file has only " + file.size() + " bytes.");
      }
      file.select(offset, length);
      exchange.status(200);
      exchange.header("Content-Type", "application/octet-stream");
      exchange.header("Content-Length", Long.toString(length));
      file.stream().transferTo(exchange.stream());
    }
  }

  private static KittenException missingBlobException(
      Store store, BlobId id, Optional<LogPosition> referringEntry) {
    return referringEntry.filter(entry -> store.blobs().hasDropped(id, entry)).isPresent()
        ? new KittenException(
            ErrorCode.GONE, "No record refers to the file " + id.hex() + " any more.")
        : new KittenException(
            ErrorCode.NOT_FOUND, "This disk does not have the file " + id.hex() + ".");
  }

  private void discard(Exchange exchange) throws IOException {
    StoreAccess copy = copyOfRequestedGroup(exchange);
    BlobId id = id(exchange);
    copy.with(store -> store.blobs().discard(id));
    exchange.status(204);
  }

  /** Erases the values that are kept for undo, for a member that needs their space. */
  private void purgeUndoValues(Exchange exchange) throws IOException {
    StoreAccess copy = copyOfRequestedGroup(exchange);
    long upTo = exchange.query().requiredNumber("up_to", 0);
    copy.with(store -> store.purgeUndoValues(upTo));
    exchange.status(202);
  }

  /** Sends a snapshot of all rows, followed by their number and digest. */
  private void sendRows(Exchange exchange) throws IOException {
    copyOfRequestedGroup(exchange)
        .with(store -> {
          if (!store.role().leads()) {
            throw new KittenException(
                ErrorCode.UNAVAILABLE, "This disk does not answer for the disk set.");
          }
          try (StoreSnapshot snapshot = store.snapshot()) {
            exchange.status(200);
            exchange.header("Content-Type", "application/octet-stream");
            snapshot.writeRows(exchange.stream());
          }
        });
  }

  /**
   * Returns how many commands the leader has. A copy with as many has everything that was
   * acknowledged before it asked. Waits for a majority of the members if the leader cannot be sure
   * that it still leads.
   */
  private void sendCommandCount(Exchange exchange) throws IOException {
    copyOfRequestedGroup(exchange)
        .with(store ->
            Endpoints.COMMANDS.reply(exchange, new CommandCount(store.acknowledgedCommands())));
  }

  private void status(Exchange exchange) throws IOException {
    int group = NamedIds.groupInPath(exchange);
    copyOfRequestedGroup(exchange)
        .with(store -> Json.write(exchange, 200, ReplicaReports.status(group, store)));
  }

  private StoreAccess copyOfRequestedGroup(Exchange exchange) {
    return copies.apply(NamedIds.groupInPath(exchange));
  }

  private static BlobId id(Exchange exchange) {
    return id(exchange.pathParameter("id"));
  }

  private static BlobId id(String id) {
    if (id == null || !BlobId.isHex(id)) {
      throw invalid("The name of a file must be " + BlobId.BYTES + " lower-case hex digits.");
    }
    return new BlobId(id);
  }

  private static HashCode sha256(Exchange exchange) {
    String digits = exchange.query().get("sha256").orElse("");
    if (digits.length() != SHA256_DIGITS || !BaseEncoding.base16().lowerCase().canDecode(digits)) {
      throw invalid("The parameter ?sha256= must be " + SHA256_DIGITS + " lower-case hex digits.");
    }
    return HashCode.fromString(digits);
  }

  /** The log entry at which a record referred to the file; empty when the request names none. */
  private static Optional<LogPosition> entryInQuery(Query query) {
    if (query.get("term").isEmpty() && query.get("index").isEmpty()) {
      return Optional.empty();
    }
    Optional<LogPosition> entry =
        query
            .wholeNumber("term")
            .flatMap(term -> query.wholeNumber("index").map(index -> new LogPosition(term, index)));
    if (entry.isEmpty()) {
      throw invalid("The parameters ?term= and ?index= must both be numbers, 0 or higher.");
    }
    return entry;
  }
}
