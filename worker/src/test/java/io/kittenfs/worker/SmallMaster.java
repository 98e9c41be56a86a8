package io.kittenfs.worker;

import io.kittenfs.access.Credential;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.fixture.Samples;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Json;
import io.kittenfs.http.server.HttpService;
import io.kittenfs.http.server.LoopbackSettings;
import io.kittenfs.model.cluster.Member;
import io.kittenfs.model.cluster.MemberState;
import io.kittenfs.model.cluster.NodeIdentity;
import io.kittenfs.model.cluster.NodeUrl;
import io.kittenfs.model.cluster.SlotRange;
import io.kittenfs.model.cluster.SlotTable;
import io.kittenfs.wire.Releases;
import io.kittenfs.wire.WireJson;
import io.kittenfs.wire.cluster.ClusterView;
import io.kittenfs.wire.cluster.Heartbeat;
import io.kittenfs.wire.cluster.HeartbeatReply;
import io.kittenfs.wire.cluster.SlotReport;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/** A minimal master for tests: gives workers their index, and returns their addresses. */
final class SmallMaster implements AutoCloseable {
  private final UUID cluster = UUID.randomUUID();
  private final Map<Integer, Member> members = new TreeMap<>();
  private final Map<Integer, SlotReport> reports = new TreeMap<>();
  private SlotTable slots = SlotTable.EMPTY;
  private List<Credential> tokens = List.of();
  private boolean assigns = true;
  private int version;
  private final HttpService service;

  SmallMaster() {
    service =
        HttpService.start(
            LoopbackSettings.anyPort(),
            () -> NodeIdentity.ofMaster(Optional.of(cluster)),
            routes ->
                routes
                    .post("/heartbeat", this::heartbeat)
                    .get("/workers/{index}", this::worker)
                    .get(
                        "/gets",
                        e -> answer(e, Map.of("limit", e.query().get("limit").orElse(""))),
                        "limit"));
  }

  NodeUrl url() {
    return NodeUrl.parse(service.url());
  }

  /**
   * Assigns the slots between two neighbouring borders to each worker, the upper border excluded.
   */
  synchronized void assign(int... borders) {
    SlotTable.Builder table = SlotTable.EMPTY.toBuilder();
    for (int worker = 0; worker < borders.length - 1; worker++) {
      for (int slot = borders[worker]; slot < borders[worker + 1]; slot++) {
        table.set(slot, worker, 1);
      }
    }
    slots = table.build();
    version++;
  }

  /** Reports a worker as the owner of this slot. */
  synchronized void give(int slot, int worker, long epoch) {
    slots = slots.toBuilder().set(slot, worker, epoch).build();
    version++;
  }

  /** Reports these tokens to the workers. */
  synchronized void tell(List<Credential> known) {
    tokens = known;
    version++;
  }

  /** Still reports the owners of slots, but no longer assigns slots. */
  synchronized void stopAssigning() {
    assigns = false;
  }

  /** The last report of a worker about its slots. */
  synchronized SlotReport reportOf(int index) {
    return reports.getOrDefault(index, Samples.slotReport(List.of()));
  }

  /** Reports this URL for an index from now on, even if no worker is there. */
  synchronized void pretend(int index, String url) {
    members.computeIfPresent(
        index, (i, was) -> Samples.member(i, was.uuid(), url, was.createdAt(), was.removed()));
    version++;
  }

  private void answer(Exchange exchange, Object document) throws IOException {
    Json.writeBytes(exchange, 200, WireJson.write(document));
  }

  private synchronized void heartbeat(Exchange exchange) throws IOException {
    Heartbeat heartbeat = WireJson.read(exchange.body().readAllBytes(), Heartbeat.class);
    int index =
        members.values().stream()
            .filter(member -> member.uuid().equals(heartbeat.uuid()))
            .map(Member::index)
            .findAny()
            .orElse(heartbeat.index() == null ? members.size() : heartbeat.index());
    members.putIfAbsent(
        index,
        Samples.member(index, heartbeat.uuid(), heartbeat.url(), heartbeat.createdAt(), false));
    if (heartbeat.slots() != null) {
      reports.put(index, heartbeat.slots());
    }
    List<SlotRange> assignments = assigns ? slots.rangesOf(index) : List.of();
    ClusterView view =
        new ClusterView(
            cluster,
            members.size() + version,
            members.keySet().stream().mapToInt(i -> i + 1).max().orElseThrow(),
            List.copyOf(members.values()),
            slots,
            List.of(),
            null,
            tokens,
            null,
            null);
    answer(
        exchange,
        new HeartbeatReply(
            index,
            view,
            null,
            null,
            assignments,
            null,
            null,
            null,
            null,
            null,
            Duration.ofDays(1).toMillis(),
            Releases.FORMAT,
            List.of(),
            false,
            Releases.FORMAT));
  }

  private synchronized void worker(Exchange exchange) throws IOException {
    Member member = members.get(Integer.parseInt(exchange.pathParameter("index")));
    if (member == null) {
      throw new KittenException(ErrorCode.NOT_FOUND, "No such worker.");
    }
    answer(
        exchange,
        Samples.workerStatus(
            member.index(),
            member.uuid(),
            member.url(),
            MemberState.UP,
            0,
            0,
            0,
            member.createdAt(),
            member.createdAt()));
  }

  @Override
  public void close() {
    service.close();
  }
}
