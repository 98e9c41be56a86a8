package io.kittenfs.worker.moves;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.model.bucket.StoreGaps;
import io.kittenfs.model.bucket.WriteRules;
import io.kittenfs.model.cluster.NodeAddress;
import io.kittenfs.model.cluster.SlotArrival;
import io.kittenfs.model.cluster.SlotDigest;
import io.kittenfs.transport.CancellableCalls;
import io.kittenfs.transport.Endpoint;
import io.kittenfs.transport.NodeHttp;
import io.kittenfs.transport.NodeRefusedException;
import io.kittenfs.transport.RequestTarget;
import io.kittenfs.transport.StreamedBody;
import io.kittenfs.transport.Timeouts;
import io.kittenfs.wire.KvProtocol;
import io.kittenfs.wire.ProblemDocument;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.eclipse.jetty.client.Request;

/**
 * A destination that is called over HTTP, by its routes below {@code /local/slots}. Each request is
 * sent once. Safe for use by many threads.
 */
public final class HttpDestination implements Destination {
  static final String INVALID_ARRIVALS_MESSAGE =
      "The body must be a list of moving slots, each as [slot, epoch, move].";

  static final Endpoint<Void, Void> BEGIN =
      Endpoint.of("POST /local/slots/{slot}/import?group&epoch&move&from");
  static final Endpoint<Void, Void> ABANDON =
      Endpoint.of("POST /local/slots/{slot}/abandon?group&epoch&move");
  static final Endpoint<SlotArrival[], SlotArrival[]> IMPORT_EMPTY =
      ofManySlots("POST /local/slots/import-empty?group&from");
  static final Endpoint<SlotArrival[], SlotArrival[]> TAKE_OWNERSHIP =
      ofManySlots("POST /local/slots/own?group&version&horizon");
  static final Endpoint<Void, Long> RULES_VERSION =
      Endpoint.of("POST /local/slots/rules-version?group").returning(Long.class);
  static final Endpoint<WriteRules, Void> APPLY_RULES =
      Endpoint.of("POST /local/slots/rules?group")
          .taking(WriteRules.class, 2 << 20, "The body must be the rules for writes to buckets.");
  static final Endpoint<StoreGaps, Void> MERGE_GAPS =
      Endpoint.of("POST /local/slots/gaps?group")
          .taking(StoreGaps.class, 2 << 20, "The body must be the gaps of a store.");

  private static final Timeouts STEP_TIMEOUTS = Timeouts.within(Duration.ofSeconds(5));

  private static final int BUFFER_BYTES = 16 << 10;
  private static final int GAPS_PER_REQUEST = 200;

  private final NodeHttp http;
  private final NodeAddress address;
  private final int group;
  private final CancellableCalls running;
  private final Consumer<ProblemDocument> notLeader;

  /**
   * The worker at this address as the leader of a group.
   *
   * @param group the id of the group that slots go to
   * @param running lets others cancel the calls
   * @param notLeader receives the refusal when another worker leads the group
   */
  public HttpDestination(
      NodeHttp http,
      NodeAddress address,
      int group,
      CancellableCalls running,
      Consumer<ProblemDocument> notLeader) {
    this.http = http;
    this.address = address;
    this.group = group;
    this.running = running;
    this.notLeader = notLeader;
  }

  private static Endpoint<SlotArrival[], SlotArrival[]> ofManySlots(String declaration) {
    return Endpoint.of(declaration)
        .taking(SlotArrival[].class, 64 << 10, INVALID_ARRIVALS_MESSAGE)
        .returning(SlotArrival[].class);
  }

  @Override
  public void begin(SlotArrival arrival, int from) {
    step(BEGIN.with(arrival.slot(), group, arrival.epoch(), arrival.move(), from));
  }

  @Override
  public void receive(SlotArrival arrival, Records records) {
    byte[] unused = call(stream(arrival, "records", records), Timeouts.TRANSFER);
  }

  @Override
  public SlotDigest receiveLast(SlotArrival arrival, Records records, Duration deadline) {
    Request request = stream(arrival, "last-records", records);
    return http.read(
        request, call(request, Timeouts.TRANSFER.withDeadline(deadline)), SlotDigest.class);
  }

  @Override
  public List<SlotArrival> importEmpty(List<SlotArrival> arrivals, int from) {
    return List.of(step(IMPORT_EMPTY.sending(arrivals.toArray(SlotArrival[]::new), group, from)));
  }

  /**
   * Sends the rules only if the destination reports an older version, because it nearly always has
   * them from its master already.
   */
  @Override
  public void applyRules(WriteRules rules) {
    if (step(RULES_VERSION.with(group)) < rules.version()) {
      step(APPLY_RULES.sending(rules, group));
    }
  }

  @Override
  public void merge(StoreGaps gaps) {
    for (StoreGaps part : gaps.parts(GAPS_PER_REQUEST)) {
      step(MERGE_GAPS.sending(part, group));
    }
  }

  @Override
  public List<SlotArrival> takeOwnership(
      List<SlotArrival> arrivals, long lastVersion, long horizon) {
    SlotArrival[] slots = arrivals.toArray(SlotArrival[]::new);
    return List.of(
        horizon == 0
            ? step(TAKE_OWNERSHIP.sending(slots, group, lastVersion))
            : step(TAKE_OWNERSHIP.sending(slots, group, lastVersion, horizon)));
  }

  @Override
  public void abandon(SlotArrival arrival) {
    step(ABANDON.with(arrival.slot(), group, arrival.epoch(), arrival.move()));
  }

  private <A> A step(Endpoint.Call<A> step) {
    Request request = http.request(address, step);
    return http.read(request, call(request, STEP_TIMEOUTS), step.answer());
  }

  private byte[] call(Request request, Timeouts timeouts) {
    try {
      return http.call(request, timeouts, running);
    } catch (NodeRefusedException e) {
      if (e.code() == ErrorCode.NOT_LEADER) {
        notLeader.accept(e.problem());
      }
      throw e;
    }
  }

  private Request stream(SlotArrival arrival, String step, Records records) {
    RequestTarget target =
        RequestTarget.of("/local/slots/" + arrival.slot() + "/" + step)
            .with(KvProtocol.GROUP, group)
            .with("epoch", arrival.epoch())
            .with("move", arrival.move());
    return http.command(address, target).body(new StreamedBody(-1, out -> write(records, out)));
  }

  private static void write(Records records, OutputStream out) throws IOException {
    OutputStream buffered = new BufferedOutputStream(out, BUFFER_BYTES);
    records.writeTo(buffered);
    buffered.flush();
  }
}
