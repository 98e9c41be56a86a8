package io.kittenfs.s3;

import io.kittenfs.api.Bulkhead;
import io.kittenfs.api.KvRoutes;
import io.kittenfs.client.routed.ClusterClient;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.AsyncExchange;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.QuickRoute;
import io.kittenfs.http.access.Access;
import io.kittenfs.http.access.AccessControl;
import io.kittenfs.http.server.Routes;
import io.kittenfs.model.AccessToken.Right;
import io.kittenfs.model.Key;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Answers the requests of S3 clients. Safe for use by many threads. */
public final class S3Routes {
  /** Settings of a bucket or an object that clients ask for, and the refusal if there are none. */
  private static final Map<String, String> MISSING =
      Map.of(
          "policy", "NoSuchBucketPolicy",
          "lifecycle", "NoSuchLifecycleConfiguration",
          "object-lock", "ObjectLockConfigurationNotFoundError",
          "tagging", "NoSuchTagSet",
          "cors", "NoSuchCORSConfiguration",
          "encryption", "ServerSideEncryptionConfigurationNotFoundError",
          "publicAccessBlock", "NoSuchPublicAccessBlockConfiguration",
          "ownershipControls", "OwnershipControlsNotFoundError",
          "replication", "ReplicationConfigurationNotFoundError",
          "website", "NoSuchWebsiteConfiguration");

  /** Parameters that ask for something that there is not. */
  private static final List<String> UNKNOWN =
      List.of(
          "accelerate",
          "acl",
          "analytics",
          "attributes",
          "intelligent-tiering",
          "inventory",
          "legal-hold",
          "logging",
          "metrics",
          "notification",
          "policyStatus",
          "requestPayment",
          "restore",
          "retention",
          "select",
          "torrent",
          "versions",
          "x-amz-copy-source");

  /** Header fields that a client relies on. */
  private static final List<String> DEMANDS =
      List.of(
          "x-amz-server-side-encryption-customer-algorithm",
          "x-amz-server-side-encryption-aws-kms-key-id",
          "x-amz-object-lock-mode",
          "x-amz-object-lock-legal-hold",
          "x-amz-write-offset-bytes");

  /** The parameters that a request may have if it changes something. */
  private static final Set<String> OF_CHANGES =
      Set.of("delete", "partNumber", "uploadId", "uploads", "versionId", "versioning", "x-id");

  private final AccessControl control;
  private final Signatures signatures;
  private final Downloads downloads;
  private final ObjectRoutes objects;
  private final Buckets buckets;
  private final Listings listings;
  private final MultipartUploads uploads;
  private final Bulkhead forwarding;
  private final Bulkhead lists;

  private S3Routes(
      ClusterClient client, KvRoutes others, AccessControl control, InstantSource clock) {
    this.control = control;
    this.signatures = new Signatures(control, clock);
    this.downloads = new Downloads(client, others);
    this.objects = new ObjectRoutes(client, others, control, clock);
    this.buckets = new Buckets(client, objects);
    this.listings = new Listings(client);
    this.uploads = new MultipartUploads(client, objects, new SecureRandom(), clock);
    this.forwarding = others.forwarding();
    this.lists = others.lists();
  }

  /**
   * Adds the routes of a node.
   *
   * @param others share their threads, and the values on this node, with these
   */
  public static void addTo(
      Routes routes, ClusterClient client, KvRoutes others, InstantSource clock) {
    S3Routes s3 = new S3Routes(client, others, routes.control(), clock);
    routes.openTo(Access.EVERYBODY).aws(s3::answerNow, s3::answer);
  }

  /** Answers most requests that read an object or store a small one; see {@link QuickRoute}. */
  private CompletableFuture<Boolean> answerNow(AsyncExchange exchange, Key unused, byte[] body)
      throws IOException {
    boolean isPut = exchange.method().equals("PUT");
    Admitted admitted;
    try {
      boolean isPlain = Parameters.of(exchange).values().keySet().stream().allMatch(this::isPlain);
      if (!isPlain || (body.length > 0 && !isPut)) {
        return QuickRoute.NEEDS_THREAD;
      }
      admitted = admit(exchange);
      refuseUnknown(exchange);
    } catch (S3Error e) {
      return e.answerNow(exchange);
    } catch (KittenException e) {
      return S3Error.of(e).answerNow(exchange);
    }
    if (!admitted.target().isObject()) {
      return QuickRoute.NEEDS_THREAD;
    }
    Key key = admitted.target().key();
    try {
      return isPut
          ? objects
              .putNow(exchange, admitted.signer(), key)
              .exceptionallyCompose(failure -> afterFailedWrite(exchange, failure))
          : downloads.getNow(exchange, key);
    } catch (S3Error e) {
      return e.answerNow(exchange);
    }
  }

  /** A write that may have been stored must not be repeated on a thread, as other failures are. */
  private static CompletableFuture<Boolean> afterFailedWrite(
      AsyncExchange exchange, Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    return cause instanceof KittenException refusal && refusal.code() == ErrorCode.OUTCOME_UNKNOWN
        ? S3Error.of(refusal).answerNow(exchange)
        : CompletableFuture.failedFuture(cause);
  }

  /** Whether a parameter belongs to a signature, or changes only header fields of the answer. */
  private boolean isPlain(String parameter) {
    return isOfAws(parameter) || parameter.startsWith("response-") || parameter.equals("x-id");
  }

  /** Whether a parameter stands for a header field. */
  private static boolean isOfAws(String parameter) {
    return parameter.toLowerCase(Locale.ROOT).startsWith("x-amz-");
  }

  /** A request that its sender may send. */
  private record Admitted(Signer signer, Target target) {}

  private Admitted admit(Exchange exchange) {
    exchange.header(S3Error.REQUEST_ID, exchange.requestId());
    Signer signer = signatures.of(exchange);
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
                String prefix = Parameters.of(exchange).text("prefix");
                control.require(token, "GET", target.text() + prefix);
              }
            });
    return new Admitted(signer, target);
  }

  private void answer(Exchange exchange) throws IOException {
    try {
      Admitted admitted = admit(exchange);
      if (admitted.target().isObject()
          && exchange.method().equals("GET")
          && Parameters.of(exchange).has("tagging")) {
        // Clients ask before they copy.
        Xml.of("Tagging").begin("TagSet").end("TagSet").write(exchange, 200);
        return;
      }
      refuseUnknown(exchange);
      if (admitted.target().isObject()) {
        forwarding.run(() -> answerObject(exchange, admitted.signer(), admitted.target()));
      } else {
        answerBucket(exchange, admitted.signer(), admitted.target());
      }
    } catch (S3Error e) {
      e.answer(exchange);
    } catch (KittenException e) {
      S3Error.of(e).answer(exchange);
    }
  }

  private static void refuseUnknown(Exchange exchange) {
    Parameters parameters = Parameters.of(exchange);
    for (String name : UNKNOWN) {
      if (parameters.has(name)) {
        throw S3Error.notImplemented("?" + name);
      }
    }
    for (String name : DEMANDS) {
      if (exchange.header(name).isPresent() || parameters.has(name)) {
        throw S3Error.notImplemented(name);
      }
    }
    if (!Set.of("GET", "HEAD").contains(exchange.method())) {
      for (String name : parameters.values().keySet()) {
        if (!OF_CHANGES.contains(name) && !isOfAws(name)) {
          throw S3Error.notImplemented("?" + name);
        }
      }
    }
    if (parameters.get("versionId").filter(id -> !id.equals("null")).isPresent()) {
      throw S3Error.notImplemented("versions");
    }
    boolean isRead = exchange.method().equals("GET");
    for (Map.Entry<String, String> setting : MISSING.entrySet()) {
      if (parameters.has(setting.getKey())) {
        throw isRead
            ? new S3Error(404, setting.getValue(), "There is none.")
            : S3Error.notImplemented("?" + setting.getKey());
      }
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
