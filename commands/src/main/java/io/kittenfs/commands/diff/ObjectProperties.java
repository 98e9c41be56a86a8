package io.kittenfs.commands.diff;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.base.Utf8;
import io.kittenfs.http.request.MediaTypes;
import io.kittenfs.keys.ValueHeaders;
import io.kittenfs.model.ObjectLock;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Gives the headers, tags and lock of an object one form, in which a faithful copy on another kind
 * of server equals its original.
 */
final class ObjectProperties {
  static final String METADATA_PREFIX = "x-amz-meta-";

  /** The headers that an upload chooses, beside the metadata. */
  static final Set<String> HEADERS =
      Set.of(
          "cache-control",
          "content-disposition",
          "content-encoding",
          "content-language",
          "content-type",
          "expires",
          "x-amz-website-redirect-location");

  private ObjectProperties() {}

  /**
   * The values by names such as {@code header expires} or {@code tag color}.
   *
   * @param headers as S3 sends them. Those that describe the response are ignored
   * @param now a retention period that has ended by then is left out, since it protects nothing
   */
  static Map<String, String> of(
      Map<String, String> headers, Map<String, String> tags, ObjectLock lock, Instant now) {
    Map<String, String> all = new HashMap<>();
    headers.forEach((anyCase, value) -> {
      String name = Ascii.toLowerCase(anyCase);
      String text = name.equals("content-encoding") ? withoutChunks(value) : decoded(value).strip();
      if (!text.isEmpty() && (HEADERS.contains(name) || name.startsWith(METADATA_PREFIX))) {
        all.put("header " + name, text);
      }
    });
    all.putIfAbsent("header content-type", MediaTypes.BYTES);
    // KittenFS sends this for an object without the header, and S3 cannot tell the two apart.
    all.remove("header cache-control", ValueHeaders.DEFAULT_CACHE_CONTROL);
    tags.forEach((name, value) -> all.put("tag " + name, value));
    ObjectLock inForce =
        new ObjectLock(lock.periodAt(now), lock.legalHold().filter(isOn -> isOn), lock.daysAfter());
    if (!inForce.isNone()) {
      all.put("lock", inForce.text());
    }
    return all;
  }

  /** Some servers keep {@code aws-chunked}, which describes only the upload. */
  private static String withoutChunks(String encodings) {
    return Splitter.on(',')
        .trimResults()
        .splitToStream(encodings)
        .filter(encoding -> !Ascii.equalsIgnoreCase(encoding, "aws-chunked"))
        .collect(Collectors.joining(", "));
  }

  /** Decodes a header that has one character for each byte of UTF-8. */
  private static String decoded(String value) {
    byte[] bytes = value.getBytes(StandardCharsets.ISO_8859_1);
    return CharMatcher.inRange((char) 0, (char) 0xff).matchesAllOf(value)
            && Utf8.isWellFormed(bytes)
        ? new String(bytes, StandardCharsets.UTF_8)
        : value;
  }
}
