package io.kittenfs.transport;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.model.cluster.NodeUrl;
import io.kittenfs.wire.ProblemDocument;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import org.eclipse.jetty.client.Request;
import org.eclipse.jetty.client.Response;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;

/**
 * Converts the responses of other nodes into records, or into exceptions if they are refusals or do
 * not come from the intended node.
 */
final class NodeAnswers {
  private static final String PROBLEM_CONTENT_TYPE = "application/problem+json";

  /** The end of the error message for a 401 response from another node. */
  private static final String CREDENTIALS_REJECTED =
      "rejected this server's credentials, and did nothing. Start both with the same"
          + " --cluster-secret-file.";

  private NodeAnswers() {}

  /**
   * The body of a response, which was read whole.
   *
   * @throws NodeRefusedException when it is a refusal
   * @throws NodeUnreachableException when it does not come from a node of this cluster, or comes
   *     from another node than the one that was asked
   */
  static byte[] requireSuccess(Response response, byte[] body) {
    int status = response.getStatus();
    if (HttpStatus.isSuccess(status)) {
      return body;
    }
    if (!isProblem(response)) {
      throw unusableResponse(
          response.getRequest(), "is not a KittenFS server: it answered " + status + ".");
    }
    if (status == ErrorCode.UNAUTHENTICATED.status()) {
      throw unusableResponse(response.getRequest(), CREDENTIALS_REJECTED);
    }
    ProblemDocument problem = ProblemDocument.parse(body);
    if (ErrorCode.ofAnswer(status, problem.reason()) == ErrorCode.MISDIRECTED) {
      throw NodeUnreachableException.wrongNode(nodeOf(response.getRequest()), problem.detail());
    }
    throw new NodeRefusedException(status, problem);
  }

  /** Parses a response as a record. */
  static <T> T read(Request request, byte[] answer, Class<T> type) {
    try {
      return WireJson.read(answer, type);
    } catch (IOException e) {
      throw unusableResponse(
          request, "sent an unexpected response: it may be another kind of server.");
    }
  }

  private static boolean isProblem(Response response) {
    String type = response.getHeaders().get(HttpHeader.CONTENT_TYPE);
    return type != null && type.startsWith(PROBLEM_CONTENT_TYPE);
  }

  static NodeUnreachableException unusableResponse(Request request, String detail) {
    return new NodeUnreachableException(nodeOf(request), detail);
  }

  /** The URL of the node that a request is for, as users know it. */
  static String nodeOf(Request request) {
    NodeUrl.Scheme scheme =
        request.getScheme().equals("https") ? NodeUrl.Scheme.HTTPS : NodeUrl.Scheme.HTTP;
    return new NodeUrl(scheme, request.getHost(), request.getPort()).toString();
  }
}
