package io.kittenfs.cluster;

import io.kittenfs.cluster.map.AttemptResult;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.keys.ReplayableBody;
import io.kittenfs.model.cluster.NodeAddress;
import io.kittenfs.model.cluster.NodeIdentity;
import io.kittenfs.tls.CertificateDates;
import io.kittenfs.transport.NodeHttp;
import io.kittenfs.transport.NodeStream;
import io.kittenfs.transport.NodeUnreachableException;
import io.kittenfs.transport.RequestTarget;
import io.kittenfs.transport.StreamedBody;
import io.kittenfs.transport.Timeouts;
import io.kittenfs.wire.ProblemDocument;
import java.io.IOException;
import java.time.Duration;
import org.eclipse.jetty.client.BytesRequestContent;
import org.eclipse.jetty.client.Request;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;

/** Sends requests about keys to workers, each once. Safe for use by many threads. */
public final class OwnerClient {
  /** The HTTP status of a worker that refers to another one. */
  private static final int MISDIRECTED_REQUEST = ErrorCode.NOT_OWNER.status();

  /** The idle timeout of a read, which applies until the response begins. */
  private static final Timeouts READ_TIMEOUTS = Timeouts.idle(Duration.ofSeconds(5));

  /**
   * How long a worker may take to answer a read, or to accept a large body, if another member could
   * be asked instead. A suspended process keeps its connections open, so only a timeout reveals it.
   * By the end of this time, the other members have elected a new leader.
   */
  private static final Duration BRIEF_TIMEOUT = Duration.ofSeconds(1);

  /**
   * The idle timeout of a write. It is longer than the time for which an owner may make the write
   * wait for a moving slot.
   */
  private static final Timeouts WRITE_TIMEOUTS = Timeouts.idle(Duration.ofSeconds(10));

  /**
   * The idle timeout of a write with a large body. It is twice the usual timeout of a transfer, so
   * that an owner whose followers do not answer can report that before this request times out.
   */
  private static final Timeouts LARGE_WRITE_TIMEOUTS =
      Timeouts.idle(Timeouts.TRANSFER.silence().multipliedBy(2));

  /** The longest problem document that is read, in bytes. */
  static final int MAX_PROBLEM_BYTES = 64 << 10;

  private final NodeHttp http;
  private final Duration briefTimeout;

  /** Sends requests over these connections. */
  public OwnerClient(NodeHttp http) {
    this(http, BRIEF_TIMEOUT);
  }

  OwnerClient(NodeHttp http, Duration briefTimeout) {
    this.http = http;
    this.briefTimeout = briefTimeout;
  }

  /**
   * Sends a request once.
   *
   * @throws KittenException what the body throws
   */
  public AttemptResult attempt(NodeAddress worker, KvRequest request) {
    return attempt(worker, request, timeouts(request));
  }

  /**
   * Sends a request once, with a short timeout because another worker could be asked instead. A
   * read waits one second for the response to begin, and a write with a large body waits one second
   * for the worker to accept the body. Other writes keep their usual timeout, since they must not
   * be sent again to another worker.
   *
   * @throws KittenException what the body throws
   */
  AttemptResult attemptBriefly(NodeAddress worker, KvRequest request) {
    Timeouts usual = timeouts(request);
    boolean mayGoElsewhere = request.reads() || request.expectContinue();
    return attempt(
        worker, request, mayGoElsewhere ? usual.withResponseHeadTimeout(briefTimeout) : usual);
  }

  private AttemptResult attempt(NodeAddress worker, KvRequest request, Timeouts timeouts) {
    Request sent = request(worker, request);
    if (request.reads()) {
      sent.onResponseHeaders(response -> {
        if (response.getHeaders().getLongField(HttpHeader.CONTENT_LENGTH)
            > ReplayableBody.SMALL_BYTES) {
          NodeHttp.setIdleTimeout(sent, Timeouts.TRANSFER.silence());
        }
      });
    }
    try {
      return classify(http.send(sent, timeouts));
    } catch (IOException e) {
      return new AttemptResult.Failed(
          NodeHttp.howMuchWasSent(sent, e),
          NodeUnreachableException.isUntrusted(e)
              ? CertificateDates.problem(e)
                  .map(dates -> "has a certificate that " + dates)
                  .orElse("has no trusted certificate for its address")
              : "cannot be reached");
    }
  }

  private static Timeouts timeouts(KvRequest request) {
    if (request.expectContinue()) {
      return LARGE_WRITE_TIMEOUTS;
    }
    return request.reads() ? READ_TIMEOUTS : WRITE_TIMEOUTS;
  }

  /** Builds the HTTP request for a worker. It can be sent only once. */
  Request request(NodeAddress worker, KvRequest request) {
    RequestTarget target = RequestTarget.of(request.route()).with("key", request.key().text());
    request.parameters().forEach(target::with);
    Request sent =
        http.request(worker, request.method(), target)
            .headers(
                fields -> request.headers().forEach(it -> fields.add(it.getKey(), it.getValue())));
    if (request.expectContinue()) {
      sent.headers(fields -> fields.put(HttpHeader.EXPECT, "100-continue"));
    }
    request.body().ifPresent(body -> sent.body(content(body, request.expectContinue())));
    return sent;
  }

  private static Request.Content content(ReplayableBody body, boolean expectsContinue) {
    return expectsContinue
        ? new StreamedBody(body.contentLength(), body::writeTo)
        : new BytesRequestContent((String) null, body.bytes());
  }

  private AttemptResult classify(NodeStream response) throws IOException {
    int status = response.status();
    if (status == MISDIRECTED_REQUEST || status == ErrorCode.UNAVAILABLE.status()) {
      try (response) {
        return refusal(status, response.body().readNBytes(MAX_PROBLEM_BYTES));
      }
    }
    if (status == ErrorCode.UNAUTHENTICATED.status()) {
      response.close();
      return new AttemptResult.Failed(
          NodeHttp.SendProgress.NOTHING,
          "rejected this server's credentials: both need the same --cluster-secret-file");
    }
    if (!isFromWorker(status, response.header(NodeIdentity.CLUSTER_HEADER) != null)) {
      response.close();
      return new AttemptResult.Failed(
          NodeHttp.SendProgress.ALL, "does not answer like a disk of this store");
    }
    return new AttemptResult.Answered(response);
  }

  /**
   * Whether a response comes from a worker. Workers name their cluster in a header, except when the
   * server refuses an overlong URL or header before the worker sees the request.
   */
  static boolean isFromWorker(int status, boolean hasClusterHeader) {
    return hasClusterHeader
        || status == HttpStatus.URI_TOO_LONG_414
        || status == HttpStatus.REQUEST_HEADER_FIELDS_TOO_LARGE_431;
  }

  /**
   * Converts a refusal (HTTP status 421 or 503, with a problem document as its body) into the
   * result of the attempt.
   */
  static AttemptResult refusal(int status, byte[] body) {
    ProblemDocument problem = ProblemDocument.parse(body);
    return switch (ErrorCode.ofAnswer(status, problem.reason())) {
      case MISDIRECTED ->
          new AttemptResult.Failed(
              NodeHttp.SendProgress.NOTHING,
              "cannot be reached: another disk answers at that address");
      case SLOT_FROZEN -> new AttemptResult.Frozen();
      case NOT_OWNER -> AttemptResult.NotOwner.of(problem);
      case NOT_LEADER -> AttemptResult.NotLeader.of(problem);
      // The response has no reason, or one that this node does not know.
      default ->
          status == MISDIRECTED_REQUEST
              ? AttemptResult.NotOwner.of(problem)
              : new AttemptResult.Closed(problem.detail());
    };
  }
}
