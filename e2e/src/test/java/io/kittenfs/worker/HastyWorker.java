package io.kittenfs.worker;

import io.kittenfs.client.CancellableCalls;
import io.kittenfs.client.NodeClient;
import io.kittenfs.client.routed.TestClients;
import io.kittenfs.model.NodeAddress;
import io.kittenfs.model.NodeUrl;
import io.kittenfs.store.SlotStatus;
import io.kittenfs.wire.NodeHealth;
import io.kittenfs.wire.WireJson;
import io.kittenfs.worker.moves.HttpDestination;
import io.kittenfs.worker.moves.MoveObserver;
import io.kittenfs.worker.moves.MoveStep;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * A worker with a deliberate fault: it lets the destination own a slot before it releases the slot
 * itself, and releases it only when the destination serves it. Not part of any jar. The file
 * {@value #DESTINATION} of the control directory contains the URL of the destination. Pauses as a
 * {@link PausingWorker} does.
 */
public final class HastyWorker implements MoveObserver {
  /** Name of the file with the URL of the destination. */
  public static final String DESTINATION = "url-of-destination";

  private static final Duration DEADLINE = Duration.ofSeconds(5);
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  /** Higher than every version in a test. */
  private static final long LAST_VERSION = 1_000_000;

  private final Path control;
  private final MoveObserver pausing;

  /**
   * Creates the observer that gives a worker the fault.
   *
   * @param control directory for the files that control the worker
   */
  public HastyWorker(Path control) {
    this.control = control;
    this.pausing = new PausingWorker(control);
  }

  @Override
  public void reached(MoveStep step, int slot) {
    if (step == MoveStep.EQUAL) {
      try {
        letOwn(Files.readString(control.resolve(DESTINATION)), slot);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
    pausing.reached(step, slot);
  }

  private void letOwn(String url, int slot) throws IOException, InterruptedException {
    SlotStatus there = slotAt(url, slot);
    UUID uuid = WireJson.read(ask(url + "/health"), NodeHealth.class).uuid();
    NodeAddress destination = NodeAddress.of(NodeUrl.parse(url), uuid);
    int group = WireJson.read(ask(url + "/getindex"), Integer.class);
    try (NodeClient client = TestClients.of(Optional::empty)) {
      new HttpDestination(client.http(), destination, group, new CancellableCalls(), refusal -> {})
          .own(List.of(there.arrival()), LAST_VERSION);
      while (client.map(destination, DEADLINE).table().epoch(slot) < there.epoch()) {
        LockSupport.parkNanos(POLL_NANOS);
      }
    }
  }

  private SlotStatus slotAt(String url, int slot) throws IOException, InterruptedException {
    return Arrays.stream(WireJson.read(ask(url + "/local/slots"), SlotStatus[].class))
        .filter(it -> it.slot() == slot)
        .findAny()
        .orElseThrow();
  }

  private static byte[] ask(String url) throws IOException, InterruptedException {
    HttpRequest request = HttpRequest.newBuilder(URI.create(url)).build();
    return HttpClient.newHttpClient().send(request, BodyHandlers.ofByteArray()).body();
  }
}
