package io.kittenfs.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.hash.Hashing;
import com.google.common.primitives.Bytes;
import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.model.Key;
import io.kittenfs.model.PartKey;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.store.blob.OpenValue;
import io.kittenfs.store.record.PutOutcome;
import io.kittenfs.store.runtime.StoreOptions;
import io.kittenfs.store.transfer.StoreExport;
import io.kittenfs.store.transfer.StoreImport;
import io.kittenfs.store.value.StagedValue;
import io.kittenfs.wire.ValuePart;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A value that is joined from parts shares their files, on all copies, and then behaves like any
 * other.
 */
class LinkedPartsTest {
  private static final Precondition ANY = new Precondition.None();
  private static final Key WHOLE = Key.of("whole");

  @TempDir Path directory;
  private final Random random = new Random(1);
  private final Map<Integer, ValuePart> parts = new TreeMap<>();
  private final Map<Integer, byte[]> contents = new TreeMap<>();
  private StoreCopies copies;
  private Store store;

  @BeforeEach
  void open() throws IOException {
    copies =
        new StoreCopies(
            directory,
            StoreOptions.ownStore()
                .withVerifyRate(1 << 30)
                .withKeepDeleted(() -> Optional.of(Duration.ofDays(1))));
    store = copies.leader();
    upload(2, 70_000);
    upload(1, 300_000);
    upload(3, 9);
  }

  @AfterEach
  void close() throws IOException {
    copies.close();
  }

  private void upload(int number, int size) {
    byte[] bytes = new byte[size];
    random.nextBytes(bytes);
    contents.put(number, bytes);
    Key key = new PartKey(PartKey.PREFIX + "a".repeat(32) + "/", number).keyInSlot(0);
    parts.put(number, ValuePart.of(TestStores.put(store, key.text(), bytes, ANY).metadata()));
  }

  private byte[] expected() {
    return Bytes.concat(contents.values().toArray(byte[][]::new));
  }

  private Optional<StagedValue> join() throws IOException {
    return store.join(List.copyOf(parts.values()), size -> {});
  }

  private void complete() throws IOException {
    PutOutcome stored =
        store.put(
            WHOLE,
            new PutRequest(
                join().orElseThrow(), RepresentationFields.ofType("a/b"), ANY, Optional.empty()));
    assertThat(stored.metadata().digest()).isEqualTo(Hashing.sha256().hashBytes(expected()));
  }

  private void completeAndDeleteParts() throws IOException {
    complete();
    parts.values().forEach(part -> store.delete(Key.of(part.key()), ANY, true));
    await().until(() -> IntStream.range(0, 3).allMatch(copy -> copies.files(copy).size() == 4));
  }

  private static byte[] read(Store from) throws IOException {
    try (OpenValue found = from.get(WHOLE).orElseThrow()) {
      return Channels.newInputStream(found.read(0, found.metadata().size())).readAllBytes();
    }
  }

  @Test
  void noCopyWritesALargePartAgain() throws IOException {
    complete();
    for (int copy = 0; copy < 3; copy++) {
      List<Path> first =
          copies.files(copy).stream().filter(file -> file.toFile().length() >= 300_000).toList();
      assertThat(first).hasSize(2);
      assertThat(Files.isSameFile(first.get(0), first.get(1))).isTrue();
      assertThat(read(copies.store(copy))).isEqualTo(expected());
    }
  }

  @Test
  void rangesCrossParts() throws IOException {
    completeAndDeleteParts();
    List<Integer> edges = List.of(0, 299_999, 300_000, 300_001, 370_000, 370_008, 370_009);
    try (OpenValue found = store.get(WHOLE).orElseThrow()) {
      for (int from : edges) {
        for (int to : edges.subList(edges.indexOf(from), edges.size())) {
          assertThat(Channels.newInputStream(found.read(from, to - from)).readAllBytes())
              .isEqualTo(Arrays.copyOfRange(expected(), from, to));
        }
      }
    }
  }

  @Test
  void theDigestIsThatOfTheListedParts() throws IOException {
    upload(1, 80_000);
    parts.remove(2);
    contents.remove(2);
    complete();
    assertThat(read(store)).isEqualTo(expected());
  }

  @Test
  void aRestartBeforeTheCompletionChangesNothing() throws IOException {
    copies.close(0);
    copies.open(0);
    store = copies.leader();
    complete();
    assertThat(read(store)).isEqualTo(expected());
  }

  @Test
  void partsOfAnEarlierFormatMustBeCopied() throws IOException {
    // An open store may read the file while it is half written, and repair it.
    copies.close(0);
    Files.write(
        copies.files(0).stream()
            .filter(file -> file.toFile().length() > 300_000)
            .findAny()
            .orElseThrow(),
        contents.get(1));
    copies.open(0);
    store = copies.leader();
    assertThat(join()).isEmpty();
    assertThat(copies.files(0)).hasSize(2);
  }

  @Test
  void aCopyWithoutThePartsFetchesThemFromTheWholeValue() throws IOException {
    copies.loseFiles(1);
    complete();
    assertThat(copies.files(1))
        .as("linked, not sent whole")
        .anyMatch(file -> file.endsWith("index"));
    assertThat(copies.store(1).blobs().hasFileOf(WHOLE)).contains(true);
    assertThat(read(copies.store(1))).isEqualTo(expected());
  }

  @Test
  void aReaderOutlivesADeletionAndThenAllFilesGo() throws IOException {
    completeAndDeleteParts();
    try (OpenValue found = store.get(WHOLE).orElseThrow()) {
      store.delete(WHOLE, ANY, true);
      await().until(() -> copies.files(1).isEmpty() && copies.files(2).isEmpty());
      assertThat(Channels.newInputStream(found.read(0, 370_009)).readAllBytes())
          .isEqualTo(expected());
    }
    await().until(() -> copies.files(0).isEmpty());
  }

  @Test
  void itComesBackWithAnUndoAndMovesToAnotherStore() throws IOException {
    completeAndDeleteParts();
    store.delete(WHOLE, ANY, false);
    store.undo(WHOLE, ChangeOptions.NONE.when(ANY), Optional.empty());
    ByteArrayOutputStream stream = new ByteArrayOutputStream();
    try (StoreExport export = store.export(0);
        Store other = TestStores.open(directory.resolve("other"));
        StoreImport arrival = other.startImport(0, true)) {
      export.writeTo(stream);
      arrival.readFrom(new ByteArrayInputStream(stream.toByteArray()));
      arrival.commit(true);
      assertThat(read(other)).isEqualTo(expected());
    }
  }

  @ParameterizedTest
  @CsvSource({"index, false", "index, true", ".{32}, false", ".{32}, true"})
  void aScrubReplacesItIfAFileIsDamagedOrGone(String name, boolean isGone) throws IOException {
    completeAndDeleteParts();
    Path file =
        copies.files(1).stream()
            .filter(each -> each.getFileName().toString().matches(name))
            .findAny()
            .orElseThrow();
    byte[] bytes = Files.readAllBytes(file);
    bytes[7] ^= 1;
    Files.write(file, bytes);
    if (isGone) {
      Files.delete(file);
    }
    store.newCheckpoint(true);
    await().until(() -> Files.isRegularFile(file.getParent()));
    assertThat(read(copies.store(1))).isEqualTo(expected());
  }
}
