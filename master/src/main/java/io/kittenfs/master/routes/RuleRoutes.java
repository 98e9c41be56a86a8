package io.kittenfs.master.routes;

import io.kittenfs.access.AccountChange;
import io.kittenfs.cluster.RemoteRules;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.server.Routes;
import io.kittenfs.keys.RuleChanges;
import io.kittenfs.master.node.MasterNode;
import io.kittenfs.master.node.MasterSettings;
import io.kittenfs.master.node.MasterStore;
import io.kittenfs.master.node.ViewPropagation;
import io.kittenfs.master.notify.Notifier;
import io.kittenfs.master.registry.settings.ChangeAccounts;
import io.kittenfs.master.registry.settings.ChangeRules;
import io.kittenfs.model.bucket.LockRule;
import io.kittenfs.model.bucket.Setting;
import io.kittenfs.model.bucket.SettingsChange;
import io.kittenfs.wire.UpgradeGate;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Changes the settings of buckets, for other nodes and for this master's own clients. Thread-safe.
 */
public final class RuleRoutes implements RuleChanges {
  private final MasterNode node;
  private final MasterProxy proxy;
  private final ViewPropagation propagation;
  private final RuleConfirmation confirmation;
  private final MasterSettings settings;
  private final Notifier notifier;
  private final Runnable onChange;

  /**
   * @param onChange called after each change that this master has decided
   */
  public RuleRoutes(
      MasterNode node,
      MasterProxy proxy,
      ViewPropagation propagation,
      RuleConfirmation confirmation,
      MasterSettings settings,
      Notifier notifier,
      Runnable onChange) {
    this.notifier = notifier;
    this.settings = settings;
    this.confirmation = confirmation;
    this.node = node;
    this.proxy = proxy;
    this.propagation = propagation;
    this.onChange = onChange;
  }

  public void addTo(Routes forwardedRoutes) {
    forwardedRoutes.serve(RemoteRules.SETTINGS, this::answer);
    forwardedRoutes.serve(
        RemoteRules.ACCOUNTS,
        exchange -> {
          decideAccountChange(RemoteRules.ACCOUNTS.read(exchange));
          exchange.status(204);
        });
  }

  private void answer(Exchange exchange) throws IOException {
    decide(RemoteRules.SETTINGS.read(exchange));
    exchange.status(204);
  }

  @Override
  public void apply(SettingsChange change) {
    String other = node.withStore(MasterStore::election).role().target();
    if (other == null) {
      decide(change);
    } else {
      proxy.rulesOfMaster(other).apply(change);
    }
  }

  private void decide(SettingsChange change) {
    Duration maxRetention = settings.http().s3().maxRetention();
    if (change
        .newLock()
        .filter(lock -> lock.defaultRetention().compareTo(maxRetention) > 0)
        .isPresent()) {
      throw KittenException.invalid(LockRule.tooLongMessage(maxRetention));
    }
    ChangeRules command = new ChangeRules(change, node.now(), settings.keepDeleted());
    if (change.concerns(Setting.EVENTS)) {
      notifier.checkAndApplySettingsChange(command, () -> propagation.change(node, command));
    } else {
      propagation.change(node, command);
    }
    onChange.run();
    if (change.concernsWrites()) {
      confirmation.await(change.concernsQuota());
    }
  }

  @Override
  public UpgradeGate upgrade() {
    return node.upgrade();
  }

  @Override
  public Optional<Consumer<AccountChange>> accounts() {
    return Optional.of(change -> {
      String other = node.withStore(MasterStore::election).role().target();
      if (other == null) {
        decideAccountChange(change);
      } else {
        proxy.rulesOfMaster(other).send(RemoteRules.ACCOUNTS, change);
      }
    });
  }

  private void decideAccountChange(AccountChange change) {
    propagation.change(node, new ChangeAccounts(change, node.now()));
  }
}
