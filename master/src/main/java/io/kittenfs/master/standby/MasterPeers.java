package io.kittenfs.master.standby;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.master.registry.Registry;
import io.kittenfs.master.registry.RegistryCodec;
import io.kittenfs.master.registry.RegistrySnapshot;
import io.kittenfs.model.cluster.NodeAddress;
import io.kittenfs.model.cluster.NodeUrl;
import io.kittenfs.tasks.Job;
import io.kittenfs.tasks.TaskQueue;
import io.kittenfs.transport.Endpoint;
import io.kittenfs.transport.NodeHttp;
import io.kittenfs.transport.NodeRefusedException;
import io.kittenfs.transport.RequestTarget;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.eclipse.jetty.client.Request;

/**
 * Exchanges reports with the other masters, and knows which of them answer. A standby asks only the
 * acting master while that answers. Never waits, except in {@link #fetchRegistry}. Thread-safe.
 */
public final class MasterPeers implements AutoCloseable {
  /** The route for reports. */
  public static final String REPORTS_PATH = "/local/masters";

  /** Sends this master's report to another master, which answers with its own. */
  public static final Endpoint<MasterReport, MasterReport> EXCHANGE_REPORTS =
      Endpoint.of("POST " + REPORTS_PATH)
          .taking(
              MasterReport.class, 4 << 20, "The body is not a report. Only masters use this route.")
          .returning(MasterReport.class);

  /** The route for the whole registry. */
  public static final String REGISTRY_PATH = "/local/registry";

  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Duration SEARCH_INTERVAL = Duration.ofMillis(300);
  private static final Duration DEADLINE = Duration.ofSeconds(2);
  private static final Duration SILENT_AFTER = Duration.ofSeconds(3);

  /**
   * A silent master on a host without workers is forgotten after this many failed requests: ten to
   * thirty minutes, depending on how fast they fail.
   */
  private static final int FAILURES_UNTIL_FORGOTTEN = 600;

  private final Seeds seeds;
  private final Registry registry;
  private final NodeHttp http;
  private final Supplier<MasterReport> ownReport;
  private final Runnable onChange;
  private final Job job;

  /** The other masters, by the URL at which they are asked. Guarded by this. */
  private final NavigableMap<String, Contact> contacts = new TreeMap<>();

  /** The hosts on which a worker is or was, as far as this process has seen. Guarded by this. */
  private final Set<String> hostsOfWorkers = new HashSet<>();

  /** A master that answers at this URL. Its report may name it by another URL. */
  public record Peer(String url, MasterReport report) {}

  private static final class Contact {
    MasterReport report;
    long answeredAt;
    String failure;
    long failures;
    boolean isBeingAsked;

    /** When the master last sent a report without being asked; null if it never did. */
    Long calledAt;
  }

  /**
   * @param onChange called after each answer and each failure; must not wait
   */
  MasterPeers(
      Seeds seeds,
      Registry registry,
      NodeHttp http,
      Supplier<MasterReport> ownReport,
      Runnable onChange) {
    this.seeds = seeds;
    this.registry = registry;
    this.http = http;
    this.ownReport = ownReport;
    this.onChange = onChange;
    this.job = new TaskQueue(http.scheduler(), "master-peers").newJob(INTERVAL, this::ask);
    noteHostsOfWorkers();
  }

  private synchronized void noteHostsOfWorkers() {
    registry
        .snapshot()
        .view()
        .members()
        .forEach(worker -> hostsOfWorkers.add(MasterPlan.host(worker.url())));
  }

  void start() {
    job.start();
  }

  /** Polls the other masters now. */
  public void askNow() {
    job.wake();
  }

  /** Notes a master that has sent its report. It is treated as live only once it also answers. */
  synchronized void recordIncomingReport(MasterReport callerReport) {
    if (callerReport.url().equals(seeds.self())) {
      return;
    }
    Contact contact = contacts.computeIfAbsent(callerReport.url(), url -> new Contact());
    contact.calledAt = nowNanos();
    if (!hasAnsweredOrFailed(contact)
        || callerReport.decided() > registry.snapshot().lastDecisionVersion()
        || (contact.report != null && callerReport.role() != contact.report.role())) {
      ask(callerReport.url(), contact);
      job.wakeWithin(INTERVAL);
    }
  }

  private synchronized Duration ask() {
    noteHostsOfWorkers();
    updateContacts();
    Optional<String> acting =
        actingPeer()
            .map(Peer::url)
            .filter(url -> isWithin(contacts.get(url).answeredAt, SILENT_AFTER.dividedBy(2)));
    contacts.forEach((url, contact) -> {
      if (acting.orElse(url).equals(url)) {
        ask(url, contact);
      }
    });
    return contacts.isEmpty() || acting.isPresent() || ownReport.get().role() == Role.Kind.ACTING
        ? INTERVAL
        : SEARCH_INTERVAL;
  }

  private void updateContacts() {
    Set<String> known = new TreeSet<>(seeds.urls());
    registry.snapshot().masters().ifPresent(masters -> known.addAll(masters.urls()));
    known.remove(seeds.self());
    known.forEach(url -> contacts.computeIfAbsent(url, first -> new Contact()));
    contacts
        .entrySet()
        .removeIf(entry -> !known.contains(entry.getKey()) && !isSendingReports(entry.getValue()));
  }

  private boolean isSendingReports(Contact contact) {
    return contact.calledAt != null && isWithin(contact.calledAt, SILENT_AFTER.multipliedBy(2));
  }

  private void ask(String url, Contact contact) {
    if (!contact.isBeingAsked) {
      contact.isBeingAsked = true;
      Future<?> _ =
          http.ask(address(url), EXCHANGE_REPORTS.sending(ownReport.get()), DEADLINE)
              .whenComplete((report, failure) -> recordAnswer(contact, report, failure));
    }
  }

  private synchronized void recordAnswer(Contact contact, MasterReport report, Throwable failure) {
    contact.isBeingAsked = false;
    contact.failures = failure == null ? 0 : contact.failures + 1;
    if (failure == null) {
      contact.report = report;
      contact.answeredAt = nowNanos();
      contact.failure = null;
    } else if (failure instanceof NodeRefusedException refusal
        && refusal.code() == ErrorCode.NOT_FOUND) {
      contact.failure = "It is not a master.";
    } else {
      contact.failure = String.valueOf(failure.getMessage());
    }
    onChange.run();
  }

  private static NodeAddress address(String url) {
    return NodeAddress.ofMaster(NodeUrl.parse(url));
  }

  /** The registry of another master. */
  RegistrySnapshot fetchRegistry(Peer peer) {
    Request request = http.request(address(peer.url()), "GET", RequestTarget.of(REGISTRY_PATH));
    return RegistryCodec.decode(http.call(request, DEADLINE));
  }

  /** The other masters that have answered in the last seconds, sorted by URL. */
  public synchronized List<Peer> livePeers() {
    return contacts.entrySet().stream()
        .filter(entry -> isLive(entry.getValue()))
        .map(entry -> new Peer(entry.getKey(), entry.getValue().report))
        .filter(peer -> !peer.report().url().equals(seeds.self()))
        .toList();
  }

  /** The last answer of a master; empty if there is none, or if the URL is null. */
  public synchronized Optional<MasterReport> lastReport(String url) {
    return Optional.ofNullable(url).map(contacts::get).map(contact -> contact.report);
  }

  private boolean isLive(Contact contact) {
    return contact.report != null && isWithin(contact.answeredAt, SILENT_AFTER);
  }

  /** The other master that acts, unless the registry names a later one. */
  Optional<Peer> actingPeer() {
    RegistrySnapshot now = registry.snapshot();
    return livePeers().stream()
        .filter(peer -> peer.report().role() == Role.Kind.ACTING && !seeds.isActingAccordingTo(now))
        .filter(
            peer -> now.masters().map(it -> it.acting().equals(peer.report().url())).orElse(true))
        .findFirst();
  }

  /** Why masters do not answer, by their URLs. */
  public synchronized NavigableMap<String, String> failuresByUrl() {
    NavigableMap<String, String> failures = new TreeMap<>();
    contacts.forEach((url, contact) -> {
      if (!isLive(contact) && contact.failure != null) {
        failures.put(url, contact.failure);
      }
    });
    return failures;
  }

  /** Whether the master at this URL sends reports, whether or not it answers. */
  public synchronized boolean isSendingReports(String url) {
    return contacts.containsKey(url) && isSendingReports(contacts.get(url));
  }

  /**
   * Whether a master whose host has no workers should be forgotten. That is so if it does not
   * answer, and either its host once had workers, which were removed or have moved, or it has not
   * answered for a long time.
   */
  synchronized boolean isGone(String url) {
    return failuresByUrl().containsKey(url)
        && (hostsOfWorkers.contains(MasterPlan.host(url))
            || contacts.get(url).failures > FAILURES_UNTIL_FORGOTTEN);
  }

  /** Whether each known master has answered or failed once. */
  synchronized boolean areAllAsked() {
    updateContacts();
    return contacts.values().stream().allMatch(MasterPeers::hasAnsweredOrFailed);
  }

  private static boolean hasAnsweredOrFailed(Contact contact) {
    return contact.report != null || contact.failure != null;
  }

  private boolean isWithin(long sinceNanos, Duration limit) {
    return nowNanos() - sinceNanos < limit.toNanos();
  }

  private long nowNanos() {
    return http.scheduler().nanoTime();
  }

  @Override
  public void close() {
    job.close();
  }
}
