package io.kittenfs.s3;

import io.kittenfs.error.PreconditionFailedException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.request.MediaTypes;
import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.keys.KeyListing;
import io.kittenfs.keys.PutOptions;
import io.kittenfs.keys.ReplayableBody;
import io.kittenfs.model.AccessToken;
import io.kittenfs.model.AccessToken.Right;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.wire.ListedKey;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Creates, lists and deletes buckets. One is listed while it has objects, and from its creation to
 * its deletion, for which there is a key {@code .s3/buckets/NAME}. Nothing else needs that key:
 * objects can be stored in any bucket at once. Safe for use by many threads.
 */
final class Buckets {
  private static final String PLACE = ".s3/buckets/";
  private static final int MAX_BUCKETS = 10_000;

  /** That of a bucket that nobody created. Clients need one, and may compare its text. */
  private static final Instant NO_DATE = Instant.EPOCH;

  private final ClusterKeys keys;

  Buckets(ClusterKeys keys) {
    this.keys = keys;
  }

  private static Key key(Target bucket) {
    return Key.of(PLACE + bucket.bucket());
  }

  /** Creates a bucket, or leaves it as it is. */
  void create(Exchange exchange, Signer signer, Target bucket) throws IOException {
    bucket.requireNewBucket();
    refuseObject(exchange, signer);
    // Programs create the bucket before they upload, also those that may use only a part of it.
    if (signer.token().map(token -> isFor(token, bucket)).orElse(true)) {
      try {
        keys.forRequest(exchange.requestId())
            .put(
                key(bucket),
                PutOptions.ofType(MediaTypes.BYTES).with(ChangeOptions.IF_ABSENT),
                ReplayableBody.of(new byte[0]));
      } catch (PreconditionFailedException e) {
        // It exists, and keeps its date.
      }
    }
    exchange.header("Location", "/" + bucket.bucket());
    exchange.status(200);
  }

  /** With its bucket in the host name, the upload of an object has the path of a bucket. */
  private static void refuseObject(Exchange exchange, Signer signer) throws IOException {
    boolean hasBody =
        exchange.contentLength() > 0 || exchange.header("Transfer-Encoding").isPresent();
    byte[] body = hasBody ? CheckedBody.document(exchange, signer) : new byte[0];
    if (ObjectRoutes.isCopy(exchange)
        || Parameters.of(exchange).text("x-id").equals("PutObject")
        || (body.length > 0 && !XmlBody.hasRoot(body, "CreateBucketConfiguration"))) {
      throw new S3Error(
          400,
          "MalformedXML",
          "This request has an object, but the path of a bucket. " + Target.USE_PATH_STYLE);
    }
  }

  private static boolean isFor(AccessToken token, Target bucket) {
    return token.has(Right.WRITE) && token.isFor(bucket.text());
  }

  /** HEAD of a bucket: any can be used at once, so programs may go on. */
  void find(Exchange exchange, Signer signer, Target bucket) {
    if (!isVisible(signer, bucket.text())) {
      throw S3Error.denied("The token is for other buckets.");
    }
    exchange.status(200);
  }

  private boolean isEmpty(Target bucket) {
    return keys.list(ListScope.of(bucket.text()), Optional.empty(), 1).next().isEmpty();
  }

  /** Deletes an empty bucket. One that nobody created has gone with its last object. */
  void delete(Exchange exchange, Target bucket) {
    if (!isEmpty(bucket)) {
      throw new S3Error(409, "BucketNotEmpty", "The bucket has objects. Delete them first.");
    }
    keys.forRequest(exchange.requestId()).delete(key(bucket), ChangeOptions.NONE, true);
    exchange.status(204);
  }

  /**
   * Lists all buckets.
   *
   * @param signer may use these only
   */
  void list(Exchange exchange, Signer signer) throws IOException {
    Parameters parameters = Parameters.of(exchange);
    int most = parameters.number("max-buckets", MAX_BUCKETS, 1, MAX_BUCKETS);
    String after = parameters.text("continuation-token");
    Xml answer = Xml.of("ListAllMyBucketsResult");
    Listings.addOwner(answer).begin("Buckets");
    String last = "";
    int count = 0;
    for (Map.Entry<String, Instant> bucket : dates().tailMap(after, false).entrySet()) {
      String name = bucket.getKey();
      if (name.startsWith(parameters.text("prefix")) && isVisible(signer, name + "/")) {
        if (count++ == most) {
          break;
        }
        last = name;
        answer
            .begin("Bucket")
            .add("Name", name)
            .add(
                "CreationDate",
                bucket.getValue().equals(NO_DATE) ? NO_DATE.toString() : bucket.getValue())
            .end("Bucket");
      }
    }
    answer.end("Buckets");
    if (count > most) {
      answer.add("ContinuationToken", last);
    }
    answer.write(exchange, 200);
  }

  private static boolean isVisible(Signer signer, String start) {
    return signer
        .token()
        .map(
            token ->
                token.isFor(start)
                    || token.prefixes().stream().anyMatch(it -> it.startsWith(start)))
        .orElse(true);
  }

  /** The creation dates of all buckets, by name. */
  private NavigableMap<String, Instant> dates() throws IOException {
    NavigableMap<String, Instant> dates = new TreeMap<>();
    KeyListing used = keys.list(new ListScope("", "/"), Optional.empty(), MAX_BUCKETS);
    for (Optional<ListedKey> entry = used.next(); entry.isPresent(); entry = used.next()) {
      String text = entry.get().key().text();
      String name = text.substring(0, text.length() - 1);
      if (entry.get().isPrefix() && Target.isBucket(name)) {
        dates.put(name, NO_DATE);
      }
    }
    KeyListing created = keys.list(ListScope.of(PLACE), Optional.empty(), MAX_BUCKETS);
    for (Optional<ListedKey> entry = created.next(); entry.isPresent(); entry = created.next()) {
      dates.put(
          entry.get().key().text().substring(PLACE.length()), entry.get().entry().modifiedAt());
    }
    return dates;
  }
}
