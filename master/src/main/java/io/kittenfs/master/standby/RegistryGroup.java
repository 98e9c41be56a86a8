package io.kittenfs.master.standby;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.log.CommandLog;
import io.kittenfs.master.registry.RegistrySnapshot;
import io.kittenfs.master.registry.SharedRegistry;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.NodeAddress;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.transport.Endpoint;
import io.kittenfs.transport.Endpoints;
import io.kittenfs.transport.NodeHttp;
import io.kittenfs.wire.cluster.RegistryLease;
import io.kittenfs.wire.cluster.SavedRegistry;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/**
 * The client for the replicated group that stores the masters' shared registry. It also tracks this
 * master's lease in that group, which entitles it to be the acting master. Thread-safe.
 */
public final class RegistryGroup implements SharedRegistry {
  /**
   * A master stops acting when it could not renew its lease for this long. The time is longer than
   * the group needs to elect a leader, so an election there causes no takeover.
   */
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private static final Duration DEADLINE = Duration.ofMillis(1500);
  private static final Duration RETRY_PAUSE = Duration.ofMillis(100);

  private final Seeds seeds;
  private final NodeHttp http;
  private final Scheduler scheduler;
  private volatile long leaseEnd;

  /** The answer of the group's leader: who has the lease, and the version of the registry. */
  record Grant(NodeAddress leader, String holder, long version) {}

  /** Begins without the lease. */
  public RegistryGroup(Seeds seeds, NodeHttp http) {
    this.seeds = seeds;
    this.http = http;
    this.scheduler = http.scheduler();
    this.leaseEnd = scheduler.nanoTime();
  }

  /** Whether this master may decide, as far as it knows. */
  boolean mayAct(RegistrySnapshot now) {
    return seeds.isActingAccordingTo(now)
        && (now.registryGroup().isEmpty() || scheduler.nanoTime() - leaseEnd < 0);
  }

  /** Notes that this master has the lease and the latest registry. */
  void markLeaseRenewed() {
    leaseEnd = scheduler.nanoTime() + TIMEOUT.toNanos();
  }

  /** Ends this master's lease now, because another master may have become the acting one. */
  void markLeaseLost() {
    leaseEnd = scheduler.nanoTime();
  }

  /** Like {@link #tryLease}, but throws CONFLICT while another master has the lease. */
  Grant lease(RegistrySnapshot now, Group group) {
    Grant grant = tryLease(now, group);
    if (!grant.holder().equals(seeds.self())) {
      throw new KittenException(ErrorCode.CONFLICT, "The master at " + grant.holder() + " acts.");
    }
    return grant;
  }

  /**
   * Asks all members for the lease at once, so that a member that is down causes no delay.
   *
   * @throws KittenException UNAVAILABLE without a leader
   */
  Grant tryLease(RegistrySnapshot now, Group group) {
    Endpoint.Call<RegistryLease> call =
        Endpoints.LEASE_REGISTRY.with(group.id(), group.uuid(), seeds.self());
    CompletableFuture<Grant> granted = new CompletableFuture<>();
    CompletableFuture<?>[] answers =
        group.members().stream()
            .flatMap(member -> now.worker(member).stream())
            .map(member -> ask(member.address(), call).thenApply(granted::complete))
            .toArray(CompletableFuture<?>[]::new);
    Future<?> unused =
        CompletableFuture.allOf(answers)
            .whenComplete(
                (nothing, failure) ->
                    granted.completeExceptionally(
                        new KittenException(
                            ErrorCode.UNAVAILABLE,
                            "Group %d on the workers %s, which keeps the registry, has no leader that answers."
                                .formatted(group.id(), group.members()))));
    Grant grant = CommandLog.await(scheduler, granted);
    // A new leader of the group may grant the lease to a delayed request of a master that no
    // longer wants it. So this master ignores another lease holder and keeps acting until that one
    // has written a newer registry.
    return mayAct(now) && grant.version() == now.lastDecisionVersion()
        ? new Grant(grant.leader(), seeds.self(), grant.version())
        : grant;
  }

  private CompletableFuture<Grant> ask(NodeAddress member, Endpoint.Call<RegistryLease> call) {
    return http.ask(member, call, DEADLINE)
        .thenApply(lease -> new Grant(member, lease.holder(), lease.version()));
  }

  /** The latest registry. */
  SavedRegistry read(RegistrySnapshot now, Grant grant) {
    Group group = now.registryGroup().orElseThrow();
    return http.call(
        grant.leader(),
        Endpoints.READ_REGISTRY.with(group.id(), group.uuid()),
        DEADLINE.multipliedBy(2));
  }

  @Override
  public void requireActing(RegistrySnapshot now) {
    if (!mayAct(now)) {
      throw unchanged("No master acts at the moment; kittenfs status shows why.");
    }
  }

  @Override
  public void requireLatest(RegistrySnapshot now) {
    if (now.registryGroup().isPresent()) {
      retryWithLease(
          now,
          false,
          grant -> {
            if (read(now, grant).version() != now.lastDecisionVersion()) {
              throw new KittenException(
                  ErrorCode.PRECONDITION_FAILED, "Another master has taken over.");
            }
          });
    }
  }

  @Override
  public void replace(RegistrySnapshot now, long expected, SavedRegistry next) {
    Group group = now.registryGroup().orElseThrow();
    Endpoint.Call<Void> call =
        Endpoints.REPLACE_REGISTRY.sending(next, group.id(), group.uuid(), expected);
    retryWithLease(now, true, grant -> http.call(grant.leader(), call, DEADLINE.multipliedBy(2)));
  }

  /** Repeats a request while the group elects a leader. If it fails, this master stops acting. */
  private void retryWithLease(RegistrySnapshot now, boolean writes, Consumer<Grant> request) {
    long end = scheduler.nanoTime() + TIMEOUT.toNanos();
    boolean mayHaveWritten = false;
    while (true) {
      try {
        request.accept(lease(now, now.registryGroup().orElseThrow()));
        markLeaseRenewed();
        return;
      } catch (KittenException e) {
        mayHaveWritten |=
            writes && (e.code().mayHaveWritten() || e.code() == ErrorCode.BAD_GATEWAY);
        boolean isDeposed =
            e.code() == ErrorCode.CONFLICT || e.code() == ErrorCode.PRECONDITION_FAILED;
        if (isDeposed || scheduler.nanoTime() - end >= 0) {
          markLeaseLost();
          throw mayHaveWritten ? unknown() : unchanged(e.getMessage());
        }
      }
      scheduler.sleepUninterruptibly(RETRY_PAUSE);
    }
  }

  private static KittenException unchanged(String reason) {
    return new KittenException(ErrorCode.UNAVAILABLE, reason + " Nothing was changed; try again.");
  }

  private static KittenException unknown() {
    return new KittenException(
        ErrorCode.OUTCOME_UNKNOWN,
        "The group that keeps the registry did not answer. The change may or may not have been made.");
  }
}
