package io.kittenfs.simulation.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.simulation.history.SimulatedKey.Fault;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;

/** Errors in long histories are reduced to a few operations. */
class SmallestFailureTest {
  private static final int HISTORIES = 20;
  private static final int REQUESTS = 60;
  private static final Condition ALWAYS = new Condition.Always();
  private static final Request GET = new Request.Get();

  private final List<Operation> history = new ArrayList<>();

  private static List<Violation> check(List<Operation> history) {
    return new LinearizabilityChecker().check(history);
  }

  private static Request put(int value) {
    return new Request.Put("value " + value, ALWAYS);
  }

  private static Answer found(int value) {
    return new Answer.OpenValue("value " + value, "\"" + value + "\"");
  }

  /** Adds an operation that starts after all others have ended. */
  private void then(Request request, Answer answer) {
    long start = 10L * history.size();
    history.add(
        new Operation(history.size() % 8, "node", "key", request, answer, start, start + 5));
  }

  private List<String> smallest() {
    return new SmallestFailure()
        .of(check(history).get(0)).operations().stream()
            .map(it -> it.request() + " → " + it.answer())
            .toList();
  }

  @Test
  void aStaleReadAmongHundredsOfRequestsIsFourOfThem() {
    for (int i = 0; i < 300; i += 3) {
      then(put(i), new Answer.Stored(i == 0, "\"" + i + "\""));
      then(GET, found(i == 150 ? 147 : i));
      then(new Request.Put("never " + i, ALWAYS), new Answer.NothingDone());
    }
    assertThat(smallest())
        .containsExactly(
            "PUT value 0 → 201 \"0\"",
            "PUT value 147 → 200 \"147\"",
            "PUT value 150 → 200 \"150\"",
            "GET → 200 value 147 \"147\"");
  }

  @Test
  void valuesThatCameAndWentAreLeftOut() {
    for (int i = 0; i < 100; i++) {
      then(put(i), new Answer.Stored(true, "\"" + i + "\""));
      then(new Request.Delete(ALWAYS), new Answer.Deleted());
    }
    then(GET, found(99));
    assertThat(smallest())
        .containsExactly("PUT value 99 → 201 \"99\"", "DELETE → 204", "GET → 200 value 99 \"99\"");
  }

  @Test
  void aRefusedPutIsShownWhenItsValueIsRead() {
    then(put(1), new Answer.NothingDone());
    then(put(2), new Answer.NothingDone());
    then(GET, found(1));
    assertThat(smallest()).containsExactly("PUT value 1 → nothing done", "GET → 200 value 1 \"1\"");
  }

  @ParameterizedTest
  @EnumSource(mode = Mode.EXCLUDE, names = "NONE")
  void isWrongItself(Fault fault) {
    for (long seed = 0; seed < HISTORIES; seed++) {
      for (Violation violation : check(new SimulatedKey(seed, fault, REQUESTS).run())) {
        Violation smallest = new SmallestFailure().of(violation);
        assertThat(check(smallest.operations())).as("seed %s", seed).containsExactly(smallest);
        assertThat(smallest.operations().size()).isLessThan(violation.operations().size());
      }
    }
  }

  @Test
  void aDeleteAndTheValueThatItRemovedAreNeededWhenThatHadReplacedAnother() {
    then(put(1), new Answer.Stored(true, "\"1\""));
    then(put(2), new Answer.Stored(false, "\"2\""));
    then(new Request.Delete(new Condition.Matches("\"2\"")), new Answer.Deleted());
    then(put(3), new Answer.Stored(true, "\"3\""));
    assertThat(new Omissions(history).all())
        .containsExactly(List.of(history.get(3), history.get(2)));
  }

  @ParameterizedTest
  @EnumSource
  void noStepMakesALinearizableHistoryWrong(Fault fault) {
    int steps = 0;
    for (long seed = 0; seed < 10 * HISTORIES; seed++) {
      List<Operation> whole = new SimulatedKey(seed, fault, 12).run();
      if (check(whole).isEmpty()) {
        for (Operation last : whole) {
          List<Operation> cut = SmallestFailure.until(last.end(), whole);
          assertThat(check(cut)).as("seed %s until %s", seed, last.end()).isEmpty();
          for (List<Operation> omission : new Omissions(cut).all()) {
            List<Operation> rest = SmallestFailure.without(omission, cut);
            assertThat(check(rest)).as("seed %s without %s", seed, omission).isEmpty();
            steps++;
          }
        }
      }
    }
    assertThat(steps).isGreaterThan(HISTORIES);
  }
}
