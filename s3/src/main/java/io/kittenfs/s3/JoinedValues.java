package io.kittenfs.s3;

import io.kittenfs.client.NodeStream;
import io.kittenfs.cluster.ClusterClient;
import io.kittenfs.cluster.KvRequest;
import io.kittenfs.keys.ReplayableBody;
import io.kittenfs.model.Key;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Values of the cluster, one after the other, as the body of a request that stores them under
 * another key. Each must still be the one that was chosen. Used by one thread.
 */
final class JoinedValues extends ReplayableBody {

  private final ClusterClient client;
  private final List<Part> parts = new ArrayList<>();
  private long length;

  /**
   * A value, or a part of it.
   *
   * @param etag with quotes, as the cluster has it
   * @param range such as {@code bytes=0-99}; empty for all
   */
  private record Part(Key key, String etag, Optional<String> range) {}

  JoinedValues(ClusterClient client) {
    this.client = client;
  }

  /** Adds a value of this length. */
  JoinedValues add(Key key, String etag, Optional<String> range, long bytes) {
    parts.add(new Part(key, etag, range));
    length += bytes;
    return this;
  }

  @Override
  public long contentLength() {
    return length;
  }

  @Override
  public void writeTo(OutputStream out) throws IOException {
    for (Part part : parts) {
      List<Map.Entry<String, String>> headers =
          new ArrayList<>(List.of(Map.entry("If-Match", part.etag())));
      part.range().ifPresent(range -> headers.add(Map.entry("Range", range)));
      KvRequest get = KvRequest.of("GET", part.key(), Map.of(), headers);
      try (NodeStream value = client.send(get)) {
        if (value.status() != 200 && value.status() != 206) {
          throw S3Error.of(value.status(), "");
        }
        value.copyTo(
            out,
            cause ->
                new S3Error(
                    503, "SlowDown", "Reading a part failed. Nothing was stored; try again."));
      }
    }
  }
}
