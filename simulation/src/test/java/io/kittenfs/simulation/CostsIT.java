package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import io.kittenfs.simulation.CostMeter.Cost;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * An operation costs what it returns or changes, not what the store holds. See {@code costs.txt}.
 */
// A case can take over ten minutes on a slow machine that runs other suites.
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class CostsIT {

  private static final int FEW_UNRELATED = 100;
  private static final int FEW_ELEMENTS = 10;
  private static final int MANY_ELEMENTS = 1_000;

  /** A write reads no kept value in a slot that has none, which is more likely in a small store. */
  private static final int SPARE_ROWS = 30;

  @TempDir private Path directory;

  private final Map<String, CostTable.Row> table = CostTable.read();
  private final Set<String> jobs = CostTable.jobs();

  CostsIT() throws IOException {}

  @Test
  void eachOperationHasARow() throws IOException {
    assertThat(table.keySet()).containsAll(CostTable.required());
    table.forEach((name, row) ->
        assertThat(row.limit().isEmpty()).as(name).isEqualTo(row.isExemptFrom("not run")));
  }

  @Test
  void unrelatedKeysCostNothing() throws IOException {
    Map<String, Cost> small = measure(1, FEW_UNRELATED, FEW_ELEMENTS, name -> true);
    Map<String, Cost> large = measure(1, 10 * FEW_UNRELATED, FEW_ELEMENTS, name -> true);
    assertThat(large.keySet())
        .containsExactlyInAnyOrderElementsOf(
            Maps.filterValues(table, row -> row.limit().isPresent()).keySet());
    assertEach(
        large,
        (name, cost) -> {
          Cost few = small.get(name);
          return isWithin(cost, table.get(name).limit().orElseThrow())
              && (table.get(name).isExemptFrom("store")
                  || isWithin(
                      cost,
                      new Cost(few.rows() * 3 / 2 + SPARE_ROWS, few.syncs() + 2, few.calls() + 2)));
        },
        small);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void elementsShareSyncsAndCalls(int copies) throws IOException {
    Predicate<String> isChecked =
        name -> !name.startsWith("job ") && !table.get(name).isExemptFrom("elements");
    Map<String, Cost> few = measure(copies, FEW_UNRELATED, FEW_ELEMENTS, isChecked);
    int more = MANY_ELEMENTS / 100;
    assertEach(
        measure(copies, FEW_UNRELATED, MANY_ELEMENTS, isChecked),
        (name, cost) ->
            isWithin(
                cost,
                new Cost(
                    Long.MAX_VALUE, few.get(name).syncs() + more, few.get(name).calls() + more)),
        few);
  }

  /**
   * The limits are for all nodes together, and leave a quarter to spare with the first compiler.
   */
  @Test
  void smallRequestsAllocateLittle() throws IOException {
    Map<String, Integer> kilobytes =
        ImmutableMap.of(
            "GET /kv/{key}", 28, "PUT /kv/{key}", 86, "s3 GET_OBJECT", 44, "s3 PUT_OBJECT", 108);
    Scenario.play(
        directory,
        1,
        1,
        test -> {
          CostedOperations operations = new CostedOperations(test, directory, FEW_ELEMENTS);
          Map<String, Long> found = new TreeMap<>();
          for (String name : kilobytes.keySet()) {
            Runnable request = operations.cases().get(name).prepare("box/");
            // The least of several, because jobs and the loading of classes allocate, too.
            found.put(
                name,
                LongStream.range(0, 30)
                        .map(any -> allocatedByOtherThreads(request))
                        .min()
                        .orElseThrow()
                    / 1_000);
          }
          assertThat(found)
              .as("%s", found)
              .allSatisfy(
                  (name, used) -> assertThat(used).isBetween(1L, (long) kilobytes.get(name)));
        });
  }

  private static long allocatedByOtherThreads(Runnable work) {
    var threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
    LongSupplier total =
        () ->
            LongStream.of(
                    threads.getThreadAllocatedBytes(
                        Thread.getAllStackTraces().keySet().stream()
                            .filter(it ->
                                it instanceof Simulator.Carrier
                                    && !it.equals(Thread.currentThread()))
                            .mapToLong(Thread::threadId)
                            .toArray()))
                .sum();
    long before = total.getAsLong();
    work.run();
    return total.getAsLong() - before;
  }

  @Test
  void oldVersionsCostNothing() throws IOException {
    Map<String, Cost> few = measureBesideHistory(10, 10);

    assertEach(
        measureBesideHistory(10_000, 100_000),
        (name, cost) -> {
          Cost before = few.get(name);
          return isWithin(cost, new Cost(before.rows() + 2, before.syncs(), before.calls()));
        },
        few);
  }

  private Map<String, Cost> measureBesideHistory(int versions, int deleted) throws IOException {
    Map<String, Cost> costs = new LinkedHashMap<>();
    Scenario.play(
        directory,
        1,
        2,
        test -> {
          CostMeter meter = test.cluster().simulator().costs();
          Map<String, Runnable> operations =
              new CostedOperations(test, directory, FEW_ELEMENTS).besideHistory(versions, deleted);
          test.ask("GET", "/kv?limit=1");
          operations.forEach(
              (name, run) -> costs.put(name, meter.measure(task -> isPartOf(name, task), run)));
        });
    return costs;
  }

  private static boolean isWithin(Cost cost, Cost limit) {
    return cost.rows() <= limit.rows()
        && cost.syncs() <= limit.syncs()
        && cost.calls() <= limit.calls();
  }

  private static void assertEach(
      Map<String, Cost> costs, BiPredicate<String, Cost> isGood, Map<String, Cost> before) {
    assertThat(
            costs.entrySet().stream()
                .filter(cost -> !isGood.test(cost.getKey(), cost.getValue()))
                .map(cost ->
                    "%s: %s, after %s"
                        .formatted(cost.getKey(), cost.getValue(), before.get(cost.getKey()))))
        .as("rows, syncs and calls in the larger run, and in the smaller one")
        .isEmpty();
  }

  private Map<String, Cost> measure(
      int copies, int unrelated, int elements, Predicate<String> isWanted) throws IOException {
    Map<String, Cost> costs = new LinkedHashMap<>();
    Scenario.play(
        directory,
        copies,
        Math.max(2, copies),
        test -> {
          CostMeter meter = test.cluster().simulator().costs();
          CostedOperations operations =
              new CostedOperations(test, Files.createTempDirectory(directory, "files"), elements);
          operations.addUnrelated(unrelated);
          int number = 0;
          for (Map.Entry<String, CostedOperations.Case> each : operations.cases().entrySet()) {
            String name = each.getKey();
            if (isWanted.test(name)) {
              Runnable operation = each.getValue().prepare("box/f" + number++ + "/");
              // The first list after a change of slots reads their states.
              test.ask("GET", "/kv?limit=1");
              costs.put(name, meter.measure(task -> isPartOf(name, task), operation));
            }
          }
          for (String job : jobs) {
            if (isWanted.test("job " + job)) {
              costs.put(
                  "job " + job,
                  meter.measure(job::equals, () -> test.pause(Duration.ofSeconds(61))));
            }
          }
        });
    return costs;
  }

  /** Jobs run beside an operation, and the master's log saves figures. */
  private boolean isPartOf(String operation, String task) {
    return (!jobs.contains(task) && !task.equals("master-log")) || operation.equals("due " + task);
  }
}
