package io.kittenfs.worker.registration;

import io.kittenfs.cluster.Jitter;
import io.kittenfs.cluster.local.LocalWorkers;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.cluster.NodeAddress;
import io.kittenfs.model.cluster.NodeUrl;
import io.kittenfs.tasks.Job;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.TaskQueue;
import io.kittenfs.transport.CancellableCalls;
import io.kittenfs.transport.NodeClient;
import io.kittenfs.transport.NodeRefusedException;
import io.kittenfs.transport.NodeUnreachableException;
import io.kittenfs.wire.RejectionReason;
import io.kittenfs.wire.UsageStats;
import io.kittenfs.wire.cluster.Heartbeat;
import io.kittenfs.wire.cluster.HeartbeatReply;
import io.kittenfs.wire.cluster.StartHistory;
import io.kittenfs.worker.registration.RegistrationStatus.State;
import java.io.Closeable;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends heartbeats to the master, at once and then every second, and applies its replies. Goes on
 * while the master does not answer. One queue sends all heartbeats, so that no thread holds a lock
 * while a master is silent. Safe for use by many threads.
 */
public final class Registration implements Closeable {
  private static final Logger LOGGER = LoggerFactory.getLogger(Registration.class);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

  /** How long a stopping worker waits for a silent master. */
  private static final Duration LAST_HEARTBEAT_TIMEOUT = Duration.ofSeconds(1);

  private static final Duration EARLY_HEARTBEAT_DELAY = Duration.ofMillis(50);
  private static final Duration INTERVAL_WHILE_UNREGISTERED = Duration.ofMillis(250);

  private final WorkerIdentity identity;
  private final NodeClient client;
  private final MasterChoice masters;
  private final RegistrationHooks hooks;
  private final HeartbeatTiming pace;

  private final WorkerClock clock;
  private final TaskQueue queue;
  private final Job heartbeats;
  private final Scheduler scheduler;
  private final CancellableCalls calls = new CancellableCalls();

  private volatile RegistrationStatus status = new RegistrationStatus(State.STARTING, null);

  /**
   * When the last heartbeat was sent that an acting master has answered with its view, by the
   * steady clock; null before the first.
   */
  private volatile Long answeredByActingMillis;

  // Only the queue uses these fields.
  private final Map<NodeUrl, RepeatedFailure> failures = new HashMap<>();
  private UsageStats lastUsageStats = UsageStats.NONE;
  private boolean stopped;
  private CompletableFuture<Optional<HeartbeatReply>> heartbeatToLocalMaster =
      CompletableFuture.completedFuture(Optional.empty());

  /**
   * The times of a registration.
   *
   * @param interval between heartbeats
   * @param deadline from sending a heartbeat to the last byte of its answer
   * @param timeout how long an operator waits for an attempt
   * @param jitter of the pauses between heartbeats
   */
  public record HeartbeatTiming(
      Duration interval, Duration deadline, Duration timeout, Jitter jitter) {
    /** The usual times with this interval, which is one second except in tests. */
    public static HeartbeatTiming every(Duration interval, Jitter jitter) {
      return new HeartbeatTiming(interval, Duration.ofSeconds(4), Duration.ofSeconds(5), jitter);
    }
  }

  /**
   * A registration that is not running yet.
   *
   * @param masters chooses the master for each heartbeat
   * @param hooks what is reported, and what receives the replies
   * @param clock compared with those of other workers; also decides when a failure is logged again
   */
  public Registration(
      WorkerIdentity identity,
      NodeClient client,
      MasterChoice masters,
      RegistrationHooks hooks,
      HeartbeatTiming pace,
      WorkerClock clock,
      Scheduler scheduler) {
    this.clock = clock;
    this.identity = identity;
    this.client = client;
    this.masters = masters;
    this.hooks = hooks;
    this.pace = pace;

    this.queue = new TaskQueue(scheduler, "registration");
    this.heartbeats = queue.newJob(pace.interval(), this::run);
    this.scheduler = scheduler;
  }

  /** Starts the heartbeats; call once, when the worker already answers requests. */
  public void start() {
    heartbeats.start();
  }

  /** The URL of the master that gets the next heartbeat. */
  public NodeUrl master() {
    return masters.current();
  }

  /** Whether the last heartbeat reached an acting master, which knows this worker. */
  public boolean hasActingMaster() {
    return status.state() == State.REGISTERED && !masters.isWithoutActingMaster();
  }

  /** Whether an acting master has sent its view within the deadline of a heartbeat. */
  public boolean followsActingMaster() {
    Long sent = answeredByActingMillis;
    return sent != null && clock.steadyMillis() - sent < pace.deadline().toMillis();
  }

  /** The state of the registration. */
  public RegistrationStatus status() {
    return status;
  }

  /**
   * Sends a heartbeat now instead of at the next turn, and returns the new state; the last known
   * state when the master takes long, or after the end. Never throws.
   */
  public RegistrationStatus registerNow() {
    try {
      boolean _ = scheduler.await(queue.submit(this::register), pace.timeout());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return status;
  }

  /** Sends a heartbeat shortly; calls in quick succession share one. */
  public void heartbeatSoon() {
    heartbeats.wakeWithin(EARLY_HEARTBEAT_DELAY);
  }

  private Duration run() {
    State before = status.state();
    return pauseUntilNextHeartbeat(before, register().state());
  }

  private Duration pauseUntilNextHeartbeat(State before, State after) {
    if (after == State.REGISTERED && before != State.REGISTERED) {
      // The next heartbeat is sent soon, because it is the first that reports under the index
      // which this worker has just received.
      return EARLY_HEARTBEAT_DELAY;
    }
    boolean isUrgent =
        after == State.WAITING || (after != State.REGISTERED && masters.hasSeveralMasters());
    boolean waits = isUrgent && pace.interval().compareTo(INTERVAL_WHILE_UNREGISTERED) > 0;
    return pace.jitter().spread(waits ? INTERVAL_WHILE_UNREGISTERED : pace.interval());
  }

  private RegistrationStatus register() {
    if (!stopped && !queue.isStopped()) {
      NodeUrl master = master();
      updateStatus(master, attempt(master));
    }
    return status;
  }

  private RegistrationStatus attempt(NodeUrl master) {
    try {
      long sent = clock.steadyMillis();
      Heartbeat heartbeat = heartbeat();
      HeartbeatReply reply = send(master, heartbeat);
      if (heartbeat.view() == null && identity.isFromNewSession(reply)) {
        // The reply comes from a restarted or different master, which lacks this worker's earlier
        // reports. So the heartbeat is repeated with the full view.
        identity.forgetSession();
        reply = send(master, heartbeat());
        // Another heartbeat follows soon, because the worker can report its clock offset only
        // after a reply from this master.
        heartbeatSoon();
      }
      Optional<String> tooOld = ReleaseCheck.objection(reply, master);
      if (tooOld.isPresent()) {
        masters.onRequestFailed(master);
        identity.forgetSession();
        return new RegistrationStatus(State.REFUSED, tooOld.get());
      }
      if (reply.index() != null && !reply.interim()) {
        // The view counts even if it cannot be saved.
        answeredByActingMillis = sent;
      }
      identity.applyReply(reply);
      masters.onReply(reply);
      if (reply.index() != null) {
        hooks.replied().accept(reply);
      }
      return reply.index() == null
          ? new RegistrationStatus(
              State.WAITING,
              "The store gives this disk no number yet: it first looks for other disks, or"
                  + " for an earlier process of this one.")
          : new RegistrationStatus(State.REGISTERED, null);
    } catch (NodeRefusedException e) {
      masters.onRequestFailed(master);
      // The next heartbeat may reach a master with another session, so it must send everything.
      identity.forgetSession();
      Optional<RejectionReason> reason = e.rejection();
      stopped = reason.filter(RejectionReason::mustStop).isPresent();
      if (reason.filter(RejectionReason.REMOVED::equals).isPresent()) {
        identity.markRemoved();
      } else if (reason.filter(RejectionReason.SUPERSEDED::equals).isPresent()) {
        identity.markSuperseded();
      }
      return new RegistrationStatus(State.REFUSED, e.getMessage());
    } catch (NodeUnreachableException e) {
      masters.onRequestFailed(master);
      return new RegistrationStatus(
          e.isWrongNode() ? State.REFUSED : State.UNREACHABLE, e.getMessage());
    } catch (KittenException e) {
      return new RegistrationStatus(State.UNREACHABLE, e.getMessage());
    } catch (RuntimeException | Error e) {
      // Errors are caught as well, because no failure may end the heartbeats.
      LOGGER.warn("A report failed", e);
      return new RegistrationStatus(State.UNREACHABLE, "The report failed; see the server's log.");
    }
  }

  private HeartbeatReply send(NodeUrl master, Heartbeat heartbeat) {
    long sent = clock.steadyMillis();
    HeartbeatReply reply =
        sendLocally(heartbeat)
            .orElseGet(() ->
                client.heartbeat(NodeAddress.ofMaster(master), heartbeat, pace.deadline(), calls));
    if (identity.isFromNewSession(reply)) {
      clock.forgetMaster();
    }
    clock.learn(reply.clock(), sent);
    return reply;
  }

  /**
   * Sends the heartbeat to the master in this process, if there is one. The call runs on another
   * thread, because the master may wait for its disk.
   */
  private Optional<HeartbeatReply> sendLocally(Heartbeat heartbeat) {
    Optional<LocalWorkers.Master> own = masters.localMaster();
    if (own.isEmpty() || !heartbeatToLocalMaster.isDone()) {
      return Optional.empty();
    }
    heartbeatToLocalMaster =
        CompletableFuture.supplyAsync(
            () -> own.get().answer(heartbeat), scheduler.threads("local-heartbeat"));
    return scheduler.awaitUninterruptibly(heartbeatToLocalMaster, pace.interval())
        ? heartbeatToLocalMaster.join()
        : Optional.empty();
  }

  private Heartbeat heartbeat() {
    return heartbeat(hooks.report().get());
  }

  private Heartbeat heartbeat(WorkerReport report) {
    return identity.heartbeat(
        hooks.url().get(), usageStats(), report, clock.offsetFromMasterMillis().orElse(null));
  }

  private UsageStats usageStats() {
    try {
      lastUsageStats = hooks.figures().get();
    } catch (KittenException e) {
      // The store is closed.
      LOGGER.debug("Sending the last known figures", e);
    }
    return lastUsageStats;
  }

  private void updateStatus(NodeUrl master, RegistrationStatus next) {
    RegistrationStatus before = status;
    status = next;
    if (next.state() == State.REGISTERED) {
      failures.values().forEach(RepeatedFailure::reset);
      if (before.state() != State.REGISTERED) {
        LOGGER.info("Registered with {} as index {}", master, identity.index().orElseThrow());
      }
    } else if (stopped) {
      // The hook runs on a new thread. It closes this registration, and closing waits for the
      // heartbeat thread, so calling it on the heartbeat thread would make that thread wait for
      // itself.
      scheduler
          .threads("registration-refused")
          .execute(() -> hooks.mustStop().accept(next.detail()));
    } else if (before.state() == State.STARTING && next.state() == State.UNREACHABLE) {
      // A busy machine may be too slow for its first connection.
      LOGGER.debug("The first heartbeat failed: {}", next.detail());
    } else if (!queue.isStopped()) {
      failures
          .computeIfAbsent(master, first -> new RepeatedFailure(clock))
          .countAndGetIfLogDue(next.detail())
          .ifPresent(times -> warn(master, times, failureMessage(next)));
    }
  }

  private String failureMessage(RegistrationStatus failed) {
    return failed.detail()
        + (failed.state() == State.UNREACHABLE && identity.waitsToVote()
            ? " " + StartHistory.COPIES_CLOSED_MESSAGE
            : "");
  }

  private void warn(NodeUrl master, long failureCount, String detail) {
    if (failureCount == 1 && status.state() == State.WAITING) {
      LOGGER.info("Not registered with {}: {}", master, detail);
    } else if (failureCount == 1) {
      LOGGER.warn("Not registered with {}: {}", master, detail);
    } else {
      LOGGER.warn("Not registered with {} after {} attempts: {}", master, failureCount, detail);
    }
  }

  /** Reports to a master that answered last time that this worker stops serving its slots. */
  private void sendLastHeartbeat() {
    if (status.state() != State.REGISTERED || queue.isStopped()) {
      return;
    }
    CompletableFuture<?> goodbye =
        queue.submit(() -> {
          // A heartbeat that becomes due meanwhile would report the slots again.
          stopped = true;
          Heartbeat last = heartbeat(hooks.report().get().stopping());
          client.lastHeartbeat(NodeAddress.ofMaster(master()), last, pace.deadline(), calls);
          return null;
        });
    if (!scheduler.awaitUninterruptibly(goodbye, LAST_HEARTBEAT_TIMEOUT)
        || goodbye.isCompletedExceptionally()) {
      LOGGER.debug("The master did not answer the last heartbeat");
    }
  }

  /**
   * Ends the heartbeats and cancels one that waits for its reply; writes to the disk are finished
   * first. Idempotent.
   */
  @Override
  public void close() {
    sendLastHeartbeat();
    queue.stop();
    calls.cancelAll();
    queue.close(CLOSE_TIMEOUT);
  }
}
