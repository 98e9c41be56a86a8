package io.kittenfs.master.node;

import io.kittenfs.access.AccountChange;
import io.kittenfs.access.Credential;
import io.kittenfs.master.registry.settings.ChangeAccounts;
import io.kittenfs.tasks.Job;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.TaskQueue;
import java.io.Closeable;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.slf4j.LoggerFactory;

/**
 * Revokes the rights of people whom the single sign-on settings no longer admit. The revocation is
 * saved in the registry, so restoring the earlier settings does not revive their sessions. Their
 * access keys are kept, without rights until the next login, because the new settings may have been
 * a mistake. Runs only on the acting master.
 */
public final class PeopleSweep implements Closeable {
  private static final Duration FIRST_DELAY = Duration.ofSeconds(1);
  private static final Duration INTERVAL = Duration.ofMinutes(1);

  private final MasterNode node;
  private final ViewPropagation propagation;
  private final Predicate<Credential> isAdmitted;
  private final RandomGenerator random;
  private final Job job;

  /**
   * @param isAdmitted whether a token keeps its rights under this master's single sign-on settings
   * @param random must be unpredictable
   */
  public PeopleSweep(
      MasterNode node,
      ViewPropagation propagation,
      Predicate<Credential> isAdmitted,
      RandomGenerator random,
      Scheduler scheduler) {
    this.node = node;
    this.propagation = propagation;
    this.isAdmitted = isAdmitted;
    this.random = random;
    this.job = new TaskQueue(scheduler, "people").newJob(INTERVAL, this::run);
    job.start(FIRST_DELAY);
  }

  private Duration run() {
    Credential[] ended =
        node.view().tokens().stream()
            .filter(
                token ->
                    node.isActing()
                        && !token.account().policies().isEmpty()
                        && !isAdmitted.test(token))
            .map(
                token ->
                    token.withNewTokenText(random).with(token.account().withPolicies(List.of())))
            .toArray(Credential[]::new);
    if (ended.length > 0) {
      propagation.change(node, new ChangeAccounts(AccountChange.of(ended), node.now()));
      LoggerFactory.getLogger(PeopleSweep.class)
          .warn(
              "The settings for single sign-on have changed. People whose sessions have ended, and whose keys have no rights until they log in again: {}",
              ended.length);
    }
    return INTERVAL;
  }

  @Override
  public void close() {
    job.close();
  }
}
