package io.kittenfs.http.jetty;

import com.google.common.net.HttpHeaders;
import io.kittenfs.model.RequestId;
import io.kittenfs.model.cluster.NodeIdentity;
import io.kittenfs.wire.KvProtocol;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;

/** The header fields that a response keeps when it is reset. */
public final class FieldsKeptOnReset {
  private FieldsKeptOnReset() {}

  /**
   * Adds the id that the client gave the request to the response, or a new one when the client's
   * cannot be used.
   *
   * @return this id; empty when the client gave none
   */
  public static Optional<String> addRequestId(Request request, Response response) {
    String answered = response.getHeaders().get(RequestId.HEADER);
    String given = request.getHeaders().get(RequestId.HEADER);
    if (answered == null && given != null) {
      answered = RequestId.fromClient(given).orElseGet(RequestId::generate);
      response.getHeaders().put(RequestId.HEADER, answered);
    }
    return Optional.ofNullable(answered);
  }

  /** The id of a request. One that is made here stays with the request. */
  public static String requestId(Request request, Response response) {
    String id = knownRequestId(request, response);
    if (id == null) {
      id = RequestId.generate();
      request.setAttribute(RequestId.HEADER, id);
    }
    return id;
  }

  /** The id of a request; null if the client gave none, and none was made yet. */
  public static String knownRequestId(Request request, Response response) {
    String given = response.getHeaders().get(RequestId.HEADER);
    return given == null ? (String) request.getAttribute(RequestId.HEADER) : given;
  }

  /**
   * The fields that a reset keeps: the ids of the request and of the cluster, how long the request
   * could wait, and which sites may read the response.
   */
  public static List<HttpField> of(HttpFields fields) {
    return Stream.of(
            RequestId.HEADER,
            NodeIdentity.CLUSTER_HEADER,
            KvProtocol.WAITED_HEADER,
            HttpHeaders.ACCESS_CONTROL_ALLOW_ORIGIN,
            HttpHeaders.ACCESS_CONTROL_ALLOW_METHODS,
            HttpHeaders.ACCESS_CONTROL_ALLOW_CREDENTIALS,
            HttpHeaders.CROSS_ORIGIN_RESOURCE_POLICY,
            HttpHeaders.VARY)
        .map(fields::getField)
        .filter(Objects::nonNull)
        .toList();
  }
}
