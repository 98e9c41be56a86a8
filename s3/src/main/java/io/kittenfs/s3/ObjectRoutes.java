package io.kittenfs.s3;

import io.kittenfs.client.NodeStream;
import io.kittenfs.cluster.ClusterClient;
import io.kittenfs.cluster.KvRequest;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.AsyncExchange;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.QuickRoute;
import io.kittenfs.http.access.AccessControl;
import io.kittenfs.keys.ReplayableBody;
import io.kittenfs.kv.KvRoutes;
import io.kittenfs.kv.PutHead;
import io.kittenfs.kv.RepeatedWrites;
import io.kittenfs.model.Key;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.util.Callback;

/** Stores, copies and deletes objects. Safe for use by many threads. */
final class ObjectRoutes {
  private static final int MOST_DELETED = 1_000;
  static final String SOURCE = "x-amz-copy-source";

  private final ClusterClient client;
  private final KvRoutes keys;
  private final AccessControl control;
  private final InstantSource clock;

  /**
   * @param keys has the values that are on this node
   */
  ObjectRoutes(ClusterClient client, KvRoutes keys, AccessControl control, InstantSource clock) {
    this.client = client;
    this.keys = keys;
    this.control = control;
    this.clock = clock;
  }

  /** The refusal of a change: a 404 if a value must match, and there is none. */
  private S3Error explained(S3Error refusal, Key key, List<Map.Entry<String, String>> headers)
      throws IOException {
    if (refusal.status() == 412
        && headers.stream().anyMatch(it -> it.getKey().equals("If-Match"))) {
      try {
        open(key, List.of()).close();
      } catch (S3Error missing) {
        return missing.status() == 404 ? missing : refusal;
      }
    }
    return refusal;
  }

  private static List<Map.Entry<String, String>> fieldsOfPut(Exchange exchange) {
    List<Map.Entry<String, String>> headers = ObjectFields.conditions(exchange);
    headers.addAll(ObjectFields.stored(exchange));
    headers.addAll(ObjectFields.once(exchange));
    return headers;
  }

  private static KvRequest write(
      Key key,
      List<Map.Entry<String, String>> headers,
      Map<String, String> parameters,
      ReplayableBody body) {
    return KvRequest.of("PUT", key, parameters, headers).withBody(body);
  }

  /** Whether a PUT needs only one request to the owner. The refusal of If-Match needs a second. */
  static boolean isOneStep(Exchange exchange) {
    return !isCopy(exchange) && exchange.header("If-Match").isEmpty();
  }

  /**
   * PUT in one step with a small body that has arrived, without waiting; see {@link QuickRoute}.
   */
  CompletableFuture<Boolean> putNow(AsyncExchange exchange, Signer signer, Key key)
      throws IOException {
    CheckedBody body = CheckedBody.of(exchange, signer);
    if (body.isOneShot()) {
      return QuickRoute.NEEDS_THREAD;
    }
    KvRequest put = write(key, fieldsOfPut(exchange), Map.of(), body);
    if (keys.isHere(key)) {
      OwnExchange own = new OwnExchange(exchange, put, body);
      return keys.values(key)
          .putNow(own, key, PutHead.ofRaw(own), body.bytes())
          .thenApply(isStored -> isStored && answerStored(exchange, own.answered()::get));
    }
    return client.trySend(
        put,
        body.bytes(),
        (status, fields, answer) -> {
          if (status >= 300) {
            return S3Error.passOn(exchange, status, answer);
          }
          Callback.Completable read = new Callback.Completable();
          Content.Source.consumeAll(answer, read);
          return read.thenApply(nothing -> answerStored(exchange, fields::get));
        });
  }

  /**
   * @param header returns a header field of the owner's response, or null
   * @return always true
   */
  private static boolean answerStored(Exchange exchange, UnaryOperator<String> header) {
    exchange.header("ETag", ObjectFields.etag(header));
    exchange.status(200);
    return true;
  }

  /** PUT with a body. */
  void put(Exchange exchange, Signer signer, Key key) throws IOException {
    put(exchange, signer, key, fieldsOfPut(exchange), Map.of());
  }

  /** Stores the body of a request with these fields and parameters, and answers with its ETag. */
  void put(
      Exchange exchange,
      Signer signer,
      Key key,
      List<Map.Entry<String, String>> headers,
      Map<String, String> parameters)
      throws IOException {
    CheckedBody body = CheckedBody.of(exchange, signer);
    KvRequest put = write(key, headers, parameters, body);
    OwnExchange own = new OwnExchange(exchange, put, body);
    Optional<NodeStream> sent;
    try {
      sent = client.send(put, worker -> keys.values(key).put(own, key, PutHead.ofRaw(own), body));
    } catch (KittenException refusal) {
      throw explained(S3Error.of(refusal), key, headers);
    }
    exchange.header(
        "ETag", sent.isPresent() ? etag(sent.get(), put) : ObjectFields.etag(own.answered()::get));
    exchange.status(200);
  }

  /** Stores a value, and returns its ETag for S3. */
  String store(
      Key key,
      List<Map.Entry<String, String>> headers,
      Map<String, String> parameters,
      ReplayableBody body)
      throws IOException {
    KvRequest put = write(key, headers, parameters, body);
    return etag(client.send(put), put);
  }

  /** Closes the owner's response to a PUT, and returns its ETag for S3. */
  private String etag(NodeStream answer, KvRequest put) throws IOException {
    try (answer) {
      if (answer.status() >= 300) {
        throw explained(S3Error.of(answer), put.key(), put.headers());
      }
      return ObjectFields.etag(answer::header);
    }
  }

  static boolean isCopy(Exchange exchange) {
    return exchange.header(SOURCE).isPresent();
  }

  /**
   * The object that a request copies.
   *
   * @throws KittenException FORBIDDEN when the signer may not read it
   */
  Target source(Exchange exchange, Signer signer) {
    String path = exchange.header(SOURCE).orElseThrow().replaceFirst("^/", "");
    Target source = Target.ofPath(path.replaceFirst("\\?versionId=null$", ""));
    signer.token().ifPresent(token -> control.require(token, "GET", source.text()));
    return source;
  }

  /** PUT with a source: the value does not pass the client. */
  void copy(Exchange exchange, Signer signer, Target target) throws IOException {
    Target source = source(exchange, signer);
    SlowAnswer answer = new SlowAnswer(exchange);
    try {
      String etag = copyOnce(exchange, source, target, answer);
      answer.end(Xml.of("CopyObjectResult").add("LastModified", clock.instant()).add("ETag", etag));
    } catch (S3Error | KittenException error) {
      answer.refuse(S3Error.ofEither(error));
    }
  }

  /** Returns the ETag of the copy, which an earlier attempt may have made. */
  private String copyOnce(Exchange exchange, Target source, Target target, SlowAnswer answer)
      throws IOException {
    List<Map.Entry<String, String>> once =
        RepeatedWrites.ofCopy(
            ObjectFields.once(exchange), List.of(source.text(), ObjectFields.stored(exchange)));
    try (NodeStream value = open(source.key(), ObjectFields.conditionsOnSource(exchange))) {
      List<Map.Entry<String, String>> headers = ObjectFields.conditions(exchange);
      headers.addAll(once);
      if (source.equals(target) && exchange.header("If-Match").isEmpty()) {
        // An upload that arrives meanwhile stays.
        headers.add(Map.entry("If-Match", value.header("ETag")));
      }
      boolean isReplaced =
          exchange.header("x-amz-metadata-directive").filter("REPLACE"::equals).isPresent();
      headers.addAll(
          isReplaced ? ObjectFields.stored(exchange) : ObjectFields.stored(value::header));
      JoinedValues body =
          new JoinedValues(client)
              .add(source.key(), value.header("ETag"), Optional.empty(), length(value));
      return answer.await(() -> store(target.key(), headers, Map.of(), body));
    } catch (S3Error e) {
      if (e.status() != 404 && e.status() != 412) {
        throw e;
      }
      NodeStream earlier =
          RepeatedWrites.earlierAnswer(client, target.key(), once).orElseThrow(() -> e);
      return etag(earlier, KvRequest.of("PUT", target.key()));
    }
  }

  static long length(NodeStream value) {
    return Long.parseLong(value.header("Content-Length"));
  }

  /** The properties of an existing value. */
  NodeStream open(Key key, List<Map.Entry<String, String>> conditions) throws IOException {
    NodeStream value = client.send(KvRequest.of("HEAD", key, Map.of(), conditions));
    if (value.status() == 200) {
      return value;
    }
    try (value) {
      throw value.status() == 304
          ? new S3Error(412, "PreconditionFailed", "The condition on the source does not hold.")
          : S3Error.of(value);
    }
  }

  /** DELETE, also of an object that does not exist. */
  void delete(Exchange exchange, Target target) throws IOException {
    List<Map.Entry<String, String>> headers = ObjectFields.conditions(exchange);
    headers.addAll(ObjectFields.once(exchange));
    delete(
        target.key(),
        headers,
        exchange.header("x-amz-if-match-size"),
        exchange.header("x-amz-if-match-last-modified-time"));
    exchange.status(204);
  }

  /** Deletes an object if it has this size and this Last-Modified, or does not exist. */
  private void delete(
      Key key,
      List<Map.Entry<String, String>> conditions,
      Optional<String> size,
      Optional<String> modified)
      throws IOException {
    if (size.isEmpty() && modified.isEmpty()) {
      delete(key, Map.of(), conditions);
      return;
    }
    try (NodeStream value = open(key, conditions)) {
      if (size.filter(it -> !it.equals(value.header("Content-Length"))).isPresent()
          || modified.filter(it -> !it.equals(value.header("Last-Modified"))).isPresent()) {
        throw new S3Error(412, "PreconditionFailed", "The object has another size or time.");
      }
      delete(key, Map.of(), List.of(Map.entry("If-Match", value.header("ETag"))));
    } catch (S3Error refusal) {
      if (refusal.status() != 404) {
        throw refusal;
      }
    }
  }

  /** Deletes a key, if there is one. */
  void delete(Key key, Map<String, String> parameters, List<Map.Entry<String, String>> conditions)
      throws IOException {
    try (NodeStream answer = client.send(KvRequest.of("DELETE", key, parameters, conditions))) {
      if (answer.status() >= 300) {
        S3Error refusal = explained(S3Error.of(answer), key, conditions);
        if (refusal.status() != 404) {
          throw refusal;
        }
      }
    }
  }

  /** Deletes the objects that the body lists. */
  void deleteListed(Exchange exchange, Signer signer, Target bucket) throws IOException {
    byte[] document = CheckedBody.document(exchange, signer);
    boolean isQuiet = XmlBody.isTrue(document, "Quiet");
    List<Map<String, String>> wanted =
        XmlBody.read(
            document,
            "Object",
            List.of("Key", "VersionId", "ETag", "Size", "LastModifiedTime"),
            MOST_DELETED);
    SlowAnswer slow = new SlowAnswer(exchange);
    Xml answer = Xml.of("DeleteResult");
    for (Map<String, String> object : wanted) {
      String key = object.get("Key");
      Optional<S3Error> refusal =
          tryDelete(exchange, signer, new Target(bucket.bucket(), key), object);
      if (refusal.isPresent()) {
        answer
            .begin("Error")
            .add("Key", key)
            .add("Code", refusal.get().code())
            .add("Message", refusal.get().getMessage())
            .end("Error");
      } else if (!isQuiet) {
        answer.begin("Deleted").add("Key", key).end("Deleted");
      }
      slow.keepAlive();
    }
    slow.end(answer);
  }

  private Optional<S3Error> tryDelete(
      Exchange exchange, Signer signer, Target target, Map<String, String> object)
      throws IOException {
    try {
      if (!object.getOrDefault("VersionId", "null").equals("null")) {
        throw S3Error.notImplemented("versions");
      }
      signer.token().ifPresent(token -> control.require(token, "DELETE", target.text()));
      List<Map.Entry<String, String>> headers = new ArrayList<>(ObjectFields.once(exchange));
      if (object.containsKey("ETag")) {
        headers.add(Map.entry("If-Match", ObjectFields.ofCluster(object.get("ETag"))));
      }
      delete(
          target.key(),
          headers,
          Optional.ofNullable(object.get("Size")),
          Optional.ofNullable(object.get("LastModifiedTime")));
      return Optional.empty();
    } catch (S3Error | KittenException error) {
      return Optional.of(S3Error.ofEither(error));
    }
  }
}
