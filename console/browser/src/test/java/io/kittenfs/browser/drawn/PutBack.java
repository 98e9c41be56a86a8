package io.kittenfs.browser.drawn;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.kittenfs.browser.drawn.Memory.Moment;
import io.kittenfs.browser.drawn.StoreState.Stored;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Puts a folder back as it was at an earlier moment. */
record PutBack(String subject, Moment moment, Memory memory) implements Action {
  private static final ImmutableList<String> HEADINGS =
      ImmutableList.of("Come back", "Get their earlier content", "Are deleted, being newer");
  private static final Pattern UNKNOWN = Pattern.compile("unknown|incomplete|that is known");

  @Override
  public String kind() {
    return "put back";
  }

  @Override
  public void start(ConsoleTab tab) {
    tab.open("keys", subject);
    tab.press("As it was");
    tab.fill(moment.time().truncatedTo(ChronoUnit.MILLIS).toString());
    tab.agree();
    tab.press("Put back");
  }

  /** Without versions the store may have lost a content, and then the question must admit that. */
  @Override
  public List<Change> changes(StoreState state, Outcome outcome) {
    StoreState then = moment.state();
    List<String> listed =
        HEADINGS.stream()
            .flatMap(heading -> Texts.listed(outcome.asked(), heading).stream())
            .map(name -> subject + name)
            .toList();
    boolean isKnown = !UNKNOWN.matcher(outcome.asked() + outcome.told()).find();
    return Stream.of(then.keysOf(subject), state.keysOf(subject))
        .flatMap(List::stream)
        .distinct()
        .filter(key ->
            listed.contains(key)
                || (isKnown && !Objects.equals(then.contentOf(key), state.contentOf(key))))
        .map(key ->
            then.objects().containsKey(key)
                ? Change.put(key, earlier(key, outcome))
                : Change.delete(key))
        .toList();
  }

  /** An expiry has no history, so the content of that moment may return with a later one. */
  private Stored earlier(String key, Outcome outcome) {
    Stored then = moment.state().keptOf(key);
    Stored now = outcome.after().objects().get(key);
    return then.content().equals(outcome.after().contentOf(key)) && memory.hadEarlier(key, now)
        ? now
        : then;
  }

  @Override
  public void check(Outcome outcome, List<Change> done) {
    int said = HEADINGS.stream().mapToInt(it -> Texts.count(outcome.asked(), it + ": #")).sum();
    assertThat(changes(outcome.planned(), outcome)).as("what the question lists").hasSize(said);
    assertThat(Texts.count(outcome.told(), "(?:Restored|and deleted) #")).isEqualTo(done.size());
  }

  @Override
  public String toString() {
    return "PutBack[" + subject + " to moment " + memory.moments().indexOf(moment) + "]";
  }

  @Override
  public boolean hasUndo() {
    return true;
  }
}
