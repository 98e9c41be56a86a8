package io.kittenfs.simulation;

import io.kittenfs.files.FileSystems;
import io.kittenfs.http.server.Port;
import io.kittenfs.http.settings.HttpSettings;
import io.kittenfs.leveldb.Engine;
import io.kittenfs.leveldb.EngineChoice;
import io.kittenfs.machine.Machine;
import io.kittenfs.model.event.WebhookTarget;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tls.NodeTls;
import io.kittenfs.transport.Connections;
import io.kittenfs.transport.Webhook;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * The machine of a process with several nodes. They start one after the other, and each takes its
 * port first, so the port tells whose disk and connections are asked for next.
 */
final class SharedMachine implements Machine {
  private final Map<Integer, Machine> byPort;
  private Machine starting;

  SharedMachine(Map<Integer, Machine> byPort, Machine any) {
    this.byPort = byPort;
    this.starting = any;
  }

  @Override
  public Scheduler scheduler() {
    return starting.scheduler();
  }

  @Override
  public RandomGenerator random() {
    return starting.random();
  }

  @Override
  public Port listen(HttpSettings settings) {
    starting = byPort.get(settings.port());
    return starting.listen(settings);
  }

  @Override
  public Connections connect(NodeTls tls) {
    return starting.connect(tls);
  }

  @Override
  public Engine engine(EngineChoice choice, Path data) throws IOException {
    return starting.engine(choice, data);
  }

  @Override
  public FileSystems fileSystems() {
    return starting.fileSystems();
  }

  @Override
  public Webhook webhook(WebhookTarget target, InstantSource clock) {
    return starting.webhook(target, clock);
  }

  @Override
  public long maxWaitingEvents() {
    return starting.maxWaitingEvents();
  }
}
