package io.kittenfs.worker;

import com.google.common.net.InetAddresses;
import io.kittenfs.machine.HostAddress;
import io.kittenfs.model.cluster.NodeUrl;
import java.io.IOException;
import java.net.InetAddress;

/**
 * The URL under which other nodes reach a worker: the value of {@code --advertise}, else the
 * address on which it listens, or its machine's address if it listens on all interfaces. The
 * machine's address may change while the worker runs. Safe for use by many threads.
 */
final class AdvertisedUrl {
  private final WorkerSettings settings;
  private final int port;
  private volatile NodeUrl lastFoundUrl;

  /**
   * @param port the port on which the worker listens
   * @throws IOException when the address to listen on cannot be resolved
   */
  AdvertisedUrl(WorkerSettings settings, int port) throws IOException {
    this.settings = settings;
    this.port = port;
    this.lastFoundUrl = find();
  }

  /** The URL that was found last; does not block. */
  NodeUrl lastFoundUrl() {
    return lastFoundUrl;
  }

  /** Determines the URL again; may block while names are resolved. */
  NodeUrl findAgain() {
    try {
      lastFoundUrl = find();
    } catch (IOException e) {
      // The host name does not resolve at the moment, so the last URL is kept.
    }
    return lastFoundUrl;
  }

  private NodeUrl find() throws IOException {
    if (settings.advertise().isPresent()) {
      return settings.advertise().get();
    }
    InetAddress address = InetAddress.getByName(settings.http().host());
    InetAddress reachable =
        address.isAnyLocalAddress()
            ? HostAddress.find(settings.masters().stream().findFirst())
            : address;
    return new NodeUrl(settings.http().scheme(), InetAddresses.toAddrString(reachable), port);
  }
}
