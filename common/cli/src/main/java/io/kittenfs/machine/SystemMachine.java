package io.kittenfs.machine;

import io.kittenfs.http.server.ListeningPort;
import io.kittenfs.http.server.Port;
import io.kittenfs.http.settings.HttpSettings;
import io.kittenfs.leveldb.Engine;
import io.kittenfs.leveldb.EngineChoice;
import io.kittenfs.leveldb.MappingRisks;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.SystemScheduler;
import io.kittenfs.tls.NodeTls;
import io.kittenfs.transport.Connections;
import io.kittenfs.transport.JettyConnections;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.slf4j.LoggerFactory;

/** The real machine. */
public final class SystemMachine implements Machine {
  private final SystemScheduler scheduler = new SystemScheduler();
  private final RandomGenerator random = new SecureRandom();
  private final UnaryOperator<InetSocketAddress> network;

  public SystemMachine() {
    this(UnaryOperator.identity());
  }

  /**
   * @param network returns where to connect for the address of a node
   */
  public SystemMachine(UnaryOperator<InetSocketAddress> network) {
    this.network = network;
  }

  @Override
  public Scheduler scheduler() {
    return scheduler;
  }

  @Override
  public void releaseThreads() {
    scheduler.releaseThreads();
  }

  @Override
  public RandomGenerator random() {
    return random;
  }

  @Override
  public Port listen(HttpSettings settings) {
    return ListeningPort.open(settings);
  }

  @Override
  public Connections connect(NodeTls tls) {
    return new JettyConnections(network, tls);
  }

  @Override
  public Engine engine(EngineChoice choice, Path data) throws IOException {
    Optional<String> risk =
        choice == EngineChoice.AUTO ? MappingRisks.findRiskOfMemoryMapping(data) : Optional.empty();
    risk.ifPresent(
        why -> LoggerFactory.getLogger(Engine.class).info("Using LevelDB in Java: {}", why));
    return Engine.choose(risk.isPresent() ? EngineChoice.JAVA : choice, data.resolve("native"));
  }
}
