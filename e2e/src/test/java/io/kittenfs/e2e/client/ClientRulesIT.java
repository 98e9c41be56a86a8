package io.kittenfs.e2e.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.base.Throwables;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import io.kittenfs.client.Body;
import io.kittenfs.client.ClientBuilder;
import io.kittenfs.client.KittenClient;
import io.kittenfs.client.KittenClientException;
import io.kittenfs.client.Lock;
import io.kittenfs.client.Watch;
import io.kittenfs.fixture.FaultyRelay.Fault;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each public method of the client under each condition, through nginx, with one URL and three. */
@ParameterizedClass(name = "{0} URLs")
@ValueSource(ints = {1, 3})
class ClientRulesIT {
  private static final String CALLS = "io.kittenfs.e2e.client.ClientCall#ALL";

  /** A call that is not cancelled outlasts the test. */
  private static final Duration NEVER = Duration.ofDays(1);

  @AutoClose private static ProxiedStore store;
  @Parameter int urls;
  private final List<KittenClient> clients = new ArrayList<>();

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    store = new ProxiedStore(directory);
  }

  @AfterEach
  void reset() {
    store.relay.begin(Fault.NONE);
    clients.forEach(KittenClient::close);
  }

  /** A call whose client has an idle connection. */
  private record Prepared(ClientCall row, ClientCall.Place place, Runnable call, long before) {
    void assertOneEffect() {
      assertThat(effectsIn(place.folder()) - before).as(row.method()).isEqualTo(row.effects());
    }

    void succeed() {
      assertThatCode(call::run).as(row.method()).doesNotThrowAnyException();
      assertOneEffect();
    }

    KittenClientException fail(String advice) {
      KittenClientException failure =
          assertThrows(KittenClientException.class, call::run, row.method());
      assertThat(failure).as(row.method()).hasMessageContaining(advice);
      assertThat(Throwables.getStackTraceAsString(failure))
          .doesNotContain(ProxiedStore.PASSWORD, "https://");
      return failure;
    }

    boolean isRelease() {
      return row.method().equals("Lock.close/0");
    }

    /** Nobody has the object of a lock that a failed call took, so it must go by itself. */
    void awaitNoOrphanedLock() {
      if (row.method().contains("tryLock")) {
        await().until(() -> store.direct.head(place.free()).isEmpty());
      }
    }
  }

  private static long effectsIn(String folder) {
    return Iterables.size(store.direct.listVersions(folder))
        + store.direct.tokens().stream().filter(token -> token.prefixes().contains(folder)).count();
  }

  private Prepared prepare(ClientCall row, ClientBuilder settings) {
    KittenClient client = settings.build();
    clients.add(client);
    String folder = "versions/" + UUID.randomUUID() + "/";
    store.direct.put(folder + "key", Body.of("old"));
    ClientCall.Place place =
        new ClientCall.Place(client, folder, client.put(folder + "key", Body.of("text")));
    return new Prepared(row, place, row.prepare().apply(place), effectsIn(folder));
  }

  private List<Prepared> prepareAll(ClientBuilder settings) {
    return ClientCall.ALL.stream().map(row -> prepare(row, settings)).toList();
  }

  @Test
  void eachPublicMethodHasARow() {
    List<String> withoutRequest =
        List.of("KittenClient.at/1", "KittenClient.close/0", "Watch.cursor/0", "Watch.close/0");
    assertThat(
            Stream.of(KittenClient.class, Lock.class, Watch.class)
                .flatMap(type -> Stream.of(type.getDeclaredMethods())))
        .filteredOn(method -> Modifier.isPublic(method.getModifiers()) && !method.isSynthetic())
        .map(it ->
            it.getDeclaringClass().getSimpleName()
                + "."
                + it.getName()
                + "/"
                + it.getParameterCount())
        .containsExactlyInAnyOrderElementsOf(
            Iterables.concat(withoutRequest, Lists.transform(ClientCall.ALL, ClientCall::method)));
  }

  @Test
  void aClosedIdleConnectionCausesNoFailure() throws IOException {
    List<Prepared> all = prepareAll(store.client(urls).attempts(1));
    store.nginx.awaitIdleTimeout();
    all.forEach(Prepared::succeed);
  }

  @ParameterizedTest
  @FieldSource(CALLS)
  void aReloadCausesNoFailure(ClientCall row) throws Exception {
    Prepared call = prepare(row, store.client(urls).attempts(1));
    store.nginx.reload();
    call.succeed();
  }

  @ParameterizedTest
  @FieldSource(CALLS)
  void aLostAnswerHasNoSecondEffect(ClientCall row) {
    Prepared call = prepare(row, store.client(urls));
    store.relay.begin(Fault.LOST_ANSWER);
    if (row.changesTokens()) {
      assertThat(call.fail("may or may not").mayHaveWritten()).isTrue();
      call.assertOneEffect();
    } else if (urls == 1 && row.method().matches("KittenClient.(status|tokens)/0")) {
      // These report the state of the moment, and wait for nothing.
      assertThat(call.fail("reaches KittenFS").code()).isEqualTo(502);
    } else {
      call.succeed();
    }
    assertThat(store.relay.hasStruck()).isTrue();
  }

  @Test
  void aTimeoutEndsEachCall() throws Exception {
    List<Prepared> all =
        prepareAll(
            store.client(urls).attempts(Integer.MAX_VALUE).timeout(Duration.ofSeconds(5L * urls)));
    store.nginx.awaitIdleTimeout();
    store.relay.begin(Fault.SILENCE);
    List<FutureTask<?>> running = new ArrayList<>();
    for (Prepared call : Iterables.filter(all, it -> !it.row().outlastsOutages())) {
      running.add(
          new FutureTask<>(
              () -> {
                KittenClientException failure = call.fail("silent until the timeout");
                assertThat(failure).hasCauseInstanceOf(SocketTimeoutException.class);
                assertThat(failure.mayHaveWritten()).isEqualTo(call.row().isWrite());
              },
              null));
      new Thread(Iterables.getLast(running)).start();
    }
    for (FutureTask<?> call : running) {
      call.get();
    }
    // The releases of orphaned locks must not meet the faults of other tests.
    store.relay.begin(Fault.NONE);
    awaitReleases();
  }

  private static void awaitReleases() {
    await()
        .until(() ->
            Thread.getAllStackTraces().keySet().stream()
                .noneMatch(it -> it.getName().equals("kittenfs-lock-release")));
  }

  @ParameterizedTest
  @FieldSource(CALLS)
  void anInterruptEndsTheWait(ClientCall row) throws Exception {
    cancelWhileWaiting(row, true);
  }

  @ParameterizedTest
  @FieldSource(CALLS)
  void closingEndsTheWait(ClientCall row) throws Exception {
    cancelWhileWaiting(row, false);
  }

  private void cancelWhileWaiting(ClientCall row, boolean interrupts) throws Exception {
    Prepared call = prepare(row, store.client(urls).timeout(NEVER));
    store.relay.begin(Fault.SILENCE);
    FutureTask<Boolean> keepsFlag =
        new FutureTask<>(() -> {
          if (call.isRelease()) {
            call.call().run();
          } else {
            assertThat(call.fail(interrupts ? "interrupted" : "closed").mayHaveWritten())
                .isEqualTo(row.isWrite());
          }
          return Thread.interrupted();
        });
    Thread thread = new Thread(keepsFlag);
    thread.start();
    await().until(store.relay::hasStruck);
    store.relay.begin(Fault.NONE);
    if (interrupts) {
      thread.interrupt();
    } else {
      call.place().client().close();
    }
    await().until(keepsFlag::isDone);
    assertThat(keepsFlag.get()).isEqualTo(interrupts);
    awaitReleases();
    call.awaitNoOrphanedLock();
  }

  @ParameterizedTest
  @FieldSource(CALLS)
  void anInterruptedThreadOnlyReleasesLocks(ClientCall row) {
    Prepared call = prepare(row, store.client(urls));
    Thread.currentThread().interrupt();
    if (call.isRelease()) {
      call.call().run();
    } else {
      assertThat(call.fail("interrupted").mayHaveWritten()).isFalse();
    }
    assertThat(Thread.interrupted()).isTrue();
    assertThat(effectsIn(call.place().folder()) - call.before())
        .isEqualTo(call.isRelease() ? 1 : 0);
  }

  @ParameterizedTest
  @FieldSource(CALLS)
  void anOutageIsNamedOrOutlasted(ClientCall row) {
    Prepared call = prepare(row, store.client(urls).attempts(1));
    store.relay.begin(Fault.OUTAGE);
    if (row.outlastsOutages()) {
      CompletableFuture<?> waiting = CompletableFuture.runAsync(call::succeed);
      await().until(store.relay::hasStruck);
      store.relay.begin(Fault.NONE);
      waiting.join();
    } else {
      assertThat(call.fail("Check that it reaches KittenFS").code()).isEqualTo(502);
      awaitReleases();
    }
  }
}
