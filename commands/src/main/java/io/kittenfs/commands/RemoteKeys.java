package io.kittenfs.commands;

import com.google.common.base.Strings;
import com.google.common.hash.HashCode;
import com.google.common.primitives.Longs;
import io.kittenfs.api.ListingEntry;
import io.kittenfs.api.internal.KeyPage;
import io.kittenfs.api.internal.NodeInfo;
import io.kittenfs.client.Body;
import io.kittenfs.client.KittenClient;
import io.kittenfs.client.KittenClientException;
import io.kittenfs.client.Value;
import io.kittenfs.client.internal.Call;
import io.kittenfs.client.internal.NodeCheck;
import io.kittenfs.client.internal.Transport;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.keys.ValueHeaders;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.history.GivenTimes;
import io.kittenfs.wire.BucketInfo;
import io.kittenfs.wire.FolderTotals;
import io.kittenfs.wire.KvProtocol;
import io.kittenfs.wire.cluster.WorkerStatus;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The client as commands use it: each failure is a {@link CommandFailure}. Thread-safe. */
public final class RemoteKeys {

  public static final int PAGE_SIZE = 1_000;
  private static final String SHA256_PREFIX = "sha-256:";

  private final ClusterVariables variables;
  private final CommandRetries retries;
  private final Transport nodeTransport;
  private final KittenClient client;
  private final boolean hasPartialLists;
  private final String deletion = UUID.randomUUID().toString();

  /**
   * Connects to the cluster that {@code KITTEN_URL}, {@code KITTEN_TOKEN} and {@code KITTEN_TLS_CA}
   * name, whatever version it runs.
   */
  public RemoteKeys(Map<String, String> environment) throws IOException {
    this(CommandContext.ofProcess(environment), false, message -> {}, NodeCheck.NONE);
  }

  /** As {@link #RemoteKeys(Map)}, for long work that outlasts overload and elections. */
  public static RemoteKeys patient(CommandContext context) throws IOException {
    return new RemoteKeys(context, true, _ -> {}, NodeCheck.NONE);
  }

  /**
   * Connects to the cluster that the variables of a command's context name, and refuses a server
   * that is too old.
   *
   * @param isPatient see {@link CommandRetries}
   */
  RemoteKeys(CommandContext context, boolean isPatient, Consumer<String> messages)
      throws IOException {
    this(context, isPatient, messages, new ServerVersionCheck());
  }

  private RemoteKeys(
      CommandContext context, boolean isPatient, Consumer<String> messages, NodeCheck check)
      throws IOException {
    retries = new CommandRetries(context.pause(), isPatient, messages);
    variables = ClusterVariables.read(context.environment());
    nodeTransport = variables.connect(context, retries, check);
    client = new KittenClient(nodeTransport);
    hasPartialLists = false;
  }

  private RemoteKeys(RemoteKeys connected, boolean hasPartialLists) {
    variables = connected.variables;
    retries = connected.retries;
    nodeTransport = connected.nodeTransport;
    client = connected.client;
    this.hasPartialLists = hasPartialLists;
  }

  /** The same connection, with lists that leave out the disks that do not answer. */
  public RemoteKeys withPartialLists() {
    return new RemoteKeys(this, true);
  }

  /** Requests a page of a list of keys or histories. */
  public <T> T askForPage(Call call, Class<T> type) throws IOException {
    return askWithRetries(
        hasPartialLists ? call.with(KvProtocol.PARTIAL_PARAMETER, true) : call, type);
  }

  /**
   * A key in a list, with the properties of its value.
   *
   * @param digest the SHA-256 of the value as hex digits. A part of an upload may have another kind
   *     of digest instead, prefixed with the algorithm's name and a colon
   * @param version the version id, if the entry may stand for an old version; null for the current
   *     value
   */
  public record Entry(
      String key, long size, String etag, String digest, GivenTimes times, String version) {
    /** Whether its value has the SHA-256 in this {@code Repr-Digest}. */
    public boolean hasDigest(String reprDigestHeader) {
      return !digest.contains(":")
          && Metadata.reprDigestOf(HashCode.fromString(digest)).equals(reprDigestHeader);
    }

    /** A request for its value. */
    public Call call(String method) {
      return version == null ? Call.ofKey(method, key) : Call.ofVersion(method, key, version);
    }

    /** Converts this entry to the form that a {@link SortedSpool} can write as JSON. */
    public JsonEntry toJsonEntry() {
      return new JsonEntry(
          key,
          size,
          etag,
          digest,
          times.modified().orElse(null),
          times.expires().orElse(null),
          version);
    }
  }

  /** An {@link Entry} as JSON, in which a missing time is null. */
  public record JsonEntry(
      String key,
      long size,
      String etag,
      String digest,
      Instant modifiedAt,
      Instant expiresAt,
      String version) {

    public Entry entry() {
      return new Entry(
          key,
          size,
          etag,
          digest,
          new GivenTimes(Optional.ofNullable(modifiedAt), Optional.ofNullable(expiresAt)),
          version);
    }
  }

  /** Receives the keys of a list one by one. */
  public interface EntryVisitor {
    void read(Entry entry) throws IOException;
  }

  /** Passes a key and all keys below it to a reader, as {@link #walk} does. */
  public interface Walker {
    void walk(String key, EntryVisitor reader) throws IOException;
  }

  /** The URL of a percent-encoded path on the node that answered last. */
  public String urlOnLastAnsweringNode(String encodedPath) {
    return nodeTransport.url(encodedPath);
  }

  /**
   * The file of {@code KITTEN_TLS_CA} with the certificate authorities, if the user has named one.
   */
  public Optional<Path> trustedCaFile() {
    return variables.authorities();
  }

  boolean hasWritten() {
    return nodeTransport.hasWritten();
  }

  public boolean hasToken() {
    return variables.addresses().authorization().isPresent();
  }

  /** Runs an operation of the public client. */
  public <T> T withClient(Function<KittenClient, T> operation) throws CommandFailure {
    return runTranslatingFailure(() -> operation.apply(client));
  }

  private static <T> T runTranslatingFailure(Supplier<T> request) throws CommandFailure {
    try {
      return request.get();
    } catch (KittenClientException e) {
      throw CommandFailure.of(e);
    }
  }

  /**
   * Lists all keys with this prefix in ascending order. Requests page after page, so the reader may
   * be slow.
   */
  public void list(String prefix, EntryVisitor reader) throws IOException {
    list(prefix, Map.of(), listed -> reader.read(entry(listed)));
  }

  /** As {@link #list(String, EntryVisitor)}, with whole entries and further query parameters. */
  public void list(
      String prefix, Map<String, String> parameters, Sequence.Visitor<? super ListingEntry> reader)
      throws IOException {
    Optional<String> after = Optional.empty();
    do {
      KeyPage page = page(prefix, after, parameters);
      for (ListingEntry entry : page.keys()) {
        reader.visit(entry);
      }
      after = Optional.ofNullable(page.next());
    } while (after.isPresent());
  }

  /**
   * One page of the keys with this prefix.
   *
   * @param after the {@code next} of the previous page
   * @param parameters further query parameters
   */
  public KeyPage page(String prefix, Optional<String> after, Map<String, String> parameters)
      throws IOException {
    Call first =
        Call.of("GET", "/kv").with("prefix", prefix).with("limit", PAGE_SIZE).withAll(parameters);
    return askForPage(after.map(key -> first.with("after", key)).orElse(first), KeyPage.class);
  }

  /** Stores a value with these headers. */
  public void put(String key, Body body, Map<String, String> headers, GivenTimes times)
      throws IOException {
    put(Call.ofKey("PUT", key).withHeaders(headers), body, times);
  }

  /** Stores a value with any request, such as one for another route. */
  public void put(Call callWithoutBody, Body body, GivenTimes times) throws IOException {
    runTranslatingFailure(
        () -> nodeTransport.put(callWithoutBody.withAll(times.parameters()), body, Void.class));
  }

  /**
   * Copies a version of a value within the cluster.
   *
   * @param times of the copy; where they are empty, it is new and never expires
   */
  public void copy(Entry source, String key, Map<String, String> conditions, GivenTimes times)
      throws IOException {
    Call copy =
        Call.ofCopy(source.key(), key)
            .withHeaders(conditions)
            .withHeaders(Map.of("Kitten-Copy-If-Match", source.etag()))
            .withHeaders(
                source.version() == null
                    ? Map.of()
                    : Map.of("Kitten-Copy-Version", source.version()))
            .withAll(times.parameters());
    copy(copy);
  }

  /** Sends a request that copies a value within the cluster, and so may take long. */
  public void copy(Call call) throws IOException {
    runTranslatingFailure(() -> nodeTransport.copy(call, Void.class));
  }

  /**
   * Whether the token may choose the modification time when it stores this key. A {@code
   * safe_write} token may not. The check sends a write whose condition never holds, so it changes
   * nothing.
   */
  public boolean maySetModified(String key) throws IOException {
    GivenTimes any = new GivenTimes(Optional.of(Instant.EPOCH), Optional.empty());
    try {
      put(key, Body.of(""), Map.of("If-Match", "\"none\""), any);
    } catch (CommandFailure e) {
      if (!e.hasStatusOf(ErrorCode.FORBIDDEN) && !e.hasStatusOf(ErrorCode.PRECONDITION_FAILED)) {
        throw e;
      }
      return !e.hasStatusOf(ErrorCode.FORBIDDEN);
    }
    throw new CommandFailure(nodeTransport.url("/") + " ignores If-Match. Check KITTEN_URL.");
  }

  /** Deletes a key if it still has this version. */
  public void delete(Entry version) throws IOException {
    send(Call.ofKey("DELETE", version.key()).withHeaders(Map.of("If-Match", version.etag())))
        .close();
  }

  /**
   * Restores the version with the given id or, without an id, the newest former value. Returns
   * whether the key also has an older held value.
   */
  public boolean undo(String key, Optional<String> version) throws IOException {
    try (Value answer =
        send(
            Call.of("POST", "/kv:undo")
                .with("key", key)
                .withAll(
                    version
                        .map(id -> Map.of(KvProtocol.VERSION_PARAMETER, id))
                        .orElse(Map.of())))) {
      return answer.header(KvProtocol.OLDER_HELD_HEADER).filter("true"::equals).isPresent();
    }
  }

  /** Lists a key and all keys below it, but not those whose names only begin like it. */
  public void walk(String key, EntryVisitor reader) throws IOException {
    String folder = folder(key);
    if (!folder.equals(key)) {
      try {
        Optional<Entry> itself = find(key);
        if (itself.isPresent()) {
          reader.read(itself.get());
        }
      } catch (CommandFailure e) {
        // The token may have rights only for the folder, and none for the key of that name.
        if (!e.hasStatusOf(ErrorCode.FORBIDDEN)) {
          throw e;
        }
      }
    }
    list(folder, reader);
  }

  /** The entry of a key. Uses a listing, because a 404 may also come from a proxy. */
  public Optional<Entry> find(String key) throws IOException {
    return page(key, Optional.empty(), Map.of("limit", "1")).keys().stream()
        .map(RemoteKeys::entry)
        .filter(entry -> entry.key().equals(key))
        .findAny();
  }

  /**
   * Whether a key exists. Tries a HEAD request first, which is faster, and falls back to {@link
   * #find} if that fails.
   */
  public boolean exists(String key) throws IOException {
    try {
      send("HEAD", key).close();
      return true;
    } catch (CommandFailure e) {
      return find(key).isPresent();
    }
  }

  /** Whether no key has this prefix. */
  public boolean isEmpty(String prefix) throws IOException {
    return page(prefix, Optional.empty(), Map.of("limit", "1")).keys().isEmpty();
  }

  /** Whether a key with this prefix meets a condition. Lists only up to the first that does. */
  public boolean hasAny(String prefix, Predicate<String> condition) throws IOException {
    Optional<String> after = Optional.empty();
    do {
      KeyPage page = page(prefix, after, Map.of("salvage", "true"));
      if (page.keys().stream().map(ListingEntry::key).anyMatch(condition)) {
        return true;
      }
      after = Optional.ofNullable(page.next());
    } while (after.isPresent());
    return false;
  }

  /** The prefix of all keys below a folder. */
  public static String folder(String key) {
    return key.isEmpty() || key.endsWith("/") ? key : key + "/";
  }

  /**
   * Converts an entry of a listing or of the feed. Fields that a damaged record lacks become empty
   * text.
   */
  public static Entry entry(ListingEntry listed) {
    return entry(listed, null);
  }

  /** Converts the entry of the version with this id; null for the present value. */
  public static Entry entry(ListingEntry listed, String version) {
    String digest = Strings.nullToEmpty(listed.digest());
    return new Entry(
        listed.key(),
        listed.size(),
        Strings.nullToEmpty(listed.etag()),
        digest.startsWith(SHA256_PREFIX) ? digest.substring(SHA256_PREFIX.length()) : digest,
        new GivenTimes(
            Optional.ofNullable(listed.modifiedAt()), Optional.ofNullable(listed.expiresAt())),
        version);
  }

  /** Sends a request about one key. The caller closes the answer. */
  public Value send(String method, String key) throws IOException {
    return runTranslatingFailure(() -> nodeTransport.open(Call.ofKey(method, key)));
  }

  /** Sends any request. The caller closes the answer. */
  public Value send(Call call) throws IOException {
    return runTranslatingFailure(() -> nodeTransport.open(call));
  }

  /** Whether the answer to a HEAD reports damage. Such an object is no copy of anything. */
  public static boolean isDamaged(Value head) {
    return head.header(ValueHeaders.DAMAGED_HEADER).isPresent();
  }

  /** Copies a value, and compares its digest at the end. */
  public static void copy(Value value, OutputStream out) throws IOException {
    long size = value.header("Content-Length").map(Longs::tryParse).orElse(Long.MAX_VALUE);
    ValueCopy.copy(value.stream(), size, out);
  }

  /** Returns the document at a path. */
  public <T> T ask(String path, Class<T> type) throws IOException {
    return ask(Call.of("GET", path), type);
  }

  /**
   * Sends a request, and returns the document in the answer. Unless the command is patient, each
   * node is asked at most once.
   */
  public <T> T ask(Call call, Class<T> type) throws IOException {
    return retries.isPatient()
        ? askWithRetries(call, type)
        : runTranslatingFailure(() -> nodeTransport.ask(call, type));
  }

  /** Sends a request like {@link #ask(Call, Class)}, and ignores the body of the answer. */
  public void ask(Call call) throws IOException {
    ask(call, Void.class);
  }

  /**
   * Sends a request and returns the document in the answer. Unlike {@link #ask(Call, Class)}, it
   * retries while a group elects a leader or a standby master takes over.
   */
  public <T> T askWithRetries(Call call, Class<T> type) throws IOException {
    return runTranslatingFailure(() -> nodeTransport.askWithRetries(call, type));
  }

  /** As {@link Transport#readWithRetries}. */
  public <T> T readWithRetries(Call call, Transport.BodyReader<T> reader) throws IOException {
    return runTranslatingFailure(() -> nodeTransport.readWithRetries(call, reader));
  }

  /** The node's description of itself, from {@code GET /}. */
  public NodeInfo nodeInfo() throws IOException {
    return ask("/", NodeInfo.class);
  }

  /** As {@link Transport#askForStatus}. */
  public <T> T status(Class<T> type) throws IOException {
    return runTranslatingFailure(() -> nodeTransport.askForStatus(type));
  }

  /** The id of the store; empty text if it is unknown, since a proxy may block {@code GET /}. */
  public String storeId() {
    try {
      return Strings.nullToEmpty(nodeInfo().cluster());
    } catch (IOException e) {
      return "";
    }
  }

  /** The workers of the cluster. */
  public List<WorkerStatus> workers() throws IOException {
    return List.of(ask("/workers", WorkerStatus[].class));
  }

  /** Sends the lines of a batch. The caller closes the answer. */
  public InputStream batch(byte[] lines) throws CommandFailure {
    return runTranslatingFailure(() ->
        nodeTransport.streamWithRetries(
            asPartOfDeletion(Call.of("POST", "/kv:batch").withBody(Body.of(lines)))));
  }

  /** Returns the body of an answer, and asks each node at most once. The caller closes it. */
  public InputStream streamOnce(Call call) throws CommandFailure {
    return runTranslatingFailure(() -> nodeTransport.stream(call));
  }

  /** Marks a request as a part of this command's deletion, which one undo then reverts. */
  public Call asPartOfDeletion(Call call) {
    return call.withHeaders(Map.of(KvProtocol.DELETION_HEADER, deletion));
  }

  /** Sends a request that changes many keys, and returns its totals. */
  public FolderTotals changeMany(Call call) throws IOException {
    return ProgressLines.totals(streamOnce(call));
  }

  /** The buckets that the token may see, by name. Its first page is read at once. */
  public Sequence<BucketInfo> buckets() throws IOException {
    BucketInfo.Page first = bucketsAfter("");
    return visitor -> {
      for (BucketInfo.Page page = first;
          page != null;
          page = page.next() == null ? null : bucketsAfter(page.next())) {
        for (BucketInfo bucket : page.buckets()) {
          visitor.visit(bucket);
        }
      }
    };
  }

  private BucketInfo.Page bucketsAfter(String name) throws IOException {
    return askWithRetries(
        Call.of("GET", KvProtocol.BUCKETS_ROUTE).with("after", name), BucketInfo.Page.class);
  }
}
