package io.kittenfs.worker.moves;

import com.google.common.collect.ImmutableMap;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.model.NodeAddress;
import io.kittenfs.model.SlotArrival;
import io.kittenfs.model.SlotDigest;
import io.kittenfs.model.StoreGaps;
import io.kittenfs.model.WriteRules;
import io.kittenfs.transport.CancellableCalls;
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
import java.util.Map;
import java.util.function.Consumer;
import org.eclipse.jetty.client.Request;

/**
 * A destination that is called over HTTP, by its routes below {@code /local/slots}. Each request is
 * sent once. Safe for use by many threads.
 */
public final class HttpDestination implements Destination {
  private static final Timeouts STEP = Timeouts.within(Duration.ofSeconds(5));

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

  @Override
  public void begin(SlotArrival arrival, int from) {
    step(
        arrival,
        "import",
        Map.of("epoch", arrival.epoch(), "move", arrival.move(), "from", (long) from));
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
    return stepOfMany("import-empty", Map.of("from", (long) from), arrivals);
  }

  /** Asks first, because the destination nearly always has them from its master. */
  @Override
  public void obey(WriteRules rules) {
    Request question = http.command(address, target("rules-version", Map.of()));
    if (http.read(question, call(question, STEP), Long.class) < rules.version()) {
      byte[] unused =
          call(http.command(address, target("rules", Map.of())).body(http.body(rules)), STEP);
    }
  }

  @Override
  public void merge(StoreGaps gaps) {
    for (StoreGaps part : gaps.parts(GAPS_PER_REQUEST)) {
      byte[] unused =
          call(http.command(address, target("gaps", Map.of())).body(http.body(part)), STEP);
    }
  }

  @Override
  public List<SlotArrival> own(List<SlotArrival> arrivals, long lastVersion, long horizon) {
    return stepOfMany(
        "own",
        horizon == 0
            ? Map.of("version", lastVersion)
            : ImmutableMap.of("version", lastVersion, "horizon", horizon),
        arrivals);
  }

  @Override
  public void abandon(SlotArrival arrival) {
    step(arrival, "abandon", parameters(arrival));
  }

  private void step(SlotArrival arrival, String step, Map<String, Long> parameters) {
    byte[] unused =
        call(http.command(address, target(arrival.slot() + "/" + step, parameters)), STEP);
  }

  private List<SlotArrival> stepOfMany(
      String step, Map<String, Long> parameters, List<SlotArrival> arrivals) {
    Request request = http.command(address, target(step, parameters)).body(http.body(arrivals));
    return List.of(http.read(request, call(request, STEP), SlotArrival[].class));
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
    return http.command(address, target(arrival.slot() + "/" + step, parameters(arrival)))
        .body(new StreamedBody(-1, out -> write(records, out)));
  }

  private static void write(Records records, OutputStream out) throws IOException {
    OutputStream buffered = new BufferedOutputStream(out, BUFFER_BYTES);
    records.writeTo(buffered);
    buffered.flush();
  }

  private RequestTarget target(String path, Map<String, Long> parameters) {
    RequestTarget target = RequestTarget.of("/local/slots/" + path).with(KvProtocol.GROUP, group);
    parameters.forEach(target::with);
    return target;
  }

  private static Map<String, Long> parameters(SlotArrival arrival) {
    return Map.of("epoch", arrival.epoch(), "move", arrival.move());
  }
}
