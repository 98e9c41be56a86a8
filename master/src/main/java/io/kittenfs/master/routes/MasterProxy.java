package io.kittenfs.master.routes;

import io.kittenfs.cluster.RemoteRules;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.BufferedExchange;
import io.kittenfs.http.Bulkhead;
import io.kittenfs.http.Documents;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.server.Route;
import io.kittenfs.master.node.MasterNode;
import io.kittenfs.master.node.MasterStore;
import io.kittenfs.master.standby.Election;
import io.kittenfs.master.standby.Role;
import io.kittenfs.model.RequestId;
import io.kittenfs.model.cluster.NodeAddress;
import io.kittenfs.model.cluster.NodeIdentity;
import io.kittenfs.model.cluster.NodeUrl;
import io.kittenfs.transport.NodeHttp;
import io.kittenfs.transport.NodeStream;
import io.kittenfs.transport.RequestTarget;
import io.kittenfs.transport.Timeouts;
import java.io.Closeable;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.eclipse.jetty.client.BytesRequestContent;
import org.eclipse.jetty.client.Request;

/**
 * Forwards requests about the cluster to the master that answers them, with the client's
 * credentials. A change is never sent twice. Thread-safe.
 */
public final class MasterProxy implements Closeable {
  /** The header that counts how many times masters have forwarded a request. */
  private static final String HOPS_HEADER = "Kitten-Hops";

  private static final List<String> REQUEST_FIELDS =
      List.of("Authorization", "Accept", "Content-Type", "Last-Event-ID", "Kitten-Console");
  private static final List<String> RESPONSE_FIELDS =
      List.of(
          "Content-Type",
          "Cache-Control",
          "X-Content-Type-Options",
          "X-Accel-Buffering",
          "Retry-After",
          "WWW-Authenticate");
  private static final int MAX_BODY_BYTES = 32 << 20;
  private static final Duration TIMEOUT = Duration.ofSeconds(8);
  private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration RETRY_PAUSE = Duration.ofMillis(100);

  private final MasterNode node;
  private final NodeHttp http;
  private final Bulkhead forwardingLimit = Bulkhead.forActingMaster();

  /**
   * The forwarded requests in progress. They have no deadline, and are aborted when this master's
   * role changes.
   */
  private final Set<Request> forwardedRequests = Collections.synchronizedSet(new LinkedHashSet<>());

  private volatile boolean isClosed;

  public MasterProxy(MasterNode node, NodeHttp http) {
    this.node = node;
    this.http = http;
  }

  /**
   * Wraps a route so that a standby forwards its requests. They wait for a takeover that is in
   * progress.
   */
  public Route forwardingToActing(Route route) {
    return exchange -> answer(exchange, route, true);
  }

  /**
   * Wraps a route so that a standby forwards its requests. Unlike with {@link #forwardingToActing},
   * the requests do not wait for a takeover that is in progress, because the takeover may depend on
   * them, as it does on heartbeats.
   */
  public Route forwardingWithoutWait(Route route) {
    return exchange -> answer(exchange, route, false);
  }

  private void answer(Exchange exchange, Route route, boolean waitsForTakeover) throws IOException {
    if (node.withStoreIfOpen(MasterStore::election).map(Election::isActing).orElse(true)) {
      route.handle(exchange);
    } else {
      byte[] body =
          Documents.read(exchange, MAX_BODY_BYTES)
              .orElseThrow(() -> KittenException.invalid("The body is too large."));
      forwardingLimit.run(
          () -> dispatch(new BufferedExchange(exchange, body), route, waitsForTakeover));
    }
  }

  private void dispatch(BufferedExchange exchange, Route route, boolean waitsForTakeover)
      throws IOException {
    long end = http.scheduler().nanoTime() + (waitsForTakeover ? TIMEOUT : SHORT_TIMEOUT).toNanos();
    while (true) {
      Election election = node.withStore(MasterStore::election);
      Role role = election.role();
      boolean isLast = isClosed || http.scheduler().nanoTime() - end >= 0;
      if (isLast
          || !election.expectsActingMasterSoon()
          || (!waitsForTakeover && role.kind() != Role.Kind.STARTING)) {
        if (role.answersItself()) {
          route.handle(exchange);
          return;
        }
        if (role.target() == null) {
          throw unavailable("This server cannot answer now. " + role.reason());
        }
        if (tryForward(exchange, election, role.target())) {
          return;
        }
        if (isLast) {
          throw unavailable("The server at " + role.target() + " does not answer. Try again.");
        }
      }
      http.scheduler().sleepUninterruptibly(RETRY_PAUSE);
    }
  }

  /** Forwards a request. Returns false if that failed and the request may be sent again. */
  private boolean tryForward(BufferedExchange exchange, Election election, String masterUrl)
      throws IOException {
    Request request = request(exchange, masterUrl);
    try {
      NodeStream response;
      try {
        response =
            http.exchange(
                request,
                Timeouts.idle(Duration.ofHours(1)),
                begun -> {
                  forwardedRequests.add(begun);
                  if (isClosed || !masterUrl.equals(election.role().target())) {
                    abort(begun);
                  }
                });
      } catch (IOException e) {
        if (isRepeatable(exchange)
            || NodeHttp.howMuchWasSent(request, e) == NodeHttp.SendProgress.NOTHING) {
          return false;
        }
        throw connectionLostError(exchange, masterUrl);
      }
      try (response) {
        relay(response, exchange, masterUrl);
      }
      return true;
    } finally {
      forwardedRequests.remove(request);
    }
  }

  private static boolean isRepeatable(Exchange exchange) {
    return List.of("GET", "HEAD").contains(exchange.method())
        || exchange.rawPath().equals("/heartbeat");
  }

  private Request request(BufferedExchange exchange, String masterUrl) {
    Optional<String> hops = exchange.header(HOPS_HEADER);
    if (hops.filter(count -> !count.equals("1")).isPresent()) {
      throw unavailable("Another server is taking over. Nothing was changed; try again.");
    }
    String query = exchange.query().raw();
    Request request =
        http.request(
            NodeAddress.ofMaster(NodeUrl.parse(masterUrl)),
            exchange.method(),
            RequestTarget.of(exchange.rawPath() + (query.isEmpty() ? "" : "?" + query)));
    request.headers(fields -> {
      fields.put(NodeIdentity.FORWARDER_HEADER, fields.get("Authorization"));
      // If the client did not send a header, the null value removes it. In particular, this
      // node's own credentials never stand in for the client's in Authorization.
      REQUEST_FIELDS.forEach(name -> fields.put(name, exchange.header(name).orElse(null)));
      fields.put(RequestId.HEADER, exchange.requestId());
      fields.put(HOPS_HEADER, hops.isEmpty() ? "1" : "2");
    });
    return exchange.bytes().length == 0
        ? request
        : request.body(new BytesRequestContent((String) null, exchange.bytes()));
  }

  private static void relay(NodeStream response, Exchange exchange, String masterUrl)
      throws IOException {
    exchange.status(response.status());
    RESPONSE_FIELDS.forEach(name ->
        Optional.ofNullable(response.header(name))
            .ifPresent(value -> exchange.header(name, value)));
    response.copyTo(
        LiveFeeds.isStreamRequested(exchange)
            ? flushingAfterEachWrite(exchange.stream())
            : exchange.output(),
        failure -> connectionLostError(exchange, masterUrl));
  }

  private static OutputStream flushingAfterEachWrite(OutputStream events) throws IOException {
    events.flush();
    return new FilterOutputStream(events) {
      @Override
      public void write(byte[] bytes, int from, int length) throws IOException {
        out.write(bytes, from, length);
        out.flush();
      }
    };
  }

  private static KittenException connectionLostError(Exchange exchange, String masterUrl) {
    String what = "The server at " + masterUrl + " stopped answering.";
    return isRepeatable(exchange)
        ? unavailable(what + " Try again.")
        : new KittenException(
            ErrorCode.OUTCOME_UNKNOWN, what + " The change may or may not have been made.");
  }

  private static KittenException unavailable(String detail) {
    return new KittenException(ErrorCode.UNAVAILABLE, detail);
  }

  /**
   * Sends a GET request for this path to the master to which this one forwards, and returns the
   * parsed JSON. Throws UNAVAILABLE if there is no such master, and otherwise what {@link
   * NodeHttp#call} throws.
   */
  public Object fetchJson(String path) {
    String target = node.withStore(MasterStore::election).role().target();
    if (target == null) {
      throw unavailable("No other server answers.");
    }
    return http.call(
        http.request(NodeAddress.ofMaster(NodeUrl.parse(target)), "GET", RequestTarget.of(path)),
        SHORT_TIMEOUT,
        Object.class);
  }

  /**
   * Returns a client that sends changes of settings to the master at this URL. Its requests are
   * aborted when this master stops forwarding to that one.
   */
  RemoteRules rulesOfMaster(String masterUrl) {
    return new RemoteRules(
        http,
        () -> Optional.of(NodeUrl.parse(masterUrl)),
        node.upgrade(),
        (request, deadline) -> {
          forwardedRequests.add(request);
          try {
            if (!masterUrl.equals(node.withStore(MasterStore::election).role().target())) {
              throw unavailable("Another server is taking over. Nothing was changed; try again.");
            }
            var _ = http.call(request, deadline);
          } finally {
            forwardedRequests.remove(request);
          }
        });
  }

  /** Aborts the requests that are being forwarded. */
  public void abortAll() {
    List.copyOf(forwardedRequests).forEach(MasterProxy::abort);
  }

  private static void abort(Request request) {
    var _ = request.abort(new IOException("the role of this server has changed"));
  }

  @Override
  public void close() {
    isClosed = true;
    abortAll();
  }
}
