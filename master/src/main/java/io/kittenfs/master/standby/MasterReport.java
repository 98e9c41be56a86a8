package io.kittenfs.master.standby;

import com.google.common.collect.ImmutableMap;
import io.kittenfs.master.registry.RegistrySnapshot;
import io.kittenfs.model.cluster.NodeUrl;
import io.kittenfs.tls.CertificateEnd;
import io.kittenfs.wire.cluster.Traffic;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * What masters tell each other about themselves: request and response of {@code POST
 * /local/masters}.
 *
 * @param hasCluster whether the master knows a cluster, or has founded one
 * @param decided the version of the last decision in its registry; see {@link
 *     RegistrySnapshot#lastDecisionVersion}
 * @param version the version of its view
 * @param founder the URL of the master that it expects to found a new cluster, or null; see {@link
 *     Seeds#founder}
 * @param unreachable the URLs of the masters that do not answer it
 */
public record MasterReport(
    String url,
    Role.Kind role,
    boolean hasCluster,
    long decided,
    long version,
    String founder,
    List<String> unreachable,
    Details details) {
  /** Checks what arrives from other nodes. */
  public MasterReport {
    url = NodeUrl.parse(url).toString();
    Objects.requireNonNull(role, "role");
    unreachable = unreachable == null ? List.of() : List.copyOf(unreachable);
    Objects.requireNonNull(details, "details");
  }

  /**
   * The part of a report that elections do not use.
   *
   * @param flags the settings that must be the same on all masters, as one text
   * @param settings the remaining shared settings, by name
   * @param down the workers that are down, if the master gets their heartbeats
   * @param traffic the requests for keys that it has answered
   * @param endingCertificates its certificates that end soon
   */
  public record Details(
      String flags,
      Map<String, String> settings,
      Map<Integer, Instant> down,
      Traffic traffic,
      List<CertificateEnd> endingCertificates) {
    /** Copies the collections; null stands for an empty one. */
    public Details {
      flags = Objects.requireNonNullElse(flags, "");
      settings = settings == null ? Map.of() : ImmutableMap.copyOf(settings);
      endingCertificates = endingCertificates == null ? List.of() : List.copyOf(endingCertificates);
    }
  }
}
