package io.kittenfs.worker;

import io.kittenfs.cluster.local.LocalWorker;
import io.kittenfs.cluster.local.RelayedBody;
import io.kittenfs.error.KittenException;
import io.kittenfs.error.NotOwnerException;
import io.kittenfs.http.NonBlockingChannel;
import io.kittenfs.http.request.ByteRange;
import io.kittenfs.keys.KeyOperations;
import io.kittenfs.keys.PutOptions;
import io.kittenfs.keys.ReplayableBody;
import io.kittenfs.keys.ValueInfo;
import io.kittenfs.log.LogStatus;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.ValueSource;
import io.kittenfs.store.Listing;
import io.kittenfs.store.PageLimits;
import io.kittenfs.store.Store;
import io.kittenfs.store.blob.OpenValue;
import io.kittenfs.text.WireName;
import io.kittenfs.wire.GapsPage;
import io.kittenfs.wire.KeyReplica;
import io.kittenfs.wire.ListedKey;
import io.kittenfs.wire.ListingPage;
import io.kittenfs.wire.UsagePage;
import io.kittenfs.wire.feed.ChangeHints;
import io.kittenfs.wire.feed.EventPage;
import io.kittenfs.wire.feed.EventRequest;
import io.kittenfs.wire.feed.FeedPage;
import io.kittenfs.wire.feed.FeedRequest;
import io.kittenfs.worker.blobs.LocalReceiver;
import io.kittenfs.worker.cache.FileCache;
import io.kittenfs.worker.groups.Replica;
import io.kittenfs.worker.groups.Replicas;
import io.kittenfs.worker.links.DiskLatency;
import io.kittenfs.worker.links.PeerWatch;
import io.kittenfs.worker.registration.WorkerIdentity;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/**
 * Reads this worker's cluster keys from its copies. Safe for many threads.
 *
 * @param requests counts the requests for keys
 * @param files takes the files that other workers in this process replicate
 */
record KeysOfWorker(
    Replicas replicas,
    WorkerIdentity identity,
    LongAdder requests,
    PeerWatch peers,
    FileCache cache,
    DiskLatency disk,
    LocalReceiver files)
    implements LocalWorker {
  /**
   * How long a page of a list or of the feed is read. The node that asks takes a late page for a
   * silent disk, and waits as little as a second, so a slow disk must send shorter pages.
   */
  private static final Duration PAGE_TIME = Duration.ofMillis(250);

  @Override
  public boolean answersFor(int slot) {
    return replicas.anyAnswersFor(slot);
  }

  @Override
  public boolean knowsUnreachable(int worker) {
    return peers.isSilent(worker);
  }

  @Override
  public boolean hasCopyOf(int slot) {
    return replicas.withSlot(slot).isPresent();
  }

  @Override
  public CompletableFuture<Optional<NonBlockingChannel>> openBytes(
      Key key, ValueInfo version, ByteRange.Part part) {
    return !hasCopyOf(key.slot())
        ? cache.open(key, version, part)
        : CompletableFuture.completedFuture(
            version
                .digest()
                .flatMap(
                    digest -> replicas.findInStoreOf(key, store -> store.openFile(key, digest)))
                .map(file -> NonBlockingChannel.of(file.read(part.first(), part.length()))));
  }

  /**
   * Lets this worker's copy keep the body of an upload while it is forwarded to the leader. Empty
   * if there is no open replicated copy of the key's slot here, or if the disk has stalled, because
   * that would delay the upload.
   */
  @Override
  public Optional<RelayedBody> relay(Key key, PutOptions options, ReplayableBody body) {
    try {
      return replicas
          .withSlot(key.slot())
          .filter(copy -> copy.group().isReplicated() && !disk.hasStalled())
          .map(copy -> copy.keys().relay(key, options, body))
          .map(kept ->
              new RelayedBody(
                  body,
                  new ValueSource.Relayed(identity.uuid(), kept.name().hex()),
                  kept::write,
                  kept::close));
    } catch (KittenException e) {
      // The copy is closed.
      return Optional.empty();
    }
  }

  @Override
  public Optional<InputStream> open(ValueSource.Copied source) {
    return replicas
        .findInStoreOf(Key.of(source.key()), store -> store.blobs().openSource(source))
        .map(file -> range(file, source));
  }

  /**
   * Opens the range of the file that {@code source} names. The range is checked first, because a
   * read beyond the end of the file would be reported as damage.
   */
  private static InputStream range(OpenValue file, ValueSource.Copied source) {
    if (source.length() > file.metadata().size() - source.offset()) {
      file.close();
      throw KittenException.invalid("The source has only " + file.metadata().size() + " bytes.");
    }
    return Channels.newInputStream(file.read(source.offset(), source.length()));
  }

  @Override
  public KeyReplica explain(Key key, OptionalInt group) throws IOException {
    int slot = key.slot();
    Replica replica = group.isPresent() ? replicas.ofGroup(group) : replicas.forSlot(slot);
    boolean isShared = replica.group().isReplicated();
    return replica.call(store -> {
      Optional<Metadata> metadata =
          isShared && group.isPresent() ? store.metadataInThisCopy(key) : store.metadata(key);
      LogStatus log = store.logStatus();
      return new KeyReplica(
          identity.index().orElseThrow(),
          WireName.of(isShared ? log.role() : store.slots().status(slot).role()),
          store.slots().overview().epoch(slot),
          metadata.map(Metadata::etag).orElse(null),
          metadata.map(found -> found.digest().toString()).orElse(null),
          metadata.map(Metadata::size).orElse(null),
          isShared ? log.applied() : null,
          null,
          store
              .blobs()
              .hasFileOf(key)
              .filter(there -> isShared)
              .map(there -> there ? KeyReplica.Blob.PRESENT : KeyReplica.Blob.MISSING)
              .orElse(null));
    });
  }

  @Override
  public KeyOperations keys(int slot) {
    requests.increment();
    return replicas
        .forSlot(slot)
        .keys()
        .ofWorker(
            () ->
                identity
                    .index()
                    .orElseThrow(() -> new NotOwnerException(slot, 0, OptionalInt.empty())),
            replicas::linkableFiles);
  }

  @Override
  public boolean hasIndex(int worker) {
    return identity.hasIndex(worker);
  }

  @Override
  public ListingPage page(int group, ListScope scope, Optional<Key> after, int limit, long maxBytes)
      throws IOException {
    return replicas
        .ofGroup(OptionalInt.of(group))
        .call(store -> page(store, scope, after, limit, maxBytes));
  }

  /** A page of the keys of a store, in the form that other nodes receive. */
  static ListingPage page(
      Store store, ListScope scope, Optional<Key> after, int limit, long maxBytes) {
    PageLimits limits = new PageLimits(limit, maxBytes, PAGE_TIME);
    if (scope.coversHistory()) {
      return store.listHistory(scope, after, limits);
    }
    Listing listing = store.list(scope, after, limits);
    return new ListingPage(
        sortedListedKeys(store, listing, scope.listsKeptValues()),
        listing.next().map(Key::text).orElse(null),
        listing.slots());
  }

  private static List<ListedKey> sortedListedKeys(
      Store store, Listing listing, boolean listsDeletedKeys) {
    Stream<ListedKey> keys =
        Stream.concat(
            listing.entries().stream()
                .map(found ->
                    listsDeletedKeys
                        ? ListedKey.ofFormer(found, listing.held().contains(found.key()))
                        : ListedKey.of(
                            found, store.hasVersions(found.key()), store.isDamaged(found))),
            listing.unread().stream().map(ListedKey::withoutEntry));
    return listing.prefixes().isEmpty()
        ? keys.toList()
        : Stream.concat(keys, listing.prefixes().stream().map(ListedKey::ofPrefix))
            .sorted(Comparator.comparing(ListedKey::key))
            .toList();
  }

  @Override
  public UsagePage usage(int group, String firstBucket, int limit) throws IOException {
    return replicas
        .ofGroup(OptionalInt.of(group))
        .call(store -> store.buckets().usage(firstBucket, limit));
  }

  @Override
  public GapsPage gaps(int group, String prefix) throws IOException {
    return replicas.ofGroup(OptionalInt.of(group)).call(store -> store.buckets().gaps(prefix));
  }

  @Override
  public FeedPage changes(int group, FeedRequest request) throws IOException {
    return replicas
        .ofGroup(OptionalInt.of(group))
        .call(store -> store.feed().page(request, PAGE_TIME));
  }

  @Override
  public EventPage events(int group, EventRequest request) throws IOException {
    return replicas.ofGroup(OptionalInt.of(group)).call(store -> store.events().page(request));
  }

  @Override
  public CompletableFuture<ChangeHints> hints(int group, long afterLogIndex) throws IOException {
    return replicas.ofGroup(OptionalInt.of(group)).call(store -> store.feed().hints(afterLogIndex));
  }
}
