package io.kittenfs.http.jetty;

import java.nio.channels.SelectableChannel;
import java.time.Duration;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.thread.Scheduler;

/**
 * Limits the number of sockets of a server. A closed socket is still counted until its selector has
 * deregistered it, because it keeps its file descriptor until then. A busy selector can fall so far
 * behind that no descriptors would be left for the stores. Thread-safe.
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
