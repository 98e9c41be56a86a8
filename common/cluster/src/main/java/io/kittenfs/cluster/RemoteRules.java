package io.kittenfs.cluster;

import io.kittenfs.access.AccountChange;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.keys.RuleChanges;
import io.kittenfs.model.bucket.SettingsChange;
import io.kittenfs.model.cluster.NodeAddress;
import io.kittenfs.model.cluster.NodeUrl;
import io.kittenfs.transport.Endpoint;
import io.kittenfs.transport.NodeHttp;
import io.kittenfs.transport.NodeUnreachableException;
import io.kittenfs.wire.UpgradeGate;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.eclipse.jetty.client.Request;

/** Sends changes of bucket settings and accounts to a master. Safe for use by many threads. */
public final class RemoteRules implements RuleChanges {
  /** The path at which masters accept changes of bucket settings. */
  public static final String PATH = "/local/rules/buckets";

  private static final int MAX_BODY_BYTES = 200_000;

  /** Changes the settings of a bucket. */
  public static final Endpoint<SettingsChange, Void> SETTINGS =
      Endpoint.of("POST " + PATH)
          .taking(SettingsChange.class, MAX_BODY_BYTES, "These rules are too many, or malformed.");

  /** Changes users or their credentials. */
  public static final Endpoint<AccountChange, Void> ACCOUNTS =
      Endpoint.of("POST /local/accounts")
          .taking(AccountChange.class, MAX_BODY_BYTES, "Only KittenFS servers use this route.");

  /**
   * How long to wait for the master's answer: long enough for a standby master to take over, and
   * for all nodes to learn of the change.
   */
  private static final Duration DEADLINE = Duration.ofSeconds(30);

  private final NodeHttp http;
  private final Supplier<Optional<NodeUrl>> master;
  private final UpgradeGate upgrade;
  private final BiConsumer<Request, Duration> sender;

  /**
   * @param master supplies the master to ask now; empty if there is none
   */
  public RemoteRules(NodeHttp http, Supplier<Optional<NodeUrl>> master, UpgradeGate upgrade) {
    this(http, master, upgrade, http::call);
  }

  /**
   * @param sender sends a request with a deadline, and throws as {@link NodeHttp#call}
   */
  public RemoteRules(
      NodeHttp http,
      Supplier<Optional<NodeUrl>> master,
      UpgradeGate upgrade,
      BiConsumer<Request, Duration> sender) {
    this.upgrade = upgrade;
    this.sender = sender;
    this.http = http;
    this.master = master;
  }

  @Override
  public void apply(SettingsChange change) {
    send(SETTINGS, change);
  }

  @Override
  public UpgradeGate upgrade() {
    return upgrade;
  }

  @Override
  public void signOn(AccountChange change) {
    send(ACCOUNTS, change);
  }

  /** Sends a change to {@link #SETTINGS} or {@link #ACCOUNTS} on the master. */
  public <B> void send(Endpoint<B, Void> endpoint, B change) {
    NodeUrl url =
        master.get().orElseThrow(() -> unavailable("This server is not part of a store."));
    try {
      sender.accept(http.request(NodeAddress.ofMaster(url), endpoint.sending(change)), DEADLINE);
    } catch (NodeUnreachableException e) {
      throw e.neverSent() || e.isWrongNode()
          ? unavailable(e.getMessage())
          : new KittenException(
              ErrorCode.OUTCOME_UNKNOWN,
              "The server stopped answering. The change may or may not have been made.",
              e);
    }
  }

  private static KittenException unavailable(String why) {
    return new KittenException(ErrorCode.UNAVAILABLE, why + " Nothing was changed.");
  }
}
