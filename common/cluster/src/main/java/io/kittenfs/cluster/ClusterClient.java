package io.kittenfs.cluster;

import io.kittenfs.cluster.local.LocalWorkers;
import io.kittenfs.cluster.local.NearestBytes;
import io.kittenfs.cluster.map.GroupMember;
import io.kittenfs.cluster.map.MapCache;
import io.kittenfs.cluster.map.UnreachableWorkers;
import io.kittenfs.error.KittenException;
import io.kittenfs.keys.GroupFeeds;
import io.kittenfs.keys.KeyOperations;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.bucket.StoreGaps;
import io.kittenfs.model.cluster.NodeAddress;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.ThreadShare;
import io.kittenfs.transport.NodeClient;
import io.kittenfs.transport.NodeStream;
import io.kittenfs.wire.KeyReplica;
import io.kittenfs.wire.UsagePage;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.io.Content;

/**
 * Sends requests to the owner of a key: the worker that leads the group of its slot. Corrects its
 * map when a worker refuses, and waits up to five seconds for moving slots and unreachable workers.
 * Never repeats a request that may have changed something. Safe for use by many threads.
 */
public final class ClusterClient {
  /** How long requests wait for moves to end, and for workers to restart. */
  public static final Duration TIMEOUT = Duration.ofSeconds(5);

  /**
   * The threads that all requests about many keys share. They are separate from the threads of the
   * HTTP server.
   */
  private static final int MANY_KEYS_THREADS = 64;

  private static final Duration INSPECT_TIMEOUT = Duration.ofSeconds(2);

  /**
   * The prefix that this node lists to check whether it can serve keys. Any prefix would do, but
   * one that has no keys is the fastest to list.
   */
  private static final ListScope PROBE_SCOPE = ListScope.of("kittenfs-probe/");

  private final KnownCluster cluster;
  private final OwnerClient ownerClient;
  private final FirstAttempt firstAttempt;
  private final SharedPuts sharedPuts;
  private final NodeClient client;
  private final LeaderSearch search;
  private final RetryPolicy retries;
  private final ServingCheck serving;
  private final NearestBytes nearestBytes;
  private final Executor manyKeysThreads;

  /**
   * A client of one cluster.
   *
   * @param client provides the connections, and the id of the cluster
   * @param maps the map of the cluster, which this client and others update
   * @param others the nodes to ask for the map besides the known workers, such as the master
   * @param local the workers in this process
   * @param down the workers that do not answer, which this client updates
   * @param jitter randomises the pauses between attempts
   */
  public ClusterClient(
      NodeClient client,
      MapCache maps,
      Supplier<List<NodeAddress>> others,
      LocalWorkers local,
      UnreachableWorkers down,
      Jitter jitter) {
    this(client, maps, others, local, down, jitter, TIMEOUT, new OwnerClient(client.http()));
  }

  ClusterClient(
      NodeClient client,
      MapCache maps,
      Supplier<List<NodeAddress>> others,
      LocalWorkers local,
      UnreachableWorkers down,
      Jitter jitter,
      Duration timeout,
      OwnerClient ownerClient) {
    this.client = client;
    this.retries = new RetryPolicy(timeout, jitter, client.http().scheduler());
    this.search = new LeaderSearch(scheduler());
    this.cluster = new KnownCluster(maps, client, others, local, down, jitter);
    this.ownerClient = ownerClient;
    this.firstAttempt = new FirstAttempt(client.http(), ownerClient, cluster);
    this.sharedPuts = new SharedPuts(firstAttempt, maps, scheduler());
    this.manyKeysThreads = new ThreadShare(scheduler().threads("many-keys"), MANY_KEYS_THREADS);
    this.nearestBytes = new NearestBytes(local, scheduler());
    this.serving =
        new ServingCheck(cluster, () -> new GroupPages(client, cluster, PROBE_SCOPE), scheduler());
  }

  /** Answers a request from the store of a worker in this process. */
  @FunctionalInterface
  public interface LocalHandler {
    /**
     * Answers the request for the worker with this index.
     *
     * @throws io.kittenfs.error.NotOwnerException when the slot is not here; nothing happened
     * @throws io.kittenfs.error.NotLeaderException when another member leads the slot's group;
     *     nothing happened
     * @throws KittenException UNAVAILABLE when the store takes no requests now; nothing happened,
     *     and no answer has begun
     */
    void answer(int worker) throws IOException;
  }

  /** Receives the response of a key's owner. */
  @FunctionalInterface
  public interface ResponseReceiver {
    /**
     * Receives the response, with any status. Must not block.
     *
     * @param body must be read to its end
     * @return completes with true once all of the response is taken
     */
    CompletableFuture<Boolean> take(int status, HttpFields fields, Content.Source body);
  }

  /**
   * Sends a request to the owner of its key once, without waiting.
   *
   * @param body the body of the request, used instead of its own; empty for none
   * @return completes with true once the response is taken; with false when the caller should
   *     continue with {@link #send}, since nothing happened or the request only reads;
   *     exceptionally when {@code answer} fails, or with OUTCOME_UNKNOWN when a write may have been
   *     stored
   */
  public CompletableFuture<Boolean> trySend(
      KvRequest request, byte[] body, ResponseReceiver answer) {
    return firstAttempt.send(request, body, answer);
  }

  /** The scheduler through which callers wait for other nodes. */
  public Scheduler scheduler() {
    return retries.scheduler();
  }

  LocalWorkers localWorkers() {
    return cluster.local();
  }

  ManyKeys manyKeys(KeyOperations singleKeyOperations, ManyKeys.LeaderBatchRunner leaders) {
    return new ManyKeys(singleKeyOperations, leaders, mapCache(), scheduler(), manyKeysThreads);
  }

  SharedPuts sharedPuts() {
    return sharedPuts;
  }

  NearestBytes nearestBytes() {
    return nearestBytes;
  }

  /** This node's cached map of the cluster. */
  public MapCache mapCache() {
    return cluster.maps();
  }

  /**
   * Sends a request to the owner of its key, or answers it here.
   *
   * @param handler answers it when the owner is in this process
   * @return the owner's response, with any status, which the caller closes; empty when the request
   *     was answered here
   * @throws KittenException UNAVAILABLE naming the worker when the owner cannot be reached, is
   *     known to be down or takes no requests, and nothing was stored; OUTCOME_UNKNOWN when a write
   *     may have been stored; what the body and {@code handler} throw
   * @throws IOException what {@code handler} throws
   */
  public Optional<NodeStream> send(KvRequest request, LocalHandler handler) throws IOException {
    return send(request, handler, () -> {});
  }

  /**
   * Sends a request to the owner of its key, or answers it here, like {@link #send(KvRequest,
   * LocalHandler)}. Runs {@code beforeWaiting} before the request waits for another node; that
   * action may throw to refuse the request.
   */
  Optional<NodeStream> send(KvRequest request, LocalHandler handler, Runnable beforeWaiting)
      throws IOException {
    return new RoutedCall(cluster, ownerClient, search, request, handler, new Deadline(retries))
        .run(beforeWaiting);
  }

  /** Inspects a key in the copy that a worker in this process holds. */
  @FunctionalInterface
  public interface LocalCopyInspector {
    /** Inspects the key on the worker with this index. */
    KeyReplica inspect(int worker) throws IOException;
  }

  /**
   * Asks all members of a replicated group in parallel what their copies have of a key, for two
   * seconds at most.
   *
   * @param group the id of the group
   * @param handler reads the copies in this process
   * @return the answers, by the index of the worker; for a worker that cannot be asked, a failure
   *     whose message gives the reason
   */
  public SortedMap<Integer, CompletableFuture<KeyReplica>> inspectCopies(
      int group, Key key, LocalCopyInspector handler) {
    SortedMap<Integer, CompletableFuture<KeyReplica>> copies = new TreeMap<>();
    for (GroupMember member : cluster.maps().members(group)) {
      copies.put(
          member.worker(),
          cluster.local().contains(member.worker())
              ? inspect(handler, member.worker())
              : inspect(member, group, key));
    }
    return copies;
  }

  private CompletableFuture<KeyReplica> inspect(GroupMember member, int group, Key key) {
    return cluster
        .downSince(member.worker(), member.address())
        .map(since -> new WorkerDownException(member.text(), since))
        .map(CompletableFuture::<KeyReplica>failedFuture)
        .orElseGet(() -> client.explain(member.address(), group, key, INSPECT_TIMEOUT));
  }

  private static CompletableFuture<KeyReplica> inspect(LocalCopyInspector handler, int worker) {
    try {
      return CompletableFuture.completedFuture(handler.inspect(worker));
    } catch (KittenException | IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /**
   * Lists the keys of all groups in order. Used by one thread.
   *
   * @param after the listing starts after this key; if it is a common prefix, after all keys with
   *     that prefix
   * @param expectedKeyCount roughly how many keys are wanted, so that no more are fetched
   */
  public ClusterListing list(ListScope scope, Optional<Key> after, int expectedKeyCount) {
    return new ClusterListing(
        new GroupPages(client, cluster, scope), after, expectedKeyCount, retries);
  }

  /**
   * Asks every group for its usage and returns the sum. Implements {@link
   * io.kittenfs.keys.ClusterKeys#usage}.
   */
  public UsagePage usage(String firstBucket, int limit) {
    return new AllGroups(client.http(), cluster, retries).usage(firstBucket, limit);
  }

  /**
   * Asks every group how far its history of the prefix reaches, and combines the answers.
   * Implements {@link io.kittenfs.keys.ClusterKeys#gaps}.
   */
  public StoreGaps gaps(String prefix) {
    return new AllGroups(client.http(), cluster, retries).gaps(prefix);
  }

  /** The check whether this node can serve keys. */
  public ServingCheck servingCheck() {
    return serving;
  }

  /** Returns a reader of the change feeds of all groups, which asks their leaders. */
  public GroupFeeds feeds() {
    return new LeaderFeeds(client.http(), cluster);
  }
}
