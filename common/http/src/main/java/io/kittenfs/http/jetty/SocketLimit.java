package io.kittenfs.http.jetty;

import java.nio.channels.SelectableChannel;
import java.time.Duration;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.thread.Scheduler;

/**
 * Limits the sockets of a server. A closed socket stays an open file until its selector has dropped
 * it, and a busy selector lags by so many that the stores would get no files. Thread-safe.
 */
public final class SocketLimit extends NetworkConnectionLimit {
  private static final Duration PAUSE = Duration.ofMillis(20);

  private final Scheduler scheduler;

  public SocketLimit(int max, Server server) {
    super(max, server);
    this.scheduler = server.getScheduler();
  }

  @Override
  public void onClosed(SelectableChannel channel) {
    if (channel.isRegistered()) {
      scheduler.schedule(() -> onClosed(channel), PAUSE);
    } else {
      super.onClosed(channel);
    }
  }
}
