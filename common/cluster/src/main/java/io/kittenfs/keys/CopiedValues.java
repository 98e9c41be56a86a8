package io.kittenfs.keys;

import io.kittenfs.http.request.ByteRange;
import io.kittenfs.http.request.EntityTags;
import io.kittenfs.model.Key;
import io.kittenfs.model.ValueSource;
import io.kittenfs.model.VersionId;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The body of a copy, which concatenates stored values. They are read again each time the body is
 * sent, and must still have the ETags with which they were added. Used by one thread.
 */
public final class CopiedValues extends ReplayableBody {
  private final KeyOperations keys;
  private final List<Source> sources = new ArrayList<>();
  private long length;
  private Optional<ValueSource> origin = Optional.empty();
  private ReadSource source = ReadSource.CURRENT;

  private record Source(Key key, ReadOptions options) {}

  /** Creates an empty body. */
  public CopiedValues(KeyOperations keys) {
    this.keys = keys;
  }

  /** Adds a whole value, which is checked against its digest as it is read. */
  public CopiedValues add(Key key, String etag, long size) {
    return add(key, etag, ReadOptions.NONE, size);
  }

  /** Sets which version of their keys is read for the values that are added from now on. */
  public CopiedValues readingFrom(ReadSource readSource) {
    source = readSource;
    return this;
  }

  /**
   * Adds a whole value, and remembers its digest so that machines that already have the bytes need
   * not receive them.
   */
  public CopiedValues add(Key key, ValueInfo value) {
    return add(key, value.etag(), value.size()).rememberOrigin(key, value, 0);
  }

  /**
   * Adds a part of a value, and remembers the value's digest so that machines that already have the
   * bytes need not receive them.
   */
  public CopiedValues add(Key key, ValueInfo value, ByteRange.Part part) {
    return add(key, value.etag(), ReadOptions.NONE.withRange(part), part.length())
        .rememberOrigin(key, value, part.first());
  }

  private CopiedValues rememberOrigin(Key key, ValueInfo value, long offset) {
    String version =
        source instanceof ReadSource.Version old
            ? old.id().map(VersionId::text).orElse(null)
            : null;
    origin =
        value
            .digest()
            .filter(any -> sources.size() == 1 && length > SMALL_BYTES)
            .map(sha256 ->
                new ValueSource.Copied(key.text(), sha256.toString(), offset, length, version));
    return this;
  }

  @Override
  public Optional<ValueSource> source() {
    return origin.filter(any -> sources.size() == 1);
  }

  private CopiedValues add(Key key, String etag, ReadOptions options, long bytes) {
    sources.add(
        new Source(key, options.withSource(source).matching(new EntityTags(false, List.of(etag)))));
    length += bytes;
    return this;
  }

  @Override
  public long contentLength() {
    return length;
  }

  @Override
  public void writeTo(OutputStream out) throws IOException {
    for (Source each : sources) {
      try (Value value = CopySteps.openSource(keys, each.key(), each.options())) {
        value.writeTo(out, cause -> CopySteps.unreadable(keys, each.key(), cause));
      }
    }
  }
}
