package io.kittenfs.e2e.minio;

import com.google.common.base.Ascii;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A generated request, before it is signed. */
final class S3Request {
  /** Where its signature and its fields travel. */
  enum Way {
    HEADERS,
    URL,
    FORM,
    ANONYMOUS
  }

  final String method;
  final String key;
  final List<Map.Entry<String, String>> parameters = new ArrayList<>();

  /** Headers, parameters of a signed URL, or fields of a form, by the way. */
  final Map<String, String> fields = new TreeMap<>();

  /** Signed headers, whatever the way. */
  final Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

  final Map<String, String> unsigned = new TreeMap<>();

  /** The operation, and what sets it apart from others of its case. */
  String label;

  /** False for a request about all buckets. */
  boolean isForBucket = true;

  Way way = Way.HEADERS;
  String body = "";

  /** The key is empty for the bucket itself. */
  S3Request(String operation, String method, String key) {
    this.method = method;
    this.key = key;
    this.label = operation;
  }

  @CanIgnoreReturnValue
  S3Request with(String name, String value) {
    parameters.add(Map.entry(name, value));
    return this;
  }

  @CanIgnoreReturnValue
  S3Request label(String text) {
    label = text;
    return this;
  }

  @CanIgnoreReturnValue
  S3Request anonymous() {
    way = Way.ANONYMOUS;
    return label("anonymous " + label);
  }

  @CanIgnoreReturnValue
  S3Request body(String text) {
    body = text;
    return this;
  }

  @Override
  public String toString() {
    return Stream.of(label, way, key, parameters, fields, headers, unsigned, body)
        .map(it -> Ascii.truncate(it.toString(), 150, "…"))
        .collect(Collectors.joining(" "));
  }
}
