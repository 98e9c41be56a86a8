package io.kittenfs.e2e.cluster;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import okhttp3.Headers;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;

/**
 * A proxy between a router and an owner, which can fail in the way that the router must not: it
 * loses the response to a PUT, and then either repeats the PUT, as HTTP libraries do, or gives up,
 * as the test decides. It forwards everything else. Thread-safe.
 */
public final class CarelessSender implements AutoCloseable {
  /** A PUT whose response was lost, and what happens next. */
  public static final class LostAnswer {
    private final CompletableFuture<Void> happened = new CompletableFuture<>();
    private final CompletableFuture<Boolean> again = new CompletableFuture<>();

    private LostAnswer() {}

    /** Waits until the PUT has taken effect and its response is lost. */
    public void await() {
      happened.orTimeout(1, TimeUnit.MINUTES).join();
    }

    /** Repeats the PUT, and returns the second response: this is the fault. */
    public void sendAgain() {
      again.complete(true);
    }

    /** Closes the connection of the PUT without a response. */
    public void giveUp() {
      again.complete(false);
    }
  }

  /** Headers that the server writes itself, or that apply to a single connection. */
  private static final Set<String> CONNECTION_HEADERS =
      Set.of("connection", "content-length", "date", "transfer-encoding");

  private final HttpServer server;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final OkHttpClient http =
      new OkHttpClient.Builder().retryOnConnectionFailure(false).proxy(Proxy.NO_PROXY).build();
  private final AtomicReference<LostAnswer> next = new AtomicReference<>();
  private volatile String owner;

  /** Listens for an owner that is named later; connections before that wait. */
  public CarelessSender() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::pass);
    server.setExecutor(threads);
  }

  /** The URL that the owner must advertise. */
  public String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /** Starts to forward requests to an owner. */
  public void start(String url) {
    owner = url;
    server.start();
  }

  /** Loses the response to the next PUT. */
  public LostAnswer loseNextAnswer() {
    LostAnswer loss = new LostAnswer();
    next.set(loss);
    return loss;
  }

  private void pass(HttpExchange exchange) throws IOException {
    try (exchange) {
      Request request = request(exchange);
      LostAnswer loss = request.method().equals("PUT") ? next.getAndSet(null) : null;
      if (loss != null) {
        http.newCall(request).execute().close();
        loss.happened.complete(null);
        if (!loss.again.join()) {
          return;
        }
      }
      try (Response answer = http.newCall(request).execute()) {
        answer(exchange, answer);
      }
    }
  }

  private Request request(HttpExchange exchange) throws IOException {
    Headers.Builder headers = new Headers.Builder();
    exchange.getRequestHeaders().forEach((name, all) -> all.forEach(it -> headers.add(name, it)));
    byte[] body = exchange.getRequestBody().readAllBytes();
    boolean hasBody = exchange.getRequestHeaders().containsKey("Content-Length");
    return new Request.Builder()
        .url(owner + exchange.getRequestURI())
        .headers(headers.build())
        .method(exchange.getRequestMethod(), hasBody ? RequestBody.create(body) : null)
        .build();
  }

  private static void answer(HttpExchange exchange, Response answer) throws IOException {
    for (String name : answer.headers().names()) {
      if (!CONNECTION_HEADERS.contains(name.toLowerCase(Locale.ROOT))) {
        exchange.getResponseHeaders().put(name, answer.headers(name));
      }
    }
    byte[] body = answer.body().bytes();
    exchange.sendResponseHeaders(answer.code(), body.length == 0 ? -1 : body.length);
    exchange.getResponseBody().write(body);
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdown();
    http.dispatcher().executorService().shutdown();
    http.connectionPool().evictAll();
  }
}
