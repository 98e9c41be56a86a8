package io.kittenfs.e2e.cluster;

import io.kittenfs.simulation.clients.KeySender;
import io.kittenfs.simulation.clients.Tolerance;
import io.kittenfs.simulation.history.Answer;
import io.kittenfs.simulation.history.Condition;
import io.kittenfs.simulation.history.Request;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;

/**
 * Counters that all clients increment by compare-and-set. Each counter holds one number per client,
 * so each client knows the exact value of its number, even after a request without a response: such
 * an increment either shows in the next value with another ETag, or can never happen. Each client
 * needs its own thread.
 */
final class CounterLoad {
  private static final String PREFIX = "counters/";

  /**
   * What one client knows about its number in one counter. Only the thread of that client uses it.
   */
  private static final class Account {
    private int confirmed;

    /** The ETag that an unanswered increment tried to replace; null if there is none. */
    private String open;
  }

  private final KeySender sender;
  private final Tolerance tolerance;
  private final Account[][] accounts;

  CounterLoad(KeySender sender, Tolerance tolerance, int counters, int clients) {
    this.sender = sender;
    this.tolerance = tolerance;
    this.accounts = new Account[counters][clients];
    for (Account[] row : accounts) {
      Arrays.setAll(row, it -> new Account());
    }
  }

  /** Creates all counters. */
  void create(String node) {
    for (int counter = 0; counter < accounts.length; counter++) {
      Request create =
          new Request.Put(text(new int[accounts[counter].length]), new Condition.Absent());
      Answer answer = sender.send(node, PREFIX + counter, create, 0);
      if (!(answer instanceof Answer.Stored)) {
        throw new AssertionError("Cannot create a counter: " + answer);
      }
    }
  }

  private static String text(int[] numbers) {
    return Arrays.stream(numbers).mapToObj(Integer::toString).collect(Collectors.joining("."));
  }

  private static int[] numbers(String text) {
    return Arrays.stream(text.split("\\.")).mapToInt(Integer::parseInt).toArray();
  }

  /** Tries to increment a counter once. */
  void turn(int client, List<String> nodes, Random random) {
    String node = nodes.get(random.nextInt(nodes.size()));
    int counter = random.nextInt(accounts.length);
    Answer answer = read(node, counter);
    if (answer instanceof Answer.OpenValue found) {
      increment(node, counter, client, found);
    }
  }

  private Answer read(String node, int counter) {
    Answer answer = sender.send(node, PREFIX + counter, new Request.Get(), 0);
    if (answer instanceof Answer.Missing) {
      throw new AssertionError("Counter " + counter + " is gone");
    } else if (!(answer instanceof Answer.OpenValue)) {
      tolerance.unanswered("GET of a counter on " + node);
    }
    return answer;
  }

  private void increment(String node, int counter, int client, Answer.OpenValue found) {
    Account account = accounts[counter][client];
    int[] numbers = numbers(found.value());
    settle(counter, client, numbers[client], found.etag());
    numbers[client]++;
    Condition same = new Condition.Matches(found.etag());
    Answer answer = sender.send(node, PREFIX + counter, new Request.Put(text(numbers), same), 0);
    if (answer instanceof Answer.Stored) {
      account.confirmed++;
      account.open = null;
    } else if (answer instanceof Answer.NothingDone) {
      tolerance.refused(false, "Increment on " + node);
    } else if (answer instanceof Answer.Unknown) {
      account.open = found.etag();
      tolerance.unanswered("Increment on " + node);
    }
  }

  private void settle(int counter, int client, int seen, String etag) {
    Account account = accounts[counter][client];
    if (account.open != null && seen == account.confirmed + 1) {
      account.confirmed++;
      account.open = null;
    } else if (seen != account.confirmed) {
      throw new AssertionError(
          String.format(
              "Counter %d: client %d incremented it %d times, but found %d",
              counter, client, account.confirmed, seen));
    } else if (account.open != null && !account.open.equals(etag)) {
      account.open = null; // it can no longer succeed
    }
  }

  /**
   * Fails unless each counter has the value that its clients expect. Call it after they have
   * stopped.
   */
  void checkAll(String node) {
    for (int counter = 0; counter < accounts.length; counter++) {
      Answer answer = read(node, counter);
      if (!(answer instanceof Answer.OpenValue found)) {
        throw new AssertionError("Counter " + counter + " cannot be read: " + answer);
      }
      int[] numbers = numbers(found.value());
      for (int client = 0; client < numbers.length; client++) {
        settle(counter, client, numbers[client], found.etag());
      }
    }
  }

  /** The number of increments that are known to have happened. */
  int total() {
    return Arrays.stream(accounts).flatMap(Arrays::stream).mapToInt(it -> it.confirmed).sum();
  }
}
