package io.kittenfs.simulation;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.eclipse.jetty.client.HttpClient;

/** The links between hosts. Messages take random times, so they may overtake each other. */
final class SimulatedNetwork {
  private static final int LARGE_BYTES = 64 << 10;

  private final Simulator simulator;
  private final SimulatedReceiver receiver;
  private final Map<Integer, Host> byPort = new HashMap<>();

  private final Map<Host, SimulatedLine> lines = new HashMap<>();

  /** Until when each link carries nothing. */
  private final Map<Link, Long> cuts = new HashMap<>();

  /** Until when a firewall drops the requests of a host to a port. */
  private final Map<Door, Long> closed = new HashMap<>();

  /** Requests that their server has not answered yet. */
  private final Set<SimulatedRequest> open = new LinkedHashSet<>();

  /** Only creates requests; it is never started. */
  private final HttpClient client = new HttpClient();

  private long congestedUntil;
  private Consumer<SimulatedRequest> observer = request -> {};

  /** One direction between two hosts. */
  private record Link(Host from, Host to) {}

  private record Door(Host caller, int port) {}

  SimulatedNetwork(Simulator simulator) {
    this.simulator = simulator;
    this.receiver = new SimulatedReceiver(simulator);
  }

  SimulatedReceiver receiver() {
    return receiver;
  }

  Simulator simulator() {
    return simulator;
  }

  HttpClient client() {
    return client;
  }

  Set<SimulatedRequest> openRequests() {
    return open;
  }

  /** Sets what is called as each request leaves its sender. It must not wait. */
  void observe(Consumer<SimulatedRequest> newObserver) {
    observer = newObserver;
  }

  void open(SimulatedRequest request) {
    open.add(request);
    observer.accept(request);
  }

  /** The paths of the requests that wait for the answer of a process. */
  List<String> openPaths(SimulatedProcess server) {
    return open.stream()
        .filter(request -> request.isFor(server))
        .map(SimulatedRequest::getPath)
        .toList();
  }

  void attach(int port, Host host) {
    byPort.put(port, host);
  }

  SimulatedLine lineOf(Host host) {
    return lines.computeIfAbsent(host, first -> new SimulatedLine(simulator));
  }

  Host hostAt(int port) {
    return byPort.get(port);
  }

  /** Cuts one direction of a link for this long. */
  void cut(Host from, Host to, Duration length) {
    cuts.merge(new Link(from, to), simulator.now() + length.toNanos(), Math::max);
  }

  /** Cuts both directions. */
  void partition(Host one, Host other, Duration length) {
    cut(one, other, length);
    cut(other, one, length);
  }

  /** Drops the messages of a host to a port for this long. Calls the other way still work. */
  void closePort(Host caller, int port, Duration length) {
    closed.merge(new Door(caller, port), simulator.now() + length.toNanos(), Math::max);
  }

  boolean isClosed(Host caller, int port) {
    return closed.getOrDefault(new Door(caller, port), 0L) > simulator.now();
  }

  /** Repairs all links and opens all ports now. */
  void heal() {
    closed.clear();
    cuts.clear();
  }

  /** Makes large messages take seconds, for this long. */
  void congest(Duration length) {
    congestedUntil = simulator.now() + length.toNanos();
  }

  /** How long a link stays cut; zero if it works. */
  Duration outage(Host from, Host to) {
    return Duration.ofNanos(
        Math.max(0, cuts.getOrDefault(new Link(from, to), 0L) - simulator.now()));
  }

  /** Sends a message of the consensus, which is lost on a cut link or at a closed port. */
  void sendOnce(Host from, int port, Runnable arrival) {
    Host to = hostAt(port);
    if (outage(from, to).isZero() && !isClosed(from, port)) {
      simulator.after(latency(0).plus(lineOf(from).delay()), to.process(), arrival);
    }
  }

  /**
   * Sends a part of an HTTP exchange. On a cut link it is lost, or arrives after the repair. A
   * large one is also lost if its sender crashes before it has arrived.
   */
  void send(Host from, Host to, SimulatedProcess receiver, int bytes, Runnable arrival) {
    Duration outage = outage(from, to);
    if (outage.isZero() || simulator.random().nextBoolean()) {
      SimulatedProcess sender = from.process();
      simulator.after(
          outage.plus(latency(bytes)).plus(lineOf(from).delay()),
          receiver,
          () -> {
            if (bytes <= LARGE_BYTES || sender.isAlive()) {
              arrival.run();
            }
          });
    }
  }

  /** Some messages are delayed, and large ones more often. */
  private Duration latency(int bytes) {
    boolean isLarge = bytes > LARGE_BYTES;
    if (isLarge && simulator.now() < congestedUntil) {
      return simulator.between(1000, 3000);
    }
    boolean isDelayed = simulator.random().nextInt(isLarge ? 4 : 300) == 0;
    return simulator.between(0.05, isDelayed ? 400 : 1);
  }
}
