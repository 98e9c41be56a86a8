package io.kittenfs.s3;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.AsyncExchange;
import io.kittenfs.http.Bulkhead;
import io.kittenfs.http.Bulkheads;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.NonBlockingRoute;
import io.kittenfs.http.access.Access;
import io.kittenfs.http.access.AccessControl;
import io.kittenfs.http.server.Routes;
import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.model.AccessToken.Right;
import io.kittenfs.model.Key;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Answers the requests of S3 clients. Safe for use by many threads. */
public final class S3Routes {
  private final AccessControl control;
  private final Signatures signatures;
  private final Downloads downloads;
  private final ObjectRoutes objects;
  private final Buckets buckets;
  private final Listings listings;
  private final MultipartUploads uploads;
  private final FormUploads forms;
  private final Descriptions descriptions;
  private final Bulkhead forwarding;
  private final Bulkhead lists;

  private S3Routes(ClusterKeys keys, Bulkheads limits, AccessControl control, InstantSource clock) {
    this.control = control;
    this.signatures = new Signatures(control, clock);
    this.downloads = new Downloads(keys);
    this.objects = new ObjectRoutes(keys, control, clock);
    this.buckets = new Buckets(keys);
    this.listings = new Listings(keys);
    this.uploads = new MultipartUploads(keys, objects, new SecureRandom(), clock);
    this.forms = new FormUploads(objects, signatures, control, clock);
    this.descriptions = new Descriptions(keys);
    this.forwarding = limits.forwarding();
    this.lists = limits.lists();
  }

  /**
   * Adds the routes of a node.
   *
   * @param limits shared with the other protocols
   */
  public static void addTo(Routes routes, ClusterKeys keys, Bulkheads limits, InstantSource clock) {
    S3Routes s3 = new S3Routes(keys, limits, routes.control(), clock);
    routes.openTo(Access.EVERYBODY).aws(s3::tryAnswer, s3::answer);
  }

  /**
   * Answers most requests that read an object or store a small one; see {@link NonBlockingRoute}.
   */
  private CompletableFuture<Boolean> tryAnswer(AsyncExchange exchange, Key unused, byte[] body)
      throws IOException {
    boolean isPut = exchange.method().equals("PUT");
    Admitted admitted;
    try {
      Parameters parameters = Parameters.of(exchange);
      if (!parameters.arePlain() || (isPut ? ObjectRoutes.isCopy(exchange) : body.length > 0)) {
        return NonBlockingRoute.NEEDS_THREAD;
      }
      begin(exchange);
      admitted = admit(exchange, parameters);
    } catch (S3Error | KittenException e) {
      return S3Error.ofEither(e).answerNow(exchange);
    }
    if (!admitted.target().isObject()) {
      return NonBlockingRoute.NEEDS_THREAD;
    }
    Key key = admitted.target().key();
    try {
      CompletableFuture<Boolean> answer =
          isPut
              ? objects.tryPut(exchange, admitted.signer(), key)
              : downloads.tryGet(exchange, key);
      return answer.exceptionallyCompose(failure -> afterFailure(exchange, failure));
    } catch (S3Error e) {
      return e.answerNow(exchange);
    }
  }

  /** Answers with a refusal, unless another attempt on a thread may succeed. */
  private static CompletableFuture<Boolean> afterFailure(
      AsyncExchange exchange, Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    return cause instanceof KittenException refusal && refusal.code() != ErrorCode.UNAVAILABLE
        ? S3Error.of(refusal).answerNow(exchange)
        : CompletableFuture.failedFuture(cause);
  }

  /** A request that its sender may send. */
  private record Admitted(Signer signer, Target target) {}

  private void begin(Exchange exchange) {
    exchange.header(S3Error.REQUEST_ID, exchange.requestId());
    Cors.admit(exchange, control);
  }

  private Admitted admit(Exchange exchange, Parameters parameters) {
    Signer signer = signatures.of(exchange, parameters);
    Target target = Target.of(exchange);
    signer
        .token()
        .ifPresent(
            token -> {
              if (target.bucket().isEmpty()) {
                control.require(token, Right.READ);
              } else if (target.isObject() || exchange.method().equals("DELETE")) {
                control.require(token, exchange.method(), target.text());
              } else if (exchange.method().equals("GET")) {
                control.require(token, "GET", target.text() + parameters.text("prefix"));
              }
            });
    Unsupported.refuse(exchange, parameters, target);
    return new Admitted(signer, target);
  }

  private void answer(Exchange exchange) throws IOException {
    try {
      begin(exchange);
      if (exchange.method().equals("OPTIONS")) {
        Cors.answerPreflight(exchange, control);
      } else if (FormUploads.isForm(exchange)) {
        forwarding.run(() -> forms.store(exchange));
      } else {
        answerSigned(exchange);
      }
    } catch (S3Error | KittenException e) {
      S3Error.ofEither(e).answer(exchange);
    }
  }

  private void answerSigned(Exchange exchange) throws IOException {
    Parameters parameters = Parameters.of(exchange);
    Admitted admitted = admit(exchange, parameters);
    if (Descriptions.areAskedFor(exchange.method(), parameters, admitted.target())) {
      forwarding.run(() -> descriptions.answer(exchange, admitted.signer(), admitted.target()));
    } else if (admitted.target().isObject()) {
      forwarding.run(() -> answerObject(exchange, admitted.signer(), admitted.target()));
    } else {
      answerBucket(exchange, admitted.signer(), admitted.target());
    }
  }

  private void answerObject(Exchange exchange, Signer signer, Target target) throws IOException {
    Parameters parameters = Parameters.of(exchange);
    Optional<String> upload = parameters.get("uploadId");
    switch (exchange.method()) {
      case "GET", "HEAD" -> {
        if (upload.isPresent()) {
          uploads.list(exchange, target, upload.get());
        } else {
          downloads.get(exchange, target.key());
        }
      }
      case "PUT" -> {
        if (upload.isPresent()) {
          uploads.put(exchange, signer, target, upload.get());
        } else if (ObjectRoutes.isCopy(exchange)) {
          objects.copy(exchange, signer, target);
        } else {
          objects.put(exchange, signer, target.key());
        }
      }
      case "POST" -> {
        if (parameters.has("uploads")) {
          uploads.begin(exchange, target);
        } else if (upload.isPresent()) {
          uploads.complete(exchange, signer, target, upload.get());
        } else {
          throw S3Error.notImplemented("this POST");
        }
      }
      case "DELETE" -> {
        if (upload.isPresent()) {
          uploads.abort(exchange, target, upload.get());
        } else {
          objects.delete(exchange, target);
        }
      }
      default -> throw S3Error.notImplemented(exchange.method());
    }
  }

  private void answerBucket(Exchange exchange, Signer signer, Target target) throws IOException {
    Parameters parameters = Parameters.of(exchange);
    switch (exchange.method()) {
      case "GET" -> lists.run(() -> list(exchange, signer, target));
      case "HEAD" -> buckets.find(exchange, signer, target);
      case "PUT" -> {
        if (parameters.has("versioning")) {
          throw S3Error.notImplemented("versions");
        }
        forwarding.run(() -> buckets.create(exchange, signer, target));
      }
      case "POST" -> {
        if (!parameters.has("delete")) {
          throw S3Error.notImplemented("this POST");
        }
        forwarding.run(() -> objects.deleteListed(exchange, signer, target));
      }
      case "DELETE" -> lists.run(() -> buckets.delete(exchange, target));
      default -> throw S3Error.notImplemented(exchange.method());
    }
  }

  private void list(Exchange exchange, Signer signer, Target target) throws IOException {
    Parameters parameters = Parameters.of(exchange);
    if (target.bucket().isEmpty()) {
      buckets.list(exchange, signer);
    } else if (parameters.has("location")) {
      Xml.of("LocationConstraint").write(exchange, 200);
    } else if (parameters.has("versioning")) {
      Xml.of("VersioningConfiguration").write(exchange, 200);
    } else if (parameters.has("uploads")) {
      uploads.listAll(exchange, target);
    } else {
      listings.objects(exchange, target);
    }
  }
}
