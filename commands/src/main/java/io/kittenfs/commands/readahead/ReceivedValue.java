package io.kittenfs.commands.readahead;

import io.kittenfs.client.Value;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A value in memory, whose digest has been checked. */
final class ReceivedValue implements Value {
  private final Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
  private final byte[] bytes;
  private final InputStream stream;

  ReceivedValue(Map<String, String> headers, byte[] bytes) {
    this.headers.putAll(headers);
    this.bytes = bytes;
    this.stream = new ByteArrayInputStream(bytes);
  }

  @Override
  public long size() {
    return bytes.length;
  }

  @Override
  public String etag() {
    return header("ETag").orElseThrow();
  }

  @Override
  public String contentType() {
    return header("Content-Type").orElseThrow();
  }

  @Override
  public Instant modifiedAt() {
    return time("Last-Modified").orElseThrow();
  }

  @Override
  public Optional<Instant> expiresAt() {
    return time("Expires");
  }

  private Optional<Instant> time(String name) {
    return header(name).map(it -> DateTimeFormatter.RFC_1123_DATE_TIME.parse(it, Instant::from));
  }

  @Override
  public Optional<String> header(String name) {
    return Optional.ofNullable(headers.get(name));
  }

  @Override
  public InputStream stream() {
    return stream;
  }

  @Override
  public byte[] bytes() {
    return bytes;
  }

  @Override
  public void close() {}
}
