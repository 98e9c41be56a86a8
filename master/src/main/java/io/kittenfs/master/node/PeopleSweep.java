package io.kittenfs.master.node;

import io.kittenfs.access.AccountChange;
import io.kittenfs.access.Credential;
import io.kittenfs.access.LastSignOn;
import io.kittenfs.master.registry.settings.ChangeAccounts;
import io.kittenfs.tasks.Job;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.TaskQueue;
import java.io.Closeable;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.slf4j.LoggerFactory;

/**
 * Revokes the rights of people whom the single sign-on settings no longer admit, or whose {@link
 * LastSignOn} has lapsed. The revocation is saved in the registry, so restoring the earlier
 * settings does not revive their sessions. Their access keys are kept, without rights until the
 * next login, because the new settings may have been a mistake, and a person may only have been
 * away. Runs only on the acting master.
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
    if (!node.isActing()) {
      return INTERVAL;
    }
    change(
        isAdmitted.negate(),
        person -> withoutRights(person.withNewTokenText(random)),
        "The settings for single sign-on have changed. People whose sessions have ended, and whose keys have no rights until they log in again: {}");
    // Only upgraded nodes record sign-ons.
    if (node.upgrade().isOpen()) {
      Instant now = node.now();
      change(
          person -> LastSignOn.of(person.account()).filter(it -> it.hasLapsed(now)).isPresent(),
          PeopleSweep::withoutRights,
          "People who have not signed on for "
              + LastSignOn.PERIOD.toDays()
              + " days, and whose keys and links have no rights until they do: {}");
      change(
          person -> LastSignOn.of(person.account()).isEmpty(),
          new LastSignOn(now)::addTo,
          "People who must sign on within "
              + LastSignOn.PERIOD.toDays()
              + " days, so that their keys and links keep working: {}");
    }
    return INTERVAL;
  }

  private static Credential withoutRights(Credential person) {
    return person.with(person.account().withPolicies(List.of()));
  }

  /** Changes some of the people who have rights, and logs their names. */
  private void change(Predicate<Credential> isDue, UnaryOperator<Credential> edit, String message) {
    List<Credential> changed =
        node.view().tokens().stream()
            .filter(it -> !it.account().policies().isEmpty() && it.is(Credential.Kind.PERSON))
            .filter(isDue)
            .map(edit)
            .toList();
    if (!changed.isEmpty()) {
      propagation.change(
          node, new ChangeAccounts(AccountChange.of().withTokens(changed), node.now()));
      LoggerFactory.getLogger(PeopleSweep.class)
          .warn(message, changed.stream().map(Credential::name).collect(Collectors.joining(", ")));
    }
  }

  @Override
  public void close() {
    job.close();
  }
}
