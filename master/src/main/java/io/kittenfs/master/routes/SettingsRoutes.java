package io.kittenfs.master.routes;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.kittenfs.access.ClusterSecret;
import io.kittenfs.access.Credential;
import io.kittenfs.access.http.Access;
import io.kittenfs.access.routes.TokenRoutes;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Json;
import io.kittenfs.http.JsonBodies;
import io.kittenfs.http.server.Routes;
import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.master.node.MasterNode;
import io.kittenfs.master.node.MasterSettings;
import io.kittenfs.master.node.ViewPropagation;
import io.kittenfs.master.notify.Notifier;
import io.kittenfs.master.registry.RegistryCommand;
import io.kittenfs.master.registry.RegistrySnapshot;
import io.kittenfs.master.registry.settings.RestoreSettings;
import io.kittenfs.master.registry.settings.RestoreSettings.SavedTokens;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.bucket.BucketSettings;
import io.kittenfs.model.bucket.ClusterSettings;
import io.kittenfs.model.bucket.Setting;
import io.kittenfs.wire.WireJson;
import io.kittenfs.wire.backup.RestoreReport;
import io.kittenfs.wire.backup.RestoreReport.Failure;
import io.kittenfs.wire.backup.SavedSettings;
import io.kittenfs.wire.cluster.ClusterView;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * The routes with which admins save and restore tokens and the settings of buckets.
 *
 * @param rulesChanged called after each change
 * @param random must be unpredictable
 */
public record SettingsRoutes(
    MasterNode node,
    MasterSettings master,
    ClusterKeys keys,
    ViewPropagation nodes,
    RuleConfirmation confirmation,
    Notifier notifier,
    Runnable rulesChanged,
    RandomGenerator random) {
  /** Enough for the most tokens and tombstones that a cluster can have. */
  private static final int MAX_BODY_BYTES = 12 << 20;

  public void addTo(Routes routes) {
    routes.openTo(Access.ADMINS_AND_THEIR_SESSIONS).get("/settings:backup", this::save);
    routes.post("/settings:restore", this::restore, "force", "dry_run");
  }

  private RegistrySnapshot snapshot() {
    return node.withStore(store -> store.registry().snapshot());
  }

  private void save(Exchange exchange) throws IOException {
    ClusterView view = snapshot().view();
    byte[] tokens =
        WireJson.write(
            new SavedTokens(
                view.cluster(),
                node.now(),
                view.tokens(),
                view.settings().policies(),
                view.settings().groups()));
    Optional<ClusterSecret> secret =
        master
            .http()
            .secret()
            .filter(any ->
                !view.tokens().isEmpty()
                    || !view.settings().policies().isEmpty()
                    || !view.settings().groups().isEmpty());
    // The gaps in the bucket's history are left out here, because a backup stores them together
    // with that history.
    ClusterSettings settings =
        view.settings()
            .withBuckets(
                Maps.transformValues(
                    view.settings().buckets(),
                    bucket -> bucket.with(Setting.RESTORED_GAPS, List.of())));
    Json.write(
        exchange,
        200,
        SavedSettings.of(secret.map(it -> it.seal(tokens, random)).orElse(null), settings, null));
  }

  private void restore(Exchange exchange) throws IOException {
    boolean isForced = exchange.query().flag("force");
    boolean isDryRun = exchange.query().flag("dry_run");
    SavedSettings saved =
        JsonBodies.read(
            exchange,
            SavedSettings.class,
            MAX_BODY_BYTES,
            "Send the answer of GET /settings:backup.");
    List<Failure> failures = new ArrayList<>();
    RestoreSettings command =
        new RestoreSettings(
            usableTokens(saved, failures),
            ClusterSettings.NONE.withBuckets(usableBuckets(saved, failures)),
            isForced || isEmpty(),
            isForced,
            node.now());
    RegistrySnapshot before = snapshot();
    RegistryCommand.Applied<RestoreReport> planned = command.applyTo(before);
    RestoreReport report = planned.answer();
    if (!isDryRun && planned.state() != before) {
      report = notifier.checkAndApplySettingsChange(command, () -> nodes.change(node, command));
      rulesChanged.run();
    }
    if (!isDryRun && saved.hasWriteRules() && report.needsForce().isEmpty()) {
      confirmation.await(saved.hasQuotas());
    }
    if (saved.hasTokens() && master.http().secret().isEmpty()) {
      report = report.leavingOut("tokens (this store has no secret, and lets everybody in)");
    }
    Json.write(exchange, 200, report.with(failures, command.mayChange()));
  }

  /** Leaves out the rules for webhooks that this store lacks. */
  private NavigableMap<String, BucketSettings> usableBuckets(
      SavedSettings saved, List<Failure> failures) {
    Set<String> known = master.http().s3().webhooks().keySet();
    NavigableMap<String, BucketSettings> usable = new TreeMap<>();
    saved
        .wholeBuckets()
        .forEach((name, settings) -> {
          Sets.difference(settings.eventTargets(), known)
              .forEach(target ->
                  failures.add(
                      new Failure(
                          RestoreSettings.nameOf(Setting.EVENTS, name),
                          "Start the store with --webhook " + target + "=URL.")));
          usable.put(
              name,
              settings.with(
                  Setting.EVENTS,
                  settings.events().stream()
                      .filter(rule -> known.contains(rule.target()))
                      .toList()));
        });
    return usable;
  }

  private boolean isEmpty() throws IOException {
    return keys.list(new ListScope("", "", ListScope.Kind.PRESENT, true), Optional.empty(), 1)
        .next()
        .isEmpty();
  }

  private SavedTokens usableTokens(SavedSettings saved, List<Failure> failures) throws IOException {
    SavedTokens none = new SavedTokens(null, node.now(), List.of());
    if (saved.users() != null && master.http().secret().isPresent()) {
      return usable(
          new SavedTokens(
              null,
              node.now(),
              saved.users().tokens(),
              saved.users().policies(),
              saved.users().groups()),
          failures);
    }
    if (saved.sealedTokens() == null || master.http().secret().isEmpty()) {
      return none;
    }
    Optional<byte[]> plain = master.http().secret().get().unseal(saved.sealedTokens());
    if (plain.isEmpty()) {
      failures.add(
          new Failure(
              "tokens",
              "They are sealed with another secret than this store has. Give it the secret of"
                  + " the time of the backup, in its file cluster-secret if it has one, and restart"
                  + " it. Then repeat the restore with --settings."));
      return none;
    }
    return usable(WireJson.read(plain.get(), SavedTokens.class), failures);
  }

  private SavedTokens usable(SavedTokens tokens, List<Failure> failures) {
    Set<String> known =
        snapshot().view().tokens().stream().map(Credential::id).collect(Collectors.toSet());
    List<Credential> usable = new ArrayList<>();
    for (Credential token : tokens.all()) {
      try {
        if (!token.wasDeleted() && !token.isExpired(node.now()) && !known.contains(token.id())) {
          TokenRoutes.requireUsable(token, master);
        }
        usable.add(token);
      } catch (KittenException e) {
        failures.add(new Failure(RestoreSettings.nameOf(token), e.getMessage()));
      }
    }
    return new SavedTokens(
        tokens.cluster(), tokens.savedAt(), usable, tokens.policies(), tokens.groups());
  }
}
