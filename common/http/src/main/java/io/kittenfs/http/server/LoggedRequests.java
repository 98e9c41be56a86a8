package io.kittenfs.http.server;

import com.google.common.base.Strings;
import io.kittenfs.access.http.AccessControl;
import io.kittenfs.http.RequestNotes;
import io.kittenfs.http.jetty.FieldsKeptOnReset;
import io.kittenfs.model.cluster.NodeIdentity;
import io.kittenfs.tasks.SystemScheduler;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.http.HttpURI;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.RequestLog;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.NanoTime;

/**
 * Gives the requests of clients to the access log when they end. Requests of other nodes are left
 * out, so that a request appears only at the node that its client has asked. Safe for use by many
 * threads.
 */
final class LoggedRequests implements RequestLog, AutoCloseable {
  private static final String NOTES_ATTRIBUTE = RequestNotes.class.getName();

  /** The routes that nodes poll on each other. They change nothing, and show no key. */
  private static final Set<String> POLLED_PATHS = Set.of("/health", "/map", "/stats");

  private final SystemScheduler scheduler = new SystemScheduler();
  private final AccessControl control;
  private final InstantSource clock;
  private final AccessLog log;

  /** Opens the log, and adds its metric. Throws as {@link AccessLogFile#prepare}. */
  LoggedRequests(
      Path file, KeyRouter keys, AccessControl control, Metrics metrics, InstantSource clock) {
    this.control = control;
    this.clock = clock;
    this.log =
        new AccessLog(
            AccessLogFile.open(file, clock), new AccessLines(keys::routePrefixOf), scheduler);
    metrics.add(log);
  }

  /**
   * Attaches empty notes to a request, in which its route can record details for the access log.
   */
  Request withNotes(Request request) {
    request.setAttribute(
        NOTES_ATTRIBUTE,
        new RequestNotes(
            id ->
                log(
                    request,
                    id,
                    new AnsweredRequest.Completion(clock.millis(), 0, 0, 0, 0, true))));
    return request;
  }

  /** The notes of a request. */
  static RequestNotes notesOf(Request request) {
    return request.getAttribute(NOTES_ATTRIBUTE) instanceof RequestNotes notes
        ? notes
        : RequestNotes.recordingOnlySender();
  }

  @Override
  public void log(Request request, Response response) {
    boolean isHead = request.getMethod().equals("HEAD");
    log(
        request,
        FieldsKeptOnReset.knownRequestId(request, response),
        new AnsweredRequest.Completion(
            clock.millis(),
            NanoTime.since(request.getBeginNanoTime()),
            response.getStatus(),
            Request.getContentBytesRead(request),
            isHead ? 0 : Response.getContentBytesWritten(response),
            isHead || isResponseComplete(request, response)));
  }

  private void log(Request request, String id, AnsweredRequest.Completion end) {
    HttpURI target = request.getHttpURI();
    String path = Strings.nullToEmpty(target.getPath());
    boolean isForS3 = AwsRequests.wasForS3(request);
    RequestNotes notes = notesOf(request);
    List<RequestNotes.NamedKey> listed = notes.takeListedKeys();
    if (isForS3 || !isFromNode(path, request.getHeaders())) {
      log.add(
          new AnsweredRequest(
              id,
              request.getConnectionMetaData().getRemoteSocketAddress(),
              request.getMethod(),
              path,
              Strings.nullToEmpty(target.getQuery()),
              isForS3,
              notes,
              listed,
              end));
    }
  }

  /**
   * Whether the whole response was sent. Jetty's own verdict is not enough: it also counts a
   * request as failed if it has refused the request itself, or if the client hangs up as soon as it
   * has the last byte.
   */
  private static boolean isResponseComplete(Request request, Response response) {
    return response.isCompletedSuccessfully()
        || ServerErrors.hasAnswered(request)
        || HttpStatus.hasNoBody(response.getStatus())
        || response.getHeaders().getLongField(HttpHeader.CONTENT_LENGTH)
            == Response.getContentBytesWritten(response);
  }

  /**
   * Logs a GET that the fast path answered, bypassing Jetty's request handling.
   *
   * @param startNanos when it arrived, by {@link System#nanoTime}
   */
  void log(ReadExchange read, long startNanos, boolean isResponseComplete) {
    if (!isFromNode(read.rawPath(), read.fields())) {
      log.add(
          new AnsweredRequest(
              null,
              read.client(),
              read.method(),
              read.rawPath(),
              read.query().raw(),
              false,
              read.notes(),
              List.of(),
              new AnsweredRequest.Completion(
                  clock.millis(),
                  NanoTime.since(startNanos),
                  200,
                  0,
                  read.length(),
                  isResponseComplete)));
    }
  }

  /**
   * Whether a request comes from another node. Nodes prove that with the cluster's secret. Without
   * a secret, any client could claim to be a node, so the route decides.
   */
  private boolean isFromNode(String path, HttpFields fields) {
    if (control.allowsAllRequests()) {
      return path.startsWith("/local/")
          || path.equals("/heartbeat")
          || (POLLED_PATHS.contains(path) && fields.contains(NodeIdentity.CLUSTER_HEADER));
    }
    return control.areNodeCredentials(fields.get(HttpHeader.AUTHORIZATION))
        || control.areNodeCredentials(fields.get(NodeIdentity.FORWARDER_HEADER));
  }

  /**
   * Writes the pending lines, unless that takes long, and stops the writer thread. See {@link
   * AccessLog#close}.
   */
  @Override
  public void close() {
    log.close();
    scheduler.releaseThreads();
  }
}
