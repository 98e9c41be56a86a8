package io.kittenfs.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.leveldb.Database;
import io.kittenfs.leveldb.EngineChoice;
import io.kittenfs.leveldb.TestDatabases;
import io.kittenfs.log.BatchApplier;
import io.kittenfs.log.LogPosition;
import io.kittenfs.model.Key;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.store.command.ChangeListener;
import io.kittenfs.store.command.FormatCommand;
import io.kittenfs.store.command.PutCommand;
import io.kittenfs.store.command.StoreStateMachine;
import io.kittenfs.store.legacy.LegacyTransaction;
import io.kittenfs.store.record.StoreView;
import io.kittenfs.store.value.BlobId;
import io.kittenfs.store.value.BlobValue;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A command that breaks an invariant stores nothing, and the store goes on. */
class BrokenInvariantTest {
  private static final Key KEY = Key.of("key");

  @TempDir private Path directory;
  private Database database;
  private BatchApplier applier;

  @BeforeEach
  void open() throws IOException {
    database = TestDatabases.open(directory.resolve("database"), EngineChoice.AUTO);
    applier =
        new BatchApplier(
            database,
            new StoreStateMachine(
                LegacyTransaction::begin,
                blob -> {},
                ids -> {},
                (command, answer) -> {},
                ChangeListener.NONE));
    applier.write(
        applier.apply(new LogPosition(2, 1), List.of(new FormatCommand(1, true, 1))), false);
  }

  @AfterEach
  void close() throws IOException {
    database.close();
  }

  private static PutCommand put(Key key) {
    BlobValue blob = new BlobValue(new BlobId("a".repeat(BlobId.BYTES)), 1 << 20, new byte[32], 1);
    return PutCommand.of(0, key, blob, RepresentationFields.ofType("text/plain"), 1);
  }

  @Test
  void aSecondRecordForOneBlobFailsAlone() throws IOException {
    Key other = Key.of("other");
    BatchApplier.Batch batch = applier.apply(List.of(put(KEY), put(other)));
    applier.write(batch, false);

    assertThat(batch.outcomes().get(0).refusal()).isNull();
    assertThat(batch.outcomes().get(1).refusal().code()).isEqualTo(ErrorCode.INTERNAL);
    StoreView view = new StoreView(database::get);
    int generation = view.slot(0).generation();
    assertThat(view.record(0, generation, KEY.hash())).isPresent();
    assertThat(view.record(0, generation, other.hash())).isEmpty();
  }

  @Test
  void anEntryOfAnEarlierTermIsNotApplied() {
    assertThatThrownBy(() -> applier.apply(new LogPosition(1, 2), List.of(put(KEY))))
        .hasMessageContaining("does not belong to its log");
  }
}
