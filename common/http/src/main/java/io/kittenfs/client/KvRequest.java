package io.kittenfs.client;

import io.kittenfs.model.Key;
import io.kittenfs.model.RequestId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A request about one cluster key: for the worker that leads the owner of its slot, or for any
 * worker that has a copy. Immutable except for the body.
 *
 * @param method GET, HEAD, PUT, PATCH or DELETE
 * @param route the route on the owner, such as {@code /local/kv}
 * @param key the key
 * @param parameters further parameters of the query
 * @param headers names and values, in order
 * @param body what a PUT sends
 */
public record KvRequest(
    String method,
    String route,
    Key key,
    Map<String, String> parameters,
    List<Map.Entry<String, String>> headers,
    Optional<ReplayableBody> body) {
  /** Route on which owners accept requests about values from other nodes. */
  public static final String VALUES = "/local/kv";

  /** Route on which owners report to other nodes what they know of a key. */
  public static final String EXPLAIN = "/local/explain";

  /** Parameter of lists and reports: the id of the replicated group that is meant. */
  public static final String GROUP = "group";

  /** Parameter of a read: {@link #STALE} if any copy may answer it. */
  public static final String CONSISTENCY = "consistency";

  /** The value of {@link #CONSISTENCY} for a read that any copy may answer. */
  public static final String STALE = "stale";

  /** Parameter of a read that any copy may answer: how old the answer may be. */
  public static final String MAX_STALE = "max_stale";

  /** Header field of the response to such a read: the index of the worker whose copy answered. */
  public static final String COPY = "Kitten-Copy";

  /** Header field of the response to such a read: how old it is at most, in milliseconds. */
  public static final String STALENESS = "Kitten-Staleness-Ms";

  /** Header field of a write by which a repeated request is recognised. */
  public static final String ONCE = "Idempotency-Key";

  /**
   * Parameter of a PUT between nodes whose body is a list of {@link io.kittenfs.wire.ValuePart}s.
   */
  public static final String JOINED = "joined";

  /** Parameter of a deletion: whether the value is deleted at once, instead of kept for a while. */
  public static final String FOREVER = "forever";

  /** Parameter of a PATCH between nodes that brings back a deleted or replaced value. */
  public static final String UNDO = "undo";

  /** Header field of a request for a list: how many bytes the keys of its page may take. */
  public static final String PAGE_BYTES = "Kitten-Page-Bytes";

  /** Header field of a PUT whose body is the value as it is, with any type. */
  public static final String RAW_BODY = "Kitten-Body";

  /** Copies map and list. */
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
    return new KvRequest(method, VALUES, key, parameters, headers, Optional.empty());
  }

  /** The request that brings back the value that a key had before it was deleted or replaced. */
  public static KvRequest undo(Key key, List<Map.Entry<String, String>> headers) {
    return of("PATCH", key, Map.of(UNDO, "true"), headers);
  }

  /** This request with a body. */
  public KvRequest withBody(ReplayableBody bytes) {
    return new KvRequest(method, route, key, parameters, headers, Optional.of(bytes));
  }

  /** This request with the id of the client's request that it serves, by which logs find it. */
  public KvRequest withId(String id) {
    List<Map.Entry<String, String>> more = new ArrayList<>(headers);
    more.add(Map.entry(RequestId.HEADER, id));
    return new KvRequest(method, route, key, parameters, more, body);
  }

  /** The key's slot in the cluster. */
  public int slot() {
    return key.slot();
  }

  /** Whether it changes nothing, so that it may be sent twice. */
  public boolean reads() {
    return method.equals("GET") || method.equals("HEAD");
  }

  /** Whether any copy may answer it, not only the leader's. */
  public boolean takesAnyCopy() {
    return STALE.equals(parameters.get(CONSISTENCY));
  }

  /**
   * Whether the body is sent only when the owner asks for it. An empty one is never asked for: it
   * arrives with the head.
   */
  public boolean expectContinue() {
    return body.filter(it -> it.expectContinue() && it.contentLength() != 0).isPresent();
  }
}
