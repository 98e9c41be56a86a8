package io.kittenfs.s3;

import com.google.common.base.Stopwatch;
import com.google.common.base.Throwables;
import io.kittenfs.http.Exchange;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * An answer to a request that may take minutes. Sends a space now and then, as AWS does, so that
 * the client does not give up; a refusal then comes with the status 200. Used by one thread.
 */
final class SlowAnswer {
  private static final Duration PAUSE = Duration.ofSeconds(10);

  private final Exchange exchange;
  private final Stopwatch sinceLast = Stopwatch.createStarted();
  private boolean hasBegun;

  SlowAnswer(Exchange exchange) {
    this.exchange = exchange;
  }

  /** Sends a space if nothing was sent for a while. Called often. */
  void keepAlive() throws IOException {
    if (sinceLast.elapsed().compareTo(PAUSE) < 0) {
      return;
    }
    if (!hasBegun) {
      hasBegun = true;
      exchange.status(200);
      exchange.header("Content-Type", "application/xml");
      write(Xml.DECLARATION);
    }
    write(" ");
    exchange.output().flush();
    sinceLast.reset().start();
  }

  private void write(String text) throws IOException {
    exchange.output().write(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Does work on another thread, and keeps the client waiting meanwhile. */
  <T> T await(Callable<T> work) throws IOException {
    FutureTask<T> task = new FutureTask<>(work);
    Thread thread = new Thread(task, "s3-copy");
    thread.setDaemon(true);
    thread.start();
    while (true) {
      try {
        return task.get(PAUSE.toMillis(), TimeUnit.MILLISECONDS);
      } catch (TimeoutException e) {
        keepAlive();
      } catch (ExecutionException e) {
        Throwables.throwIfInstanceOf(e.getCause(), IOException.class);
        Throwables.throwIfUnchecked(e.getCause());
        throw new IllegalStateException(e.getCause());
      } catch (InterruptedException e) {
        task.cancel(true);
        Thread.currentThread().interrupt();
        throw new InterruptedIOException();
      }
    }
  }

  /** Ends the answer. */
  void end(Xml document) throws IOException {
    if (hasBegun) {
      write(document.element());
    } else {
      document.write(exchange, 200);
    }
  }

  /** Ends the answer with a refusal if it has begun; otherwise throws it. */
  void refuse(S3Error error) throws IOException {
    if (!hasBegun) {
      throw error;
    }
    write(Xml.ofError(error, exchange.requestId()).element());
  }
}
