package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.access.http.GuardedRoutes;
import io.kittenfs.machine.Machine;
import io.kittenfs.model.cluster.NodeAddress;
import io.kittenfs.model.cluster.NodeUrl;
import io.kittenfs.simulation.checks.Reply;
import io.kittenfs.simulation.clients.KeyProtocol;
import io.kittenfs.simulation.clients.KeySender;
import io.kittenfs.simulation.clients.Payload;
import io.kittenfs.simulation.history.Answer;
import io.kittenfs.simulation.history.Request;
import io.kittenfs.transport.NodeClient;
import io.kittenfs.transport.NodeHttp;
import io.kittenfs.transport.NodeStream;
import io.kittenfs.transport.RequestTarget;
import io.kittenfs.transport.Timeouts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import org.eclipse.jetty.client.BytesRequestContent;

/** Sends the requests of users and operators. It runs on a host that never fails. */
public final class SimulatedClient implements KeySender {
  /** Longer than any node takes to give up on a small request. */
  private static final Timeouts TIMEOUT = Timeouts.within(Duration.ofSeconds(15));

  private final NodeHttp http;
  private int badDisks;

  /** Until when refused requests for keys are repeated. */
  private long patientUntil = Long.MIN_VALUE;

  SimulatedClient(Machine machine) {
    this.http =
        new NodeClient(
                Optional::empty,
                Optional.of(GuardedRoutes.CLUSTER),
                machine.connect(null),
                machine.scheduler())
            .http();
  }

  /** Repeats refused requests for keys during this time. */
  void bePatient(Duration length) {
    patientUntil = http.scheduler().nanoTime() + length.toNanos();
  }

  @Override
  public Answer send(String node, String key, Request request, int size) {
    Answer answer = sendOnce(node, key, request, size);
    while (answer instanceof Answer.NothingDone && http.scheduler().nanoTime() < patientUntil) {
      pause(Duration.ofSeconds(1));
      answer = sendOnce(node, key, request, size);
    }
    return answer;
  }

  private Answer sendOnce(String node, String key, Request request, int size) {
    org.eclipse.jetty.client.Request sent =
        request(NodeUrl.parse(node), "/kv/" + key, request, size);
    try (NodeStream response = http.send(sent, TIMEOUT)) {
      return KeyProtocol.meaning(
          node,
          key,
          request,
          statusOf(response),
          response.header("ETag"),
          response.body().readAllBytes());
    } catch (IOException e) {
      return NodeHttp.howMuchWasSent(sent, e) == NodeHttp.SendProgress.NOTHING
          ? new Answer.NothingDone()
          : new Answer.Unknown();
    }
  }

  private org.eclipse.jetty.client.Request request(
      NodeUrl node, String path, Request request, int size) {
    if (request instanceof Request.Put put) {
      return request(node, "PUT", path)
          .headers(fields -> KeyProtocol.fields(put.condition()).forEach(fields::put))
          .body(new BytesRequestContent(Payload.of(put.value(), size)));
    }
    if (request instanceof Request.Delete delete) {
      return request(node, "DELETE", path)
          .headers(fields -> KeyProtocol.fields(delete.condition()).forEach(fields::put));
    }
    return request(node, "GET", path);
  }

  private org.eclipse.jetty.client.Request request(NodeUrl node, String method, String target) {
    return http.request(new NodeAddress(node, Optional.empty()), method, RequestTarget.of(target));
  }

  /** Sends a request without a body. Headers have the form {@code Name: value}. */
  public Reply ask(Host host, String method, String target, String... headers) {
    return ask(request(host.url(), method, target), headers);
  }

  /** Sends a GET without credentials. */
  Reply visit(Host host, String target) {
    return ask(
        request(host.url(), "GET", target).headers(fields -> fields.remove("Authorization")));
  }

  /** Sends a GET to a URL. */
  Reply get(String node, String target) {
    return ask(request(NodeUrl.parse(node), "GET", target));
  }

  /** Reads the events of a feed until it ends. */
  Reply follow(Host host, String target) {
    return ask(host, "GET", target, "Accept: text/event-stream");
  }

  /** Stores a value of the cluster. */
  Reply put(Host host, String key, String value, String... headers) {
    return putAt(host, "/kv/" + key, value, headers);
  }

  /** The same for a large one, for as long as it takes. */
  Reply upload(Host host, String key, byte[] value) {
    return exchange(
        request(host.url(), "PUT", "/kv/" + key).body(new BytesRequestContent(value)),
        Timeouts.idle(Duration.ZERO));
  }

  Reply post(Host host, String target, String json) {
    return ask(
        request(host.url(), "POST", target)
            .body(
                new BytesRequestContent(
                    "application/json", json.getBytes(StandardCharsets.UTF_8))));
  }

  Reply putAt(Host host, String target, String value, String... headers) {
    return ask(
        request(host.url(), "PUT", target)
            .body(new BytesRequestContent(value.getBytes(StandardCharsets.UTF_8))),
        headers);
  }

  /** Sends any request. Its status may be 500, by which S3 reports an unknown outcome. */
  Reply exchange(NodeUrl node, String method, String target, String body, String... headers) {
    org.eclipse.jetty.client.Request request = request(node, method, target);
    return exchange(
        body.isEmpty() && !method.equals("PUT")
            ? request
            : request.body(
                new BytesRequestContent(
                    body.isEmpty() ? null : "application/octet-stream",
                    body.getBytes(StandardCharsets.UTF_8))),
        headers);
  }

  private Reply ask(org.eclipse.jetty.client.Request request, String... headers) {
    Reply reply = exchange(request, headers);
    assertThat(reply.status()).as(reply.text()).isNotEqualTo(500);
    return reply;
  }

  private Reply exchange(org.eclipse.jetty.client.Request request, String... headers) {
    for (String header : headers) {
      String[] parts = header.split(": ", 2);
      request.headers(fields -> fields.put(parts[0], parts[1]));
    }
    return exchange(request, TIMEOUT);
  }

  private Reply exchange(org.eclipse.jetty.client.Request request, Timeouts timeouts) {
    try (NodeStream response = http.send(request, timeouts)) {
      return new Reply(
          statusOf(response),
          new String(response.body().readAllBytes(), StandardCharsets.UTF_8),
          response::header);
    } catch (IOException e) {
      return Reply.NONE;
    }
  }

  @Override
  public void pause(Duration length) {
    http.scheduler().sleepUninterruptibly(length);
  }

  /**
   * Counts a disk that begins or ceases to fail requests. Meanwhile a 500 is taken for an unknown
   * outcome.
   */
  void countBadDisks(int change) {
    badDisks += change;
  }

  private int statusOf(NodeStream response) {
    return response.status() == 500 && badDisks > 0 ? 504 : response.status();
  }
}
