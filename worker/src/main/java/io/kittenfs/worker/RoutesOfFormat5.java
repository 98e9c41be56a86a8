package io.kittenfs.worker;

import io.kittenfs.access.http.AccessControl;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.KeyRoute;
import io.kittenfs.http.server.Routes;
import io.kittenfs.keys.KeyCall;
import io.kittenfs.kv.ValueHandler;
import io.kittenfs.model.Key;
import io.kittenfs.model.ObjectLock;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.VersionId;
import io.kittenfs.model.history.Removal;
import io.kittenfs.wire.KvProtocol;
import java.io.IOException;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The routes to which a node of 1.2.0 sends single changes while it does not know the format of its
 * cluster. Standby masters of 1.2.0 never know the format. This release sends nothing here.
 */
record RoutesOfFormat5(KeysOfWorker keys, AccessControl control) {
  void addTo(Routes routes, UnaryOperator<KeyRoute> withErrorHandling) {
    routes
        .patchKey(
            KvProtocol.VALUES_ROUTE,
            withErrorHandling.apply(this::change),
            "ttl",
            KvProtocol.UNDO_PARAMETER,
            KvProtocol.TAGS_PARAMETER,
            KvProtocol.LOCK_PARAMETER,
            KvProtocol.BYPASS_GOVERNANCE_PARAMETER,
            KvProtocol.VERSION_PARAMETER)
        .deleteKey(
            KvProtocol.VALUES_ROUTE,
            withErrorHandling.apply(this::delete),
            KvProtocol.DELETE_FOREVER_PARAMETER,
            KvProtocol.HOLD_PARAMETER,
            KvProtocol.HELD_PARAMETER,
            KvProtocol.REMOVAL_HEADER);
  }

  private void delete(Exchange exchange, Key key) {
    ValueHandler values = new ValueHandler(keys.keys(key.slot()));
    Optional<Removal> named =
        exchange
            .query()
            .get(KvProtocol.REMOVAL_HEADER)
            .or(() -> exchange.header(KvProtocol.REMOVAL_HEADER))
            .map(Removal::parse);
    if (named.filter(removal -> removal.kind() == Removal.Kind.PURGE).isPresent()) {
      control.requireSecretIfLocksExist(exchange);
    }
    if (named.isPresent() || exchange.query().flag(KvProtocol.HELD_PARAMETER)) {
      values.remove(exchange, key, named.orElse(Removal.OF_HELD_VALUES));
    } else {
      values.delete(exchange, key);
    }
  }

  private void change(Exchange exchange, Key key) throws IOException {
    ValueHandler values = new ValueHandler(keys.keys(key.slot()));
    if (exchange.query().flag(KvProtocol.UNDO_PARAMETER)) {
      values.undo(exchange, key);
    } else if (exchange.query().flag(KvProtocol.TAGS_PARAMETER)) {
      String tags = exchange.header(RepresentationFields.TAGS).orElse("");
      values.change(exchange, new KeyCall.Tag(key, ValueHandler.version(exchange), tags));
    } else if (exchange.query().get(KvProtocol.LOCK_PARAMETER).isPresent()) {
      ObjectLock lock =
          ObjectLock.parse(exchange.query().get(KvProtocol.LOCK_PARAMETER).orElseThrow());
      Optional<VersionId> id = ValueHandler.version(exchange);
      values.change(
          exchange,
          new KeyCall.Lock(
              key, id, lock, exchange.query().flag(KvProtocol.BYPASS_GOVERNANCE_PARAMETER)));
    } else {
      values.touch(exchange, key);
    }
  }
}
