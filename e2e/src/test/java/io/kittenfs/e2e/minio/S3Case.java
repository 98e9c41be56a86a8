package io.kittenfs.e2e.minio;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import java.util.List;

/**
 * Requests of which one is unusual in one way. The others prepare it, or read what it has done.
 *
 * @param name the operation and what is unusual, such as {@code PutObject Expires=past}
 * @param subject the request that the name is about
 */
record S3Case(String name, String bucket, List<S3Request> requests, S3Request subject) {
  static S3Case of(
      String name,
      String bucket,
      List<S3Request> before,
      S3Request subject,
      List<S3Request> after) {
    return new S3Case(
        name,
        bucket,
        ImmutableList.copyOf(Iterables.concat(before, List.of(subject), after)),
        subject);
  }

  /** The name of one of its requests in the list of differences. */
  String nameOf(S3Request request) {
    return request.equals(subject) ? name : name + " > " + request.label;
  }
}
