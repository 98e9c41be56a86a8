package io.kittenfs.http.body;

import io.kittenfs.access.Action;
import io.kittenfs.http.NonBlockingChannel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.Future;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.io.RetainableByteBuffer;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.IO;
import org.eclipse.jetty.util.IteratingCallback;

/**
 * Copies a channel to a response, and holds no thread while it waits for either. Closes the
 * channel.
 */
final class ChannelSender extends IteratingCallback {
  private final NonBlockingChannel source;
  private final RetainableByteBuffer buffer;
  private final Response response;
  private final Callback done;
  private boolean hasEnded;

  ChannelSender(
      NonBlockingChannel source, RetainableByteBuffer buffer, Response response, Callback done) {
    this.source = source;
    this.buffer = buffer;
    this.response = response;
    this.done = done;
  }

  @Override
  protected Action process() throws IOException {
    if (hasEnded) {
      return Action.SUCCEEDED;
    }
    ByteBuffer bytes = buffer.getByteBuffer().clear();
    int count = source.tryRead(bytes);
    hasEnded = count < 0;
    if (count == 0) {
      Future<?> _ =
          source
              .readable()
              .thenRunAsync(this::succeeded, response.getRequest().getComponents().getExecutor())
              .exceptionally(failure -> {
                failed(failure);
                return null;
              });
    } else {
      // Only the client can make a write fail, whatever the exception.
      response.write(
          hasEnded,
          bytes.flip(),
          Callback.from(this::succeeded, cause -> failed(new EofException(cause))));
    }
    return Action.SCHEDULED;
  }

  @Override
  protected void onCompleteSuccess() {
    release();
    done.succeeded();
  }

  @Override
  protected void onCompleteFailure(Throwable failure) {
    release();
    done.failed(failure);
  }

  private void release() {
    buffer.release();
    IO.close(source);
  }
}
