package io.kittenfs.transport;

import com.google.common.base.CharMatcher;
import com.google.common.base.Preconditions;
import com.google.common.base.Splitter;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Json;
import io.kittenfs.http.JsonBodies;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/**
 * The declaration of a small call between nodes, which its sender and its route share. A
 * declaration must not change, so that nodes understand each other during a rolling upgrade.
 * Immutable.
 *
 * @param <B> the JSON body of the request; Void for none
 * @param <A> the JSON answer; Void for none
 */
public record Endpoint<B, A>(
    String method, String path, List<String> parameters, Optional<Body<B>> body, Class<A> answer) {
  private static final Pattern VARIABLE = Pattern.compile("\\{\\w+}");

  /**
   * The type of a request's body, its size limit, and the message with which a longer or malformed
   * body is refused. They are passed to {@link JsonBodies#read}.
   */
  public record Body<B>(Class<B> type, int maxBytes, String refusal) {}

  /** A request to an endpoint, which {@link NodeHttp} can send to any node. */
  public record Call<A>(String method, RequestTarget target, Optional<?> body, Class<A> answer) {}

  /**
   * Declares a call without a body or an answer.
   *
   * @param methodAndUrlTemplate such as {@code POST
   *     /local/groups/{group}/quarantine?checkpoint&keep}
   */
  public static Endpoint<Void, Void> of(String methodAndUrlTemplate) {
    List<String> words = Splitter.on(CharMatcher.anyOf(" ?&")).splitToList(methodAndUrlTemplate);
    return new Endpoint<>(
        words.get(0), words.get(1), words.subList(2, words.size()), Optional.empty(), Void.class);
  }

  /** The same call with a body. Its route refuses a longer or malformed one with this message. */
  public <T> Endpoint<T, A> taking(Class<T> type, int maxBytes, String errorMessage) {
    return new Endpoint<>(
        method, path, parameters, Optional.of(new Body<>(type, maxBytes, errorMessage)), answer);
  }

  /** The same call with an answer. */
  public <T> Endpoint<B, T> returning(Class<T> type) {
    return new Endpoint<>(method, path, parameters, body, type);
  }

  /**
   * A request without a body.
   *
   * @param pathAndQueryValues the numbers in the path, then the parameters in their declared order.
   *     The last parameters may be left out, and an empty OptionalInt is not sent
   */
  public Call<A> with(Object... pathAndQueryValues) {
    return new Call<>(method, target(pathAndQueryValues), Optional.empty(), answer);
  }

  /** A request with a body, and with values as in {@link #with}. */
  public Call<A> sending(B document, Object... pathAndQueryValues) {
    return new Call<>(method, target(pathAndQueryValues), Optional.of(document), answer);
  }

  private RequestTarget target(Object... pathAndQueryValues) {
    Iterator<Object> rest = List.of(pathAndQueryValues).iterator();
    RequestTarget target =
        RequestTarget.of(VARIABLE.matcher(path).replaceAll(any -> rest.next().toString()));
    for (String name : parameters) {
      Object value = rest.hasNext() ? rest.next() : OptionalInt.empty();
      if (value instanceof OptionalInt optional) {
        optional.ifPresent(number -> target.with(name, number));
      } else {
        target.with(name, value);
      }
    }
    Preconditions.checkArgument(!rest.hasNext(), "too many values for %s", path);
    return target;
  }

  /** Reads the body of a request, on the receiving node. */
  public B read(Exchange exchange) throws IOException {
    Body<B> expected = body.orElseThrow();
    return JsonBodies.read(exchange, expected.type(), expected.maxBytes(), expected.refusal());
  }

  /** Sends the answer with the status 200, on the receiving node. */
  public void reply(Exchange exchange, A document) throws IOException {
    Json.write(exchange, 200, document);
  }
}
