package io.kittenfs.master.standby;

import com.google.common.net.InetAddresses;
import io.kittenfs.machine.HostAddress;
import io.kittenfs.model.cluster.NodeUrl;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;

/**
 * How a master finds the others.
 *
 * @param advertise the URL at which the others reach this master; determined automatically when
 *     empty
 * @param seeds the masters of {@code --join}, which may include this one
 */
public record JoinSettings(Optional<NodeUrl> advertise, List<NodeUrl> seeds) {
  /** A master that joins no other. */
  public static final JoinSettings NONE = new JoinSettings(Optional.empty(), List.of());

  /** The addresses of a master that listens at this URL. */
  public Seeds seedsFor(NodeUrl listenUrl) throws UnknownHostException {
    NodeUrl self = advertise.orElse(listenUrl);
    if (advertise.isEmpty() && InetAddress.getByName(self.host()).isAnyLocalAddress()) {
      self =
          new NodeUrl(
              self.scheme(),
              InetAddresses.toAddrString(HostAddress.find(seeds.stream().findFirst())),
              self.port());
    }
    return new Seeds(
        self.toString(), seeds.stream().map(NodeUrl::toString).distinct().sorted().toList());
  }
}
