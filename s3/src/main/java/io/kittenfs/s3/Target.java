package io.kittenfs.s3;

import io.kittenfs.http.Exchange;
import io.kittenfs.http.PercentDecoding;
import io.kittenfs.http.server.Routes;
import io.kittenfs.model.Key;
import io.kittenfs.model.PercentEncoding;
import java.util.regex.Pattern;

/**
 * The bucket and the key of a request. Immutable.
 *
 * @param bucket empty for all buckets
 * @param object the key in the bucket; empty for the bucket itself
 */
record Target(String bucket, String object) {
  /** For a request that makes sense only with its bucket in the host name. */
  static final String USE_PATH_STYLE =
      "Use path style: the bucket is the first segment of the path. Nothing was changed.";

  private static final Pattern BUCKET = Pattern.compile("[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]");

  /** Two dots, a dot beside a hyphen, or an IP address. */
  private static final Pattern NOT_NEW = Pattern.compile(".*(\\.[.-]|-\\.).*|\\d+(\\.\\d+){3}");

  /** The target of a request. */
  static Target of(Exchange exchange) {
    return ofPath(path(exchange).substring(1));
  }

  /** The path of a request as the client sent it. */
  static String path(Exchange exchange) {
    String path = exchange.rawPath().substring(Routes.AWS.length());
    return path.isEmpty() ? "/" : path;
  }

  /**
   * The target of a path without its first slash, percent-encoded.
   *
   * @throws S3Error when the bucket has a name that S3 does not allow
   */
  static Target ofPath(String path) {
    String decoded = PercentDecoding.decode(path, "key");
    int slash = decoded.indexOf('/');
    String bucket = slash < 0 ? decoded : decoded.substring(0, slash);
    if (!decoded.isEmpty() && !isBucket(bucket)) {
      throw invalid(bucket);
    }
    return new Target(bucket, slash < 0 ? "" : decoded.substring(slash + 1));
  }

  private static S3Error invalid(String bucket) {
    return new S3Error(
        400,
        "InvalidBucketName",
        "A bucket has 3 to 63 lower-case letters, digits, dots and hyphens, not \""
            + bucket
            + "\".");
  }

  /**
   * Refuses to create a bucket with a name that other S3 servers refuse. Objects can be stored in
   * it all the same.
   */
  void requireNewBucket() {
    if (NOT_NEW.matcher(bucket).matches()) {
      throw invalid(bucket);
    }
  }

  /** Whether a bucket can have this name. */
  static boolean isBucket(String name) {
    return BUCKET.matcher(name).matches();
  }

  boolean isObject() {
    return !object.isEmpty();
  }

  /** The key of an object in the cluster, or the prefix of all keys of a bucket. */
  String text() {
    return bucket + "/" + object;
  }

  /** The URL of an object on the node that a client has asked. */
  String url(Exchange exchange) {
    return exchange.origin() + "/" + PercentEncoding.encodePath(text());
  }

  Key key() {
    return Key.of(text());
  }
}
