package io.kittenfs.store.legacy;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.files.SpaceGuard;
import io.kittenfs.leveldb.Database;
import io.kittenfs.log.CommandLog;
import io.kittenfs.model.Key;
import io.kittenfs.model.PartKey;
import io.kittenfs.model.UploadName;
import io.kittenfs.store.command.BeginValueRowsCommand;
import io.kittenfs.store.command.CountCommand;
import io.kittenfs.store.database.RowWalk;
import io.kittenfs.store.record.IndexState;
import io.kittenfs.store.record.RowKeys;
import io.kittenfs.store.record.StoreView;
import io.kittenfs.wire.UpgradeGate;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds the indexes and counters that a store of an earlier release lacks, and begins the rows of
 * values once every copy can read them. The janitor of the leader runs it, a few steps at a time. A
 * new leader begins anew. Not thread-safe.
 */
public final class StoreUpgrade {

  private static final Logger LOGGER = LoggerFactory.getLogger(StoreUpgrade.class);

  /** Limits a run, so that the janitor's other work and the writes of clients get their turns. */
  private static final int STEPS_PER_RUN = 20;

  private final Database database;
  private final StoreView view;
  private final CommandLog log;
  private final SpaceGuard space;
  private final UpgradeGate gate;

  /** The scans over the indexes of key names that are not finished yet. */
  private final Deque<RowWalk> walks = new ArrayDeque<>();

  private boolean hasFailed;

  public StoreUpgrade(Database database, CommandLog log, SpaceGuard space, UpgradeGate gate) {
    this.database = database;
    this.view = new StoreView(database::get);
    this.log = log;
    this.space = space;
    this.gate = gate;
  }

  /** Starts the scans from the beginning. Call this when this copy becomes the leader. */
  public void restart() {
    hasFailed = false;
    walks.clear();
    walks.add(new RowWalk(database, RowKeys.formerNames()));
    walks.add(
        new RowWalk(
            database, RowKeys.nameIndexKey(PartKey.PREFIX.getBytes(StandardCharsets.UTF_8))));
    if (!space.isFull()) {
      begin();
    }
  }

  private void begin() {
    // Also on a full disk, because moves are exact only after this; see LegacyTransaction.
    if (!view.countProgress().hasBegun()) {
      log.submitAndWait(new CountCommand.Begin(false));
    }
    if (view.indexState() == IndexState.NONE && !space.isFull()) {
      log.submitAndWait(new UpgradeStep.BeginIndexes());
    }
    if (UpgradeStep.CountOverhead.isDue(view) && !space.isFull()) {
      log.submitAndWait(new UpgradeStep.CountOverhead());
    }
    if (view.valueRowTotals().isEmpty() && gate.isOpen() && !space.isFull()) {
      log.submitAndWait(new BeginValueRowsCommand());
    }
  }

  /**
   * Runs a limited number of steps of building the indexes, unless they are complete or the disk is
   * full.
   */
  public void run(BooleanSupplier closed) {
    begin();
    for (int step = 0; step < STEPS_PER_RUN && !hasFailed; step++) {
      if (view.indexState() != IndexState.BUILDING || closed.getAsBoolean() || space.isFull()) {
        return;
      }
      if (walks.isEmpty()) {
        log.submitAndWait(new UpgradeStep.EndIndexes());
      } else {
        tryStep();
      }
    }
  }

  private void tryStep() {
    try {
      step();
    } catch (KittenException e) {
      if (e.code() != ErrorCode.INTERNAL) {
        throw e;
      }
      hasFailed = true;
      LOGGER.error("A row cannot be read, so lists of deleted keys and of uploads stay slow", e);
    }
  }

  /**
   * Indexes the next names. The walk advances only on success, so the next run repeats a step that
   * fails.
   */
  private void step() {
    RowWalk walk = walks.element().copy();
    List<Key> former = new ArrayList<>();
    List<Key> uploads = new ArrayList<>();
    walk.step(cursor -> {
      Key key = Key.ofUtf8(RowKeys.withoutFamily(cursor.key()));
      if (cursor.key()[0] == RowKeys.formerNames()[0]) {
        former.add(key);
      } else if (UploadName.uploadIdIn(key).isPresent()) {
        uploads.add(key);
      }
      return true;
    });
    log.submitAndWait(new UpgradeStep.AddToIndexes(former, uploads));
    walks.remove();
    if (!walk.hasEnded()) {
      walks.addFirst(walk);
    }
  }
}
