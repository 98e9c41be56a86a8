package io.kittenfs.e2e.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.api.PutResult;
import io.kittenfs.api.Token;
import io.kittenfs.client.Body;
import io.kittenfs.client.KittenClient;
import io.kittenfs.client.Value;
import io.kittenfs.client.Watch;
import io.kittenfs.client.WriteOptions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A row of the table of {@link ClientRulesIT}: one use of a public method.
 *
 * @param method its class, name and number of parameters
 * @param effects how many versions and tokens it adds
 * @param prepare returns the call, which checks its own result
 */
record ClientCall(String method, int effects, Function<Place, Runnable> prepare) {
  private static final Duration HOUR = Duration.ofHours(1);
  private static final WriteOptions IF_ABSENT = WriteOptions.DEFAULT.ifAbsent();

  /** A folder in a bucket with versions. Its one key had the value "old", and has "text". */
  record Place(KittenClient client, String folder, PutResult stored) {
    String key() {
      return stored.key();
    }

    String free() {
      return folder + "free";
    }

    /** A watch that has one change to fetch. */
    Watch watch() {
      Watch watch = client.watch(folder, "now");
      assertThat(watch.poll(Duration.ZERO)).isEmpty();
      client.put(free(), Body.of(""));
      return watch;
    }

    Token token() {
      return client.createToken("any", List.of("read"), List.of(folder), HOUR);
    }
  }

  static final List<ClientCall> ALL =
      List.of(
          reading("get/1", "text", it -> it.client.get(it.key())),
          reading("get/2", "text", it -> it.client.get(it.key(), it.stored.etag())),
          reading("getRange/3", "ex", it -> it.client.getRange(it.key(), 1, 2)),
          reading(
              "getVersion/2", "text", it -> it.client.getVersion(it.key(), it.stored.version())),
          of("head/1", 0, it -> assertThat(it.client.head(it.key())).isPresent()),
          of("put/2", 1, it -> it.client.put(it.key(), Body.of("new"))),
          of("put/3", 1, it -> it.client.put(it.free(), Body.of("new"), IF_ABSENT)),
          of("copy/2", 1, it -> it.client.copy(it.key(), it.free())),
          of("copy/3", 1, it -> it.client.copy(it.key(), it.free(), IF_ABSENT)),
          of(
              "undo/1",
              1,
              it -> assertThat(it.client.undo(it.key())).map(PutResult::size).contains(3L)),
          of("delete/1", 1, it -> assertThat(it.client.delete(it.key())).isTrue()),
          of(
              "delete/2",
              1,
              it -> assertThat(it.client.delete(it.key(), it.stored.etag())).isTrue()),
          of("list/1", 0, it -> assertThat(it.client.list(it.folder).iterator()).hasNext()),
          of(
              "listFolder/1",
              0,
              it -> assertThat(it.client.listFolder(it.folder).iterator()).hasNext()),
          of(
              "listVersions/1",
              0,
              it -> assertThat(it.client.listVersions(it.folder).iterator()).hasNext()),
          of("watch/1", 0, it -> it.client.watch(it.folder)),
          of("watch/2", 0, it -> it.client.watch(it.folder, "start").close()),
          of(
              "changes/3",
              0,
              it ->
                  assertThat(it.client.changes(it.folder, "start", Duration.ZERO).changes())
                      .hasSize(1)),
          of("tryLock/2", 1, it -> assertThat(it.client.tryLock(it.free(), HOUR)).isPresent()),
          of(
              "tryLock/3",
              1,
              it -> assertThat(it.client.tryLock(it.free(), HOUR, HOUR)).isPresent()),
          of(
              "sign/3",
              0,
              it -> assertThat(it.client.sign("GET", it.key(), HOUR).url()).contains("/store/kv/")),
          of("createToken/4", 1, Place::token),
          of("tokens/0", 0, it -> it.client.tokens()),
          of("status/0", 0, it -> assertThat(it.client.status().isReady()).isTrue()),
          new ClientCall(
              "KittenClient.deleteToken/1",
              -1,
              it -> {
                String id = it.token().id();
                return () -> it.client.deleteToken(id);
              }),
          new ClientCall(
              "Lock.renew/0", 0, it -> it.client.tryLock(it.free(), HOUR).orElseThrow()::renew),
          new ClientCall(
              "Lock.close/0", 1, it -> it.client.tryLock(it.free(), HOUR).orElseThrow()::close),
          // Once hasNext() has returned false, next() throws what other calls do.
          watching(
              "hasNext/0", watch -> assertThat(watch.hasNext() || watch.next() == null).isTrue()),
          watching("next/0", watch -> assertThat(watch.next().key()).endsWith("free")),
          watching("poll/1", watch -> assertThat(watch.poll(Duration.ZERO)).isPresent()));

  private static ClientCall of(String method, int effects, Consumer<Place> call) {
    return new ClientCall("KittenClient." + method, effects, place -> () -> call.accept(place));
  }

  private static ClientCall reading(
      String method, String text, Function<Place, Optional<Value>> call) {
    return of(method, 0, place -> assertThat(call.apply(place).map(Value::text)).contains(text));
  }

  private static ClientCall watching(String method, Consumer<Watch> call) {
    return new ClientCall(
        "Watch." + method,
        0,
        place -> {
          Watch watch = place.watch();
          return () -> call.accept(watch);
        });
  }

  boolean changesTokens() {
    return method.contains("Token/");
  }

  boolean isWrite() {
    return effects != 0 || method.startsWith("Lock.");
  }

  /** Whether it waits until the store is back. */
  boolean outlastsOutages() {
    return method.matches("Watch.(hasNext|next)/0");
  }

  @Override
  public String toString() {
    return method;
  }
}
