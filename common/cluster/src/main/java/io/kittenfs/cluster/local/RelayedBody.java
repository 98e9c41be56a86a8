package io.kittenfs.cluster.local;

import io.kittenfs.keys.ReplayableBody;
import io.kittenfs.model.Checksum;
import io.kittenfs.model.ValueSource;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;

/**
 * A body that is forwarded to a leader, while a member of the same group in this process keeps a
 * copy of its bytes.
 */
public final class RelayedBody extends ReplayableBody implements AutoCloseable {
  private final ReplayableBody body;
  private final ValueSource.Relayed source;
  private final Checksum.Sink localMemberSink;
  private final Runnable release;

  private boolean wasWritten;

  /**
   * @param localMemberSink receives each byte before the leader does
   * @param release lets the member drop the bytes, unless the leader has asked for them
   */
  public RelayedBody(
      ReplayableBody body,
      ValueSource.Relayed source,
      Checksum.Sink localMemberSink,
      Runnable release) {
    this.body = body;
    this.source = source;
    this.localMemberSink = localMemberSink;
    this.release = release;
  }

  @Override
  public long contentLength() {
    return body.contentLength();
  }

  @Override
  public Optional<ValueSource> source() {
    return Optional.of(source);
  }

  @Override
  public boolean isOneShot() {
    return body.isOneShot();
  }

  @Override
  public boolean isConsumed() {
    return body.isConsumed();
  }

  @Override
  public void writeTo(OutputStream out) throws IOException {
    boolean isFirst = !wasWritten;
    wasWritten = true;
    body.writeTo(isFirst ? localMemberSink.watching(out) : out);
  }

  @Override
  public void close() {
    release.run();
  }
}
