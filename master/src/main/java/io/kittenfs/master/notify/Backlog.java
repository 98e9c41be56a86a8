package io.kittenfs.master.notify;

import com.google.common.math.LongMath;
import io.kittenfs.error.KittenException;
import io.kittenfs.keys.GroupFeeds;
import io.kittenfs.master.notify.source.EventNotes;
import io.kittenfs.master.notify.source.LostEvents;
import io.kittenfs.model.cluster.SlotTable;
import io.kittenfs.model.event.EventQueue;
import io.kittenfs.wire.feed.EventPage;
import io.kittenfs.wire.feed.EventRequest;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * The bucket events that wait in all groups for delivery to webhooks. Counts them, and drops them
 * on request or when too many wait. Thread-safe.
 *
 * @param limit the most events that may wait in all queues together
 */
record Backlog(GroupFeeds feeds, EventNotes notes, long limit) {
  /** The oldest event of a queue in a group. */
  record OldestEvent(int group, EventQueue queue, long sequence) {}

  /**
   * The result of asking all groups for their waiting events: the oldest event of each queue in
   * each group, and the total number.
   *
   * @param isComplete whether the survey covers all slots, and every group has received the current
   *     event rules
   */
  record WaitingEventsSurvey(List<OldestEvent> heads, long waiting, boolean isComplete) {
    static final WaitingEventsSurvey NONE = new WaitingEventsSurvey(List.of(), 0, false);

    /** Whether the survey is complete and found no waiting event. */
    boolean isEmpty() {
      return isComplete && heads.isEmpty();
    }

    /**
     * Returns a copy that is marked as incomplete, for use after a change that this survey does not
     * reflect.
     */
    WaitingEventsSurvey outdated() {
      return new WaitingEventsSurvey(heads, waiting, false);
    }

    WaitingEventsSurvey without(Predicate<EventQueue> queues) {
      return new WaitingEventsSurvey(
          heads.stream().filter(head -> !queues.test(head.queue())).toList(), waiting, isComplete);
    }
  }

  /**
   * Asks each group for its waiting events. The survey is incomplete if a group does not answer, or
   * if its rules are older than {@code minRulesVersion}.
   */
  WaitingEventsSurvey surveyWaitingEvents(long minRulesVersion) {
    List<OldestEvent> heads = new ArrayList<>();
    long waiting = 0;
    int slots = 0;
    for (int group : feeds.groups()) {
      EventPage page;
      try {
        page = feeds.events(group, EventRequest.OLDEST_OF_EACH_QUEUE);
      } catch (KittenException e) {
        continue;
      }
      for (EventPage.Entry event : page.events()) {
        heads.add(
            new OldestEvent(
                group, EventQueue.of(event.name()), EventQueue.sequenceOf(event.name())));
      }
      waiting += page.waiting();
      slots += page.writeVersion() >= minRulesVersion ? page.slots() : 0;
    }
    if (slots != SlotTable.SLOTS) {
      feeds.refresh();
    }
    return new WaitingEventsSurvey(heads, waiting, slots == SlotTable.SLOTS);
  }

  /** The queue with the oldest event, if too many wait. */
  Optional<EventQueue> queueToTrim(WaitingEventsSurvey survey) {
    return survey.heads().stream()
        .filter(any -> survey.waiting() > limit)
        .min(Comparator.comparingLong(OldestEvent::sequence))
        .map(OldestEvent::queue);
  }

  /**
   * Drops the oldest events of a queue, if {@link #queueToTrim} still selects that queue. Drops
   * enough to get down to nine tenths of the limit, so that the receiver has a few large gaps
   * instead of many small ones.
   */
  void trim(EventQueue queue) {
    WaitingEventsSurvey survey = surveyWaitingEvents(0);
    if (queueToTrim(survey).equals(Optional.of(queue))) {
      List<OldestEvent> parts =
          survey.heads().stream().filter(it -> it.queue().equals(queue)).toList();
      long excess = survey.waiting() - limit / 10 * 9;
      parts.forEach(part -> trim(part, LongMath.divide(excess, parts.size(), RoundingMode.UP)));
    }
  }

  private void trim(OldestEvent head, long count) {
    List<String> done = List.of();
    for (long left = count; ; left -= done.size()) {
      int wanted = (int) Math.min(EventRequest.MAX_EVENTS, Math.max(1, left));
      List<EventPage.Entry> events =
          feeds
              .events(head.group(), new EventRequest(done, head.queue().prefix(), wanted, true))
              .events();
      if (left <= 0 || events.isEmpty()) {
        return;
      }
      notes.addLoss(head.queue(), LostEvents.of(events));
      done = events.stream().map(EventPage.Entry::name).toList();
    }
  }

  /**
   * Drops the events of a queue in a group while a condition holds. Returns their number.
   *
   * @param shouldContinue asked before each page
   */
  long drop(OldestEvent head, BooleanSupplier shouldContinue) {
    long dropped = 0;
    List<String> done = List.of();
    do {
      EventRequest request =
          new EventRequest(done, head.queue().prefix(), EventRequest.MAX_EVENTS, false);
      dropped += done.size();
      done =
          feeds.events(head.group(), request).events().stream().map(EventPage.Entry::name).toList();
    } while (!done.isEmpty() && shouldContinue.getAsBoolean());
    return dropped;
  }
}
