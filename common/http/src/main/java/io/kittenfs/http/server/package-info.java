/**
 * The HTTP service of a node on Javalin and Jetty: routes, guards, limits, graceful stop.
 *
 * <p>How a node serves requests, and why threads cannot run out in a circle.
 *
 * <h2>Two ways into a node</h2>
 *
 * <p>Javalin 7 on Jetty 12.1 serves all routes but those that end in a key. {@code /kv}, {@code
 * /get}, {@code /put}, {@code /delete} and their counterparts below {@code /local} have a Jetty
 * handler in front of Javalin ({@code KeyHandler}): Javalin's chain costs more processor time than
 * the rest of a small request, so the handler answers about three times as many requests. Routes
 * are written against {@code Exchange}, so only the two adapters differ; both use the same access
 * checks.
 *
 * <p>Keys need the raw request target, because a decoded path does not distinguish {@code %2F} from
 * a slash.
 *
 * <h2>Requests without threads</h2>
 *
 * <p>Small GETs and PUTs are answered on the threads that read from connections ({@code
 * NonBlockingRoute}): a value from memory at once, a write by the log's thread when it is durable,
 * and a key of another worker by Jetty's client. Waking a thread costs more than such a request
 * does: without one, a GET takes about 28 µs of processor time instead of 38. Everything unusual
 * goes to the {@code KeyRoute} of the same path, on a thread that may wait.
 *
 * <ul>
 *   <li>A non-blocking route that refuses has changed nothing, so the other may start again. Only a
 *       write whose fate is unknown ends there, with a 504.
 *   <li>A GET of a key in this process that repeats the header fields of an earlier one on its
 *       connection, byte for byte, is answered before Jetty parses it ({@code GetFastPath}): 1.4
 *       times as many per second. It passes the same guards and the same route, with fields that
 *       were parsed from those same bytes. {@code JAVA_OPTS=-Dkittenfs.http.no-repeated-reads=true}
 *       turns this off.
 *   <li>S3 requests take the same two ways. They use {@code tryGet} and {@code tryPut} of {@code
 *       ClusterKeys} first.
 *   <li>If more than a quarter of the reads take over 100 µs, because values are not in memory,
 *       reads get threads for a second.
 *   <li>Once an answer is being passed to the client, it is not asked for again.
 *   <li>A small body that is still arriving does not hold a thread; the route begins again when it
 *       is complete.
 * </ul>
 *
 * <p>The price: GET and PUT exist twice, and {@code AnswersWithoutAThreadIT} compares them.
 *
 * <h2>Threads</h2>
 *
 * <p>Nodes ask each other, so full pools could wait for each other in a circle. Such a circle
 * cannot form:
 *
 * <ul>
 *   <li>Routes below {@code /local} never wait for a request thread of another node. The one
 *       exception, files of large values, asks {@code /local/groups}, which sends no requests but
 *       for the missing parts of an upload, a few at a time. An upload that outlasts a change of
 *       the leader is passed on, and waits for a limited time.
 *   <li>Whatever waits is bounded, and the pool has more threads than all bounds together. {@code
 *       ThreadBudget} has the numbers, and {@code ThreadBudgetTest} adds them up.
 * </ul>
 *
 * <p>Requests beyond a bound wait for a limited time, or get a 503 with {@code Retry-After}. At
 * most 16 requests wait for one silent worker. After five seconds none waits any longer: one
 * request a second checks whether the worker is back.
 *
 * <h2>Slow clients</h2>
 *
 * <p>A request that waits for its client holds nothing that another request needs.
 *
 * <ul>
 *   <li>A value is sent without a thread ({@code ValueStreams}). So is a document, after its route
 *       has written it to a {@code Spool} and freed its places.
 *   <li>A large body gets a thread of its own ({@code UploadQueue}), and no place in a {@code
 *       Bulkhead}. With virtual threads, a disk that hangs would block all their carriers, and
 *       receiving the body into a file first would write each value twice. A JSON or XML body is
 *       received before its memory is reserved.
 *   <li>A long list or a ZIP file is made piece by piece, whenever its client has room. In between
 *       it has no thread, and it gives up its pages and its place when others wait ({@code
 *       ListStream}).
 * </ul>
 *
 * <h2>Requests that wait</h2>
 *
 * <p>A read with {@code ?wait=} and a request for the feed hold no thread, but a connection. At its
 * limit on connections a node accepts none, not even for {@code /health}. So {@code WaitLimit}
 * gives waiting requests a fifth of them: a process may run a master and a worker, and each answer
 * may need a connection to another node.
 *
 * <p>Jetty does not read from a connection while a request is open, so {@code InputWatch} does, and
 * ends the wait when the client leaves. The idle timeout is suspended until the answer begins
 * ({@code WaitingClient}): otherwise it fails an answer that is written just as it expires.
 *
 * <h2>TLS</h2>
 *
 * <p>TLS is that of Java. {@code ayza-for-pem} reads PEM files and replaces certificates in clients
 * while they are used; the server gets a whole new {@code SSLContext}, because a handshake asks for
 * key and certificate separately. The library adds 10 MB (Bouncy Castle) to each jar.
 *
 * <p>Only HTTP/1.1 is offered, because large values are a fifth to a half faster than over HTTP/2.
 *
 * <h2>What to check at an upgrade</h2>
 *
 * <p>These classes rely on more than a library promises:
 *
 * <ul>
 *   <li>Jetty, in {@code Http1Connections}, {@code GetFastPath}: the internal {@code
 *       HttpConnection}: it calls {@code isRequestBufferEmpty} before it reads, and takes bytes
 *       through {@code onUpgradeTo}. Check the source of {@code onFillable}; {@code
 *       GetFastPathTest}, {@code FastPathChangesNoAnswerTest}, {@code
 *       OneThreadReadsAConnectionTest}, {@code LastRequestTest}.
 *   <li>Jetty, in {@code InputWatch}, {@code WaitingClient}: that a pending read can be failed
 *       without harm to its connection. Check {@code ClientsThatWaitIT}.
 *   <li>Jetty, in {@code BatchingSslConnection}: that {@code flush} takes its buffer from the pool,
 *       and sends all that {@code wrap} has produced. Check {@code HttpOverTlsIT}.
 *   <li>Jetty, in {@code SocketLimit}: that {@code NetworkConnectionLimit} counts a socket until
 *       {@code onClosed}. Check {@code TooManyConnectionsIT}.
 *   <li>Jetty, in {@code GracefulStop}: that a shutdown idle timeout of -1 leaves connections
 *       alone. Check {@code ServiceLifeTest}.
 *   <li>Jetty, in {@code LiveConnections}, {@code WaitingRequests}: when the client's pool hands
 *       out a connection, and which requests a failed connect aborts. Check {@code NodeClientTest},
 *       {@code FailedConnectTest}.
 *   <li>Jetty, in {@code NodeHttp.sent}, {@code AwaitedResponse}: that a request without a
 *       connection has sent nothing, and that an early response can be read. Check {@code
 *       ClusterClientTest}, {@code BodiesOnTheWayTest}.
 *   <li>Jetty, in {@code ProgressReports}: that a 102 may be sent and read while the body of its
 *       request is under way. Check {@code ProgressReportsTest}.
 *   <li>Jetty, in {@code DeferredBody}: that a servlet's response ends with an empty last write.
 *       Check {@code AbandonedResponsesTest}.
 *   <li>Javalin, in {@code HttpService}, {@code JettySetup}: {@code unsafe}: our own Jetty server
 *       and servlet, and the list of routes. Check {@code GuardsTest}, {@code
 *       RoutesOfAMasterAreGuardedTest}.
 *   <li>OkHttp, in {@code OwnCertificate}: the internal {@code OkHostnameVerifier}. Check {@code
 *       NamesOfACertificateTest}.
 * </ul>
 */
package io.kittenfs.http.server;
