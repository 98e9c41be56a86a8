package io.kittenfs.simulation.clients;

import io.kittenfs.model.cluster.SlotTable;
import io.kittenfs.simulation.history.Answer;
import io.kittenfs.simulation.history.Condition;
import io.kittenfs.simulation.history.History;
import io.kittenfs.simulation.history.Request;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Records random reads and writes of a few keys. After some requests, the clients switch to other
 * keys, so that the history of each key stays short. {@link #readAll} reads every key once more.
 * Each client needs its own thread.
 */
public final class RandomRequests {
  public static final String PREFIX = "history/";

  private static final int KEYS_AT_A_TIME = 4;
  private static final int REQUESTS_PER_KEY = 60;
  private static final int SMALL = 100;

  /** Large enough for a row of its own in the database. */
  private static final int MEDIUM = 1_100;

  /** Large enough to be stored in a file. */
  private static final int LARGE = 70_000;

  /** Pause of a client after a refusal, so that refusals do not fill the history. */
  private static final Duration BACK_OFF = Duration.ofMillis(20);

  private final KeySender sender;
  private final Tolerance tolerance;
  private final History history;
  private final int large;
  private final int slots;
  private final AtomicInteger answered = new AtomicInteger();
  private final AtomicInteger count = new AtomicInteger();
  private final Map<String, String> lastEtags = new ConcurrentHashMap<>();

  /**
   * @param tolerance which requests may be refused
   */
  public RandomRequests(KeySender keys, Tolerance tolerance, History history) {
    this(keys, tolerance, history, LARGE, SlotTable.SLOTS);
  }

  private RandomRequests(
      KeySender keys, Tolerance tolerance, History history, int large, int slots) {
    this.slots = slots;
    this.sender = keys;
    this.tolerance = tolerance;
    this.history = history;
    this.large = large;
  }

  /** Creates requests without values that are stored in files. */
  public static RandomRequests ofSmallValues(KeySender keys, Tolerance tolerance, History history) {
    return new RandomRequests(keys, tolerance, history, SMALL, SlotTable.SLOTS);
  }

  /**
   * Creates requests for keys in a few slots, so that fewer slots move separately.
   *
   * @param slots number of slots
   */
  public static RandomRequests within(
      int slots, KeySender keys, Tolerance tolerance, History history) {
    return new RandomRequests(keys, tolerance, history, LARGE, slots);
  }

  /** The number of requests that are known to have been carried out. */
  public int answered() {
    return answered.get();
  }

  /** Waits until these clients have had this many further requests carried out. */
  public void awaitMore(Clients clients, int count) {
    int enough = answered() + count;
    clients.until("requests were answered", Duration.ofMinutes(5), () -> answered() >= enough);
  }

  /**
   * Sends one request to one of these nodes.
   *
   * @param client number of the client
   * @param nodes that may be used
   * @param random chooses the request and the node
   */
  public void turn(int client, List<String> nodes, Random random) {
    int number = count.getAndIncrement();
    String key = key(number, random.nextInt(KEYS_AT_A_TIME));
    String node = nodes.get(random.nextInt(nodes.size()));
    Request request = request(key, number, random);
    int size =
        switch (random.nextInt(8)) {
          case 0 -> large;
          case 1, 2 -> Math.min(MEDIUM, large);
          default -> SMALL;
        };
    send(client, node, key, request, size);
  }

  /** Reads one of the current keys through one of these nodes. */
  public void read(int client, List<String> nodes, Random random) {
    String key = key(count.get(), random.nextInt(KEYS_AT_A_TIME));
    send(client, nodes.get(random.nextInt(nodes.size())), key, new Request.Get(), 0);
  }

  /**
   * Starts clients that send requests until they are stopped.
   *
   * @param count number of clients
   * @param nodes URLs that may be used now
   * @param seed of the requests; a failing test should report it
   */
  public void start(Clients clients, int count, Supplier<List<String>> nodes, long seed) {
    for (int i = 0; i < count; i++) {
      int client = i;
      Random random = new Random(seed * count + client);
      clients.repeat("client " + client, () -> turn(client, nodes.get(), random));
    }
  }

  private String key(int number, int which) {
    String name = PREFIX + number / (REQUESTS_PER_KEY * KEYS_AT_A_TIME) + "/" + which;
    return KeysOfSlots.within(slots, name);
  }

  private Request request(String key, int number, Random random) {
    String value = "value." + number;
    Condition seen = new Condition.Matches(lastEtags.getOrDefault(key, "\"none\""));
    return switch (random.nextInt(12)) {
      case 0, 1, 2 -> new Request.Put(value, new Condition.Always());
      case 3 -> new Request.Put(value, new Condition.Absent());
      case 4, 5 -> new Request.Put(value, seen);
      case 6 -> new Request.Delete(new Condition.Always());
      case 7 -> new Request.Delete(seen);
      default -> new Request.Get();
    };
  }

  private Answer send(int client, String node, String key, Request request, int size) {
    Answer answer =
        history.record(client, node, key, request, () -> sender.send(node, key, request, size));
    if (answer instanceof Answer.NothingDone) {
      // If the slot moves during an upload, the client must repeat it.
      tolerance.refused(
          request instanceof Request.Put && size == LARGE, request + " of " + key + " on " + node);
      sender.pause(BACK_OFF);
    } else if (answer instanceof Answer.Unknown) {
      tolerance.unanswered(request + " of " + key + " on " + node);
    } else {
      answered.incrementAndGet();
    }
    if (answer instanceof Answer.Stored stored) {
      lastEtags.put(key, stored.etag());
    } else if (answer instanceof Answer.OpenValue found) {
      lastEtags.put(key, found.etag());
    }
    return answer;
  }

  /**
   * Reads every key once. From now on, all requests must succeed.
   *
   * @param node URL of the node that is used
   * @return the keys that have a value, in order
   */
  public List<String> readAll(String node) {
    tolerance.nodesDie(false);
    return keys().stream()
        .filter(key -> send(-1, node, key, new Request.Get(), 0) instanceof Answer.OpenValue)
        .sorted()
        .toList();
  }

  /** All keys that were used so far. */
  public List<String> keys() {
    int rounds = count.get() / (REQUESTS_PER_KEY * KEYS_AT_A_TIME) + 1;
    return IntStream.range(0, rounds * KEYS_AT_A_TIME)
        .mapToObj(
            i -> key(i / KEYS_AT_A_TIME * REQUESTS_PER_KEY * KEYS_AT_A_TIME, i % KEYS_AT_A_TIME))
        .toList();
  }
}
