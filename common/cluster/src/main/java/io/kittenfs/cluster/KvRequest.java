package io.kittenfs.cluster;

import io.kittenfs.keys.ReplayableBody;
import io.kittenfs.model.Key;
import io.kittenfs.model.RequestId;
import io.kittenfs.wire.KvProtocol;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A request about one cluster key: for the worker that leads the owner of its slot, or for any
 * worker that has a copy. Immutable except for the body.
 *
 * @param method the HTTP method
 * @param route the route on the owner, such as {@code /local/kv}
 * @param key the key
 * @param parameters further parameters of the query
 * @param headers names and values, in order
 * @param body what a PUT or POST sends
 */
@RecordBuilder
public record KvRequest(
    String method,
    String route,
    Key key,
    Map<String, String> parameters,
    List<Map.Entry<String, String>> headers,
    Optional<ReplayableBody> body)
    implements KvRequestBuilder.With {
  /** Copies the parameters and headers, so that they cannot change. */
  public KvRequest {
    parameters = Map.copyOf(parameters);
    headers = List.copyOf(headers);
  }

  /** A request about a value, without parameters, header fields or a body. */
  public static KvRequest of(String method, Key key) {
    return of(method, key, Map.of(), List.of());
  }

  /** A request about a value, without a body. */
  public static KvRequest of(
      String method,
      Key key,
      Map<String, String> parameters,
      List<Map.Entry<String, String>> headers) {
    return new KvRequest(
        method, KvProtocol.VALUES_ROUTE, key, parameters, headers, Optional.empty());
  }

  /** This request with a body. */
  public KvRequest withBody(ReplayableBody bytes) {
    return withBody(Optional.of(bytes));
  }

  /**
   * This request with the id of the client's request that it serves, so that the logs of both nodes
   * show the same id.
   */
  public KvRequest withRequestId(String requestId) {
    List<Map.Entry<String, String>> more = new ArrayList<>(headers);
    more.add(Map.entry(RequestId.HEADER, requestId));
    return withHeaders(more);
  }

  /** The key's slot in the cluster. */
  public int slot() {
    return key.slot();
  }

  /** Whether the request changes nothing, so that it may be sent twice. */
  public boolean reads() {
    return method.equals("GET") || method.equals("HEAD");
  }

  /** Whether any copy may answer the request, not only the leader's. */
  public boolean allowsStaleRead() {
    return KvProtocol.STALE_CONSISTENCY.equals(parameters.get(KvProtocol.CONSISTENCY_PARAMETER));
  }

  /**
   * Whether the body is sent only after the owner answers 100 Continue. This never applies to an
   * empty body, which is complete with the headers.
   */
  public boolean expectContinue() {
    return body.filter(it -> it.expectContinue() && it.contentLength() != 0).isPresent();
  }
}
