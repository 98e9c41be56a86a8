package io.kittenfs.e2e.minio;

/**
 * The name of one detail of an answer.
 *
 * @param subject a bucket, an {@link ObjectName}, or an access key
 * @param aspect such as the name of a header
 */
record Fact(String subject, String aspect) {
  /** The subject without the id of a version. */
  String name() {
    return subject.replaceFirst(" (null|[0-9a-f-]{36})$", "");
  }

  String bucket() {
    return subject.replaceFirst("/.*", "");
  }

  @Override
  public String toString() {
    return subject + ": " + aspect;
  }
}
