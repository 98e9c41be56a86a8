package io.kittenfs.master.routes;

import io.kittenfs.access.http.Access;
import io.kittenfs.access.http.AccessControl;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.server.Routes;
import io.kittenfs.master.events.StatsHistory;
import io.kittenfs.master.node.MasterNode;
import io.kittenfs.master.node.ProblemWatch;
import io.kittenfs.master.registry.RegistryCodec;
import io.kittenfs.master.standby.MasterPeers;
import io.kittenfs.master.standby.MasterReport;
import io.kittenfs.transport.Endpoints;
import java.io.IOException;

/**
 * The routes by which masters find each other and copy the registry, and by which an operator
 * forces a takeover.
 */
public final class StandbyRoutes {
  private final MasterNode node;
  private final StatsHistory history;
  private final ProblemWatch problems;

  public StandbyRoutes(MasterNode node, StatsHistory history, ProblemWatch problems) {
    this.node = node;
    this.history = history;
    this.problems = problems;
  }

  /**
   * Adds the routes.
   *
   * @param forwardedRoutes for the routes that a standby forwards
   */
  public void addTo(Routes localRoutes, Routes forwardedRoutes) {
    localRoutes
        .openTo(Access.NODES)
        .serve(MasterPeers.EXCHANGE_REPORTS, this::exchangeReports)
        .get(MasterPeers.REGISTRY_PATH, this::sendRegistry)
        .serve(
            Endpoints.ACTING,
            exchange -> node.answer(exchange, store -> store.election().role().reachesActing()));
    forwardedRoutes.postWithoutBody(
        "/takeover", exchange -> takeOver(exchange, localRoutes.control()), "accept_loss");
  }

  private void exchangeReports(Exchange exchange) throws IOException {
    MasterReport other = MasterPeers.EXCHANGE_REPORTS.read(exchange);
    history.add(other.url(), other.details().traffic());
    node.answer(
        exchange,
        store -> {
          if (other.hasCluster()
              && store.registry().snapshot().view().cluster() == null
              && store.registry().snapshot().masters().isEmpty()) {
            // Otherwise a new worker would found a second cluster before the registry is copied.
            store.registrar().beginGrace();
          }
          return store.election().exchangeReports(other);
        });
  }

  private void sendRegistry(Exchange exchange) throws IOException {
    byte[] registry = RegistryCodec.encode(node.withStore(store -> store.registry().snapshot()));
    exchange.begin(200, "application/gzip");
    exchange.output().write(registry);
  }

  private void takeOver(Exchange exchange, AccessControl control) throws IOException {
    if (!exchange.query().flag("accept_loss")) {
      throw KittenException.invalid(
          "The last changes of the former master, such as a deleted token, may be lost. If it is gone"
              + " for good, add ?accept_loss=true.");
    }
    node.answer(
        exchange,
        store -> {
          if (store.election().isActing()) {
            throw new KittenException(
                ErrorCode.CONFLICT,
                "The master at " + store.election().ownUrl() + " acts already.");
          }
          store.election().takeOverAlone();
          return store.status(
              problems.currentProblems().visibleTo(prefix -> control.mayRead(exchange, prefix)));
        });
  }
}
