package io.kittenfs.e2e.cluster;

import io.kittenfs.simulation.clients.KeySender;
import io.kittenfs.simulation.history.Answer;
import io.kittenfs.simulation.history.Condition;
import io.kittenfs.simulation.history.Request;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A sender with a deliberate fault: if a PUT without a condition times out, it repeats the PUT,
 * even though the first one may have been stored.
 */
final class ImpatientSender implements KeySender {
  private final KeySender impatient;
  private final KeySender patient;
  private final AtomicInteger repeated = new AtomicInteger();

  ImpatientSender(KeySender impatient, KeySender patient) {
    this.impatient = impatient;
    this.patient = patient;
  }

  /** The number of repeated requests. */
  int repeated() {
    return repeated.get();
  }

  @Override
  public Answer send(String node, String key, Request request, int size) {
    if (request instanceof Request.Put put && put.condition() instanceof Condition.Always) {
      Answer answer = impatient.send(node, key, request, size);
      if (!(answer instanceof Answer.Unknown)) {
        return answer;
      }
      repeated.incrementAndGet();
    }
    return patient.send(node, key, request, size);
  }
}
