package io.kittenfs.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.fixture.Choices;
import io.kittenfs.fixture.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two stores with different clocks, and slots that move between them, with writes, expiry,
 * restarts, abandoned moves and steps that arrive again much later, in any order. At every moment a
 * slot has at most one owner, which behaves like a map, and the other store refuses.
 */
class SlotMoveModelTest {
  enum Kind {
    PUT,
    CREATE,
    REPLACE_IF_SAME,
    DELETE,
    TICK,
    MOVE_ON,
    ABANDON,
    LOSE_IMPORT,
    RESTART,
    REPEAT
  }

  /**
   * @param number the number of a key, slot, store or earlier step, depending on the kind
   * @param size the size of a value
   * @param ttlMillis 0 for none
   */
  record Step(Kind kind, int number, int size, int ttlMillis) {}

  private static final Set<ErrorCode> REFUSALS =
      Set.of(ErrorCode.CONFLICT, ErrorCode.UNKNOWN_IMPORT, ErrorCode.NOT_OWNER);

  @TempDir Path scratch;

  private static final class Run implements AutoCloseable {
    private final TwoStores stores;
    private final ModelKeys keys;
    private final List<ModelMove> moves;

    Run(Path directory) {
      stores = new TwoStores(directory);
      moves = stores.slots().mapToObj(slot -> new ModelMove(stores, slot)).toList();
      keys = new ModelKeys(stores, moves);
    }

    void take(Step step) throws IOException {
      ModelMove move = moves.get(step.number() % moves.size());
      switch (step.kind()) {
        case PUT, CREATE, REPLACE_IF_SAME -> keys.put(step);
        case DELETE -> keys.delete(step);
        case TICK -> stores.tick();
        case MOVE_ON -> move.goOn(step.size() > 0);
        case ABANDON -> move.abandon(step.size() > 0);
        case LOSE_IMPORT -> move.loseImport();
        case RESTART -> {
          int restarted = step.number() % 2;
          stores.restart(restarted);
          moves.forEach(each -> each.restarted(restarted));
        }
        case REPEAT -> repeat(step.number());
      }
    }

    private void repeat(int number) throws IOException {
      List<TwoStores.Call> calls = stores.calls();
      if (!calls.isEmpty()) {
        try {
          calls.get(number % calls.size()).run();
        } catch (KittenException e) {
          assertThat(e.code()).isIn(REFUSALS);
        }
      }
    }

    void check() {
      for (ModelMove move : moves) {
        move.check();
      }
      keys.check();
    }

    @Override
    public void close() throws IOException {
      stores.close();
    }
  }

  @Test
  void everySlotHasOneOwnerWhichKnowsEverything() {
    Seeds.eachSequence(8, choices -> choices.list(80, 200, () -> step(choices)), this::run);
  }

  private void run(List<Step> steps) throws IOException {
    Path directory = Files.createTempDirectory(scratch, "slots");
    try (Run run = new Run(directory)) {
      for (Step step : steps) {
        run.take(step);
        run.check();
      }
    } finally {
      MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
    }
  }

  private static Step step(Choices choices) {
    int number = choices.nextInt(46);
    Kind kind;
    if (number < 10) {
      kind = choices.of(Kind.PUT, Kind.CREATE, Kind.REPLACE_IF_SAME);
    } else if (number < 14) {
      kind = Kind.DELETE;
    } else if (number < 38) {
      kind = Kind.MOVE_ON;
    } else if (number < 41) {
      kind = Kind.TICK;
    } else if (number < 44) {
      kind = Kind.REPEAT;
    } else {
      kind = choices.of(Kind.ABANDON, Kind.LOSE_IMPORT, Kind.RESTART);
    }
    return new Step(
        kind,
        choices.between(0, 999),
        choices.of(0, 1, SlotFixture.INLINE_MAX, SlotFixture.INLINE_MAX + 1, 5000),
        choices.of(0, 0, 1500, 4000));
  }
}
