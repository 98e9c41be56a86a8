package io.kittenfs.commands.cp;

import io.kittenfs.client.internal.Transport;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.legacy.OldMoves;
import io.kittenfs.commands.selection.KeyLookup;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.keys.folders.MoveRequest;
import io.kittenfs.keys.folders.MoveRequest.Pair;
import io.kittenfs.keys.folders.MoveStep;
import io.kittenfs.keys.folders.MoveSummary;
import io.kittenfs.keys.folders.MoveTotals;
import io.kittenfs.model.history.GivenTimes;
import io.kittenfs.wire.KvProtocol;
import io.kittenfs.wire.WireJson;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** Reads the server's plans for the sources of one {@code mv}. Not thread-safe. */
final class MovePlans implements RemoteKeys.Walker {
  private final RemoteKeys keys;
  private final BiFunction<String, String, String> targetOf;
  private final BiPredicate<String, String> isLeftOut;
  private final List<String> notes = new ArrayList<>();
  private final MoveSummary summary = new MoveSummary();
  private boolean hasPlan;

  /** Both functions receive a key, and the key or folder that the user has named. */
  MovePlans(
      RemoteKeys keys,
      BiFunction<String, String, String> targetOf,
      BiPredicate<String, String> isLeftOut) {
    this.keys = keys;
    this.targetOf = targetOf;
    this.isLeftOut = isLeftOut;
  }

  @Override
  public void walk(String from, RemoteKeys.EntryVisitor visitor) throws IOException {
    String folder = RemoteKeys.folder(from);
    try {
      new Reading(from, visitor).run(new Pair(null, folder, targetOf.apply(folder, from)));
    } catch (CommandFailure e) {
      if (hasPlan || !OldMoves.lacksRoute(e)) {
        throw e;
      }
      keys.walk(from, visitor);
      return;
    }
    hasPlan = true;
    try {
      if (!folder.equals(from)) {
        new Reading(from, visitor).run(new Pair(from, null, targetOf.apply(from, from)));
      }
    } catch (CommandFailure e) {
      // The token may have rights only for the folder, and none for the key of that name.
      if (!e.hasStatusOf(ErrorCode.FORBIDDEN)) {
        throw e;
      }
    }
  }

  /** What the move does beside renaming, without the objects that are left out. */
  List<String> sentences() {
    return Stream.concat(notes.stream(), summary.sentences().stream()).toList();
  }

  boolean addsReaders() {
    return summary.addsReaders();
  }

  RemoteMove move(RemoteKeys.Entry source, String target) {
    return new RemoteMove(keys, source, target, hasPlan);
  }

  /** Reads one plan. If it breaks off, it is requested again, and continues after its last key. */
  private final class Reading {
    private final String from;
    private final RemoteKeys.EntryVisitor visitor;
    private String lastKey = "";

    Reading(String from, RemoteKeys.EntryVisitor visitor) {
      this.from = from;
      this.visitor = visitor;
    }

    void run(Pair pair) throws IOException {
      MoveTotals totals =
          keys.readWithRetries(
              Transport.post(KvProtocol.MOVE_ROUTE, new MoveRequest(List.of(pair), false, false))
                  .with("dry_run", true)
                  .with("steps", true),
              this::read);
      if (totals.keys() > 0) {
        notes.addAll(totals.notes());
      }
    }

    private MoveTotals read(InputStream answer) throws IOException {
      BufferedReader lines =
          new BufferedReader(new InputStreamReader(answer, StandardCharsets.UTF_8));
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        byte[] json = line.getBytes(StandardCharsets.UTF_8);
        if (line.startsWith("{\"keys\":")) {
          return WireJson.read(json, MoveTotals.class);
        }
        add(WireJson.read(json, MoveStep.class));
      }
      throw new IOException("The plan broke off.");
    }

    private void add(MoveStep step) {
      if (!lastKey.isEmpty() && KeyLookup.ORDER.compare(step.key(), lastKey) <= 0) {
        return;
      }
      lastKey = step.key();
      if (!isLeftOut.test(step.key(), from)) {
        summary.add(step);
      }
      Optional<Instant> modified =
          Optional.ofNullable(step.line().get(KvProtocol.MODIFIED_AT_PARAMETER))
              .map(Instant::parse);
      try {
        visitor.read(
            new RemoteKeys.Entry(
                step.key(),
                step.bytes(),
                step.line().get("if_match"),
                "",
                new GivenTimes(modified, Optional.empty()),
                null));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
