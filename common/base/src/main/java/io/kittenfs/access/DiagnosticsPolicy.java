package io.kittenfs.access;

/**
 * MinIO's built-in policy for monitoring, which set-up scripts attach. Its actions allow nothing in
 * KittenFS. It is stored like any other policy when it is first attached, because a node takes all
 * rights from a user whose policy it does not know.
 */
public final class DiagnosticsPolicy {
  public static final String NAME = "diagnostics";

  public static final String DOCUMENT =
      "{\"Version\":\"2012-10-17\",\"Statement\":[{\"Effect\":\"Allow\",\"Action\":["
          + "\"admin:BandwidthMonitor\",\"admin:ConsoleLog\",\"admin:OBDInfo\",\"admin:Profiling\","
          + "\"admin:Prometheus\",\"admin:ServerInfo\",\"admin:ServerTrace\",\"admin:TopLocksInfo\""
          + "],\"Resource\":[\"arn:aws:s3:::*\"]}]}";

  private DiagnosticsPolicy() {}
}
