package io.kittenfs.simulation;

import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.eclipse.jetty.io.Content;

/** The whole body of a response. As in Jetty, its request succeeds when its end is read. */
final class ArrivedBody implements Content.Source {
  private final Runnable succeed;
  private final Consumer<Throwable> fail;

  /** Null once it was read. */
  private ByteBuffer unread;

  ArrivedBody(byte[] bytes, Runnable succeed, Consumer<Throwable> fail) {
    this.unread = bytes.length == 0 ? null : ByteBuffer.wrap(bytes);
    this.succeed = succeed;
    this.fail = fail;
  }

  @Override
  public Content.Chunk read() {
    if (unread == null) {
      succeed.run();
      return Content.Chunk.EOF;
    }
    Content.Chunk chunk = Content.Chunk.from(unread, false);
    unread = null;
    return chunk;
  }

  @Override
  public void demand(Runnable then) {
    then.run();
  }

  @Override
  public void fail(Throwable failure) {
    fail.accept(failure);
  }
}
