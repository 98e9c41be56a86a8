package io.kittenfs.s3.protocol;

import io.kittenfs.http.Exchange;
import io.kittenfs.http.PercentDecoding;
import io.kittenfs.http.server.Routes;
import io.kittenfs.http.settings.HostNames;
import io.kittenfs.model.BucketName;
import io.kittenfs.model.Key;
import io.kittenfs.text.PercentEncoding;
import java.util.Optional;

/**
 * The bucket and the key of a request. Immutable.
 *
 * @param bucket empty for all buckets
 * @param object the key in the bucket; empty for the bucket itself
 * @param isInHost whether the request has the bucket in its host name
 */
public record Target(String bucket, String object, boolean isInHost) {
  /**
   * The advice in the error for a request that makes sense only with its bucket in the host name.
   */
  public static final String USE_PATH_STYLE =
      "Use path style, or start the server with --s3-domain to have the bucket in"
          + " the host name. Nothing was changed.";

  /**
   * The bucket of a key that is in no bucket. This name is invalid, so no request of S3 can have
   * it.
   */
  private static final String NO_BUCKET = "-";

  /** What a target can name. */
  public enum Level {
    SERVICE,
    BUCKET,
    OBJECT
  }

  public Level level() {
    return isObject() ? Level.OBJECT : bucket.isEmpty() ? Level.SERVICE : Level.BUCKET;
  }

  /** The target of a request. */
  public static Target of(Exchange exchange, HostNames names) {
    Optional<String> inHost = exchange.header("Host").flatMap(names::bucketIn);
    String path = path(exchange).substring(1);
    if (inHost.isEmpty()) {
      return ofPath(path);
    }
    if (!BucketName.isValid(inHost.get())) {
      throw invalid(inHost.get());
    }
    return new Target(inHost.get(), PercentDecoding.decode(path, "key"), true);
  }

  /** The target for a key of the cluster, even if S3 cannot name it. */
  public static Target ofClusterKey(Key key) {
    return BucketName.of(key)
        .map(bucket -> new Target(bucket, key.text().substring(bucket.length() + 1), false))
        .orElseGet(() -> new Target(NO_BUCKET, key.text(), false));
  }

  /** Another object of this bucket, or the bucket itself for an empty key. */
  public Target withObject(String objectKey) {
    return new Target(bucket, objectKey, isInHost);
  }

  /** The path of a request as the client sent it. */
  public static String path(Exchange exchange) {
    String path = exchange.rawPath().substring(Routes.S3_PATH_PREFIX.length());
    return path.isEmpty() ? "/" : path;
  }

  /**
   * The target of a path without its first slash, percent-encoded.
   *
   * @throws S3Error when the bucket has a name that S3 does not allow
   */
  public static Target ofPath(String path) {
    String decoded = PercentDecoding.decode(path, "key");
    int slash = decoded.indexOf('/');
    String bucket = slash < 0 ? decoded : decoded.substring(0, slash);
    if (!decoded.isEmpty() && !BucketName.isValid(bucket)) {
      throw invalid(bucket);
    }
    return new Target(bucket, slash < 0 ? "" : decoded.substring(slash + 1), false);
  }

  private static S3Error invalid(String bucket) {
    return new S3Error(
        400, "InvalidBucketName", BucketName.NAMING_RULE_MESSAGE + ", not \"" + bucket + "\".");
  }

  /**
   * Refuses the creation of a bucket with a name that other S3 servers refuse. Objects can still be
   * stored under such a bucket name.
   */
  public void requireValidNameForNewBucket() {
    if (!BucketName.canBeCreated(bucket)) {
      throw invalid(bucket);
    }
  }

  public boolean isObject() {
    return !object.isEmpty();
  }

  /** The key of an object in the cluster, or the prefix of all keys of a bucket. */
  public String text() {
    return bucket.equals(NO_BUCKET) ? object : bucket + "/" + object;
  }

  /** The URL of an object on the node that a client has asked. */
  public String url(Exchange exchange) {
    return exchange.origin() + "/" + PercentEncoding.encodePath(isInHost ? object : text());
  }

  public Key key() {
    return Key.of(text());
  }
}
