package io.kittenfs.e2e.torture;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.simulation.history.Answer;
import io.kittenfs.simulation.history.Condition;
import io.kittenfs.simulation.history.LinearizabilityChecker;
import io.kittenfs.simulation.history.Operation;
import io.kittenfs.simulation.history.Request;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xml.sax.InputSource;

/** The report shows whether there were errors, and details about them. */
class ReportTest {
  private static final long MILLISECOND = 1_000_000;
  private static final String URL = "http://127.0.0.1:1";
  private static final Request GET = new Request.Get();
  private static final Answer MISSING = new Answer.Missing();

  @TempDir private Path directory;

  private final List<Operation> operations = new ArrayList<>();
  private final List<Incident> incidents = new ArrayList<>();
  private final List<String> problems = new ArrayList<>();
  private String node = "worker 1";
  private Report report;

  @BeforeEach
  void begin() {
    report = new Report(directory.resolve("report.html"), "A run");
  }

  /** Adds a request after all others, with a duration of a millisecond. */
  private void then(String key, Request request, Answer answer) {
    long start = 2L * operations.size() * MILLISECOND;
    operations.add(new Operation(1, URL, key, request, answer, start, start + MILLISECOND));
  }

  private void lose(String key, String value) {
    then(key, new Request.Put(value, new Condition.Always()), new Answer.Stored(true, "\"1\""));
    then(key, GET, MISSING);
  }

  /** Adds a round with everything collected so far, starts the next, and returns the page. */
  private String add(long seed) throws IOException {
    report.add(
        new RoundResult(
            seed,
            3,
            Map.of(URL, node),
            List.copyOf(incidents),
            List.copyOf(operations),
            new LinearizabilityChecker().check(operations),
            List.copyOf(problems)));
    operations.clear();
    incidents.clear();
    problems.clear();
    return Files.readString(directory.resolve("report.html"));
  }

  @Test
  void isAWholePageAfterEachRound() throws IOException {
    for (int round = 1; round <= 3; round++) {
      then("key", GET, MISSING);
      String page = add(round);
      assertThat(page).startsWith("<!doctype html>").endsWith("</html>\n");
      assertThat(page.split("<details class=\"round\"", -1)).hasSize(round + 1);
      assertThat(directory.toFile().list()).containsExactly("report.html");
    }
  }

  @Test
  void saysInOneLineThatAllHeld() throws IOException {
    for (int i = 0; i < 1_200; i++) {
      then("key", GET, MISSING);
    }
    incidents.add(new Incident("killed", List.of("worker 1"), 0, MILLISECOND));
    assertThat(add(1)).contains("<h1>1 round, 1,200 requests, 1 fault: ").contains("no errors");
    then("key", GET, MISSING);
    assertThat(add(2)).contains("<h1>2 rounds, 1,201 requests, 1 fault: ");
  }

  @Test
  void countsHowTheRequestsOfARoundEnded() throws IOException {
    for (int i = 0; i < 23; i++) {
      then("key", GET, i < 12 ? MISSING : i < 19 ? new Answer.NothingDone() : new Answer.Unknown());
    }
    assertThat(add(4711).replaceAll("<[^>]*>", " ").replaceAll(" +", " "))
        .contains(" Round 1 4711 3 12 7 4 0 ✓ no errors");
  }

  @Test
  void whatWasWrongComesFirstAndUnfolded() throws IOException {
    then("key", GET, MISSING);
    add(1);
    lose("the key", "the value");
    problems.add("Worker 1 hangs\nits last words");
    String page = add(2);
    assertThat(page)
        .contains("Errors in 1 of 2 rounds")
        .contains("Round 2</a>: Key the key is not linearizable, and 1 more")
        .containsSubsequence(
            "<details class=\"round\" open><summary><b>Round 2</b>",
            ">PUT the value</text>",
            ">→ 404</text>",
            "Worker 1 hangs</h3></summary><pre>its last words</pre>",
            "<details class=\"round\"><summary><b>Round 1</b>");
  }

  @Test
  void nothingInDataIsTakenForMarkup() throws Exception {
    String evil = "<evil a=\"b\" c='d'>&";
    node = evil + "node";
    report = new Report(directory.resolve("report.html"), evil);
    lose(evil, evil);
    incidents.add(new Incident(evil, List.of(node), 0, MILLISECOND));
    problems.add(evil + "\n" + evil);
    String page = add(1);
    assertThat(page).contains("&lt;evil").doesNotContain("<evil");
    Matcher drawings = Pattern.compile("<svg.*?</svg>", Pattern.DOTALL).matcher(page);
    int found = 0;
    for (; drawings.find(); found++) {
      InputSource drawing = new InputSource(new StringReader(drawings.group()));
      DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(drawing);
    }
    assertThat(found).isEqualTo(4);
  }

  @Test
  void staysSmallHoweverManyRoundsThereAre() throws IOException {
    String page = "";
    for (int round = 0; round < 10; round++) {
      incidents.add(new Incident("long ".repeat(200_000), List.of("worker 1"), 0, MILLISECOND));
      page = add(round);
    }
    lose("the key", "the value");
    assertThat(page.length()).isLessThan(5_000_000);
    assertThat(add(10)).contains(">PUT the value</text>");
  }
}
