package io.kittenfs.raft.ratis;

import io.kittenfs.model.cluster.PeerId;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;

/**
 * Probes the Raft ports of peers with plain sockets, so that gRPC's pauses between attempts do not
 * apply.
 */
record PeerPorts(PeerAddresses addresses) {
  /** The result of one attempt. */
  enum Result {
    CONNECTED,
    REFUSED,
    UNREACHABLE
  }

  /** Connects, and closes the connection without sending anything. */
  Result probe(PeerId peer, Duration timeout) {
    Optional<InetSocketAddress> address = addresses.find(peer);
    if (address.isEmpty()) {
      return Result.UNREACHABLE;
    }
    try (Socket socket = new Socket()) {
      // Otherwise no server could listen on the local port for a minute afterwards.
      socket.setReuseAddress(true);
      socket.connect(address.get(), Math.toIntExact(timeout.toMillis()));
      return Result.CONNECTED;
    } catch (ConnectException e) {
      return Result.REFUSED;
    } catch (IOException e) {
      return Result.UNREACHABLE;
    }
  }
}
