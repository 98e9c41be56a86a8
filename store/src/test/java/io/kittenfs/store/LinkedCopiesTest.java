package io.kittenfs.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import com.google.common.collect.MoreCollectors;
import com.google.common.hash.Hashing;
import io.kittenfs.fixture.BitRot;
import io.kittenfs.fixture.Choices;
import io.kittenfs.fixture.FilesBelow;
import io.kittenfs.keys.CopiedValues;
import io.kittenfs.keys.PutOptions;
import io.kittenfs.keys.ReplayableBody;
import io.kittenfs.leveldb.EngineChoice;
import io.kittenfs.model.Digests;
import io.kittenfs.model.Key;
import io.kittenfs.model.ValueSource.Copied;
import io.kittenfs.store.blob.BlobFiles;
import io.kittenfs.store.blob.LinkableFiles;
import io.kittenfs.store.keys.BodyRules;
import io.kittenfs.store.keys.StoreKeys;
import io.kittenfs.store.runtime.StoreOptions;
import io.kittenfs.store.value.BlobId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the times of files, crashes and a refused link mean for a copy that shares a file. */
class LinkedCopiesTest {
  private static final Key SOURCE = Key.of("source");
  private static final Key COPY = Key.of("copy");
  private static final PutOptions PLAIN = PutOptions.ofType("a/b");

  /** On a disk, because a file in memory has no limit of links. */
  @TempDir(factory = TempDirFactory.Standard.class)
  Path directory;

  private final byte[] bytes = new Choices(1).bytes(1_500_000);
  private Store store;
  private Path file;

  @BeforeEach
  void storeSource() {
    open(Duration.ZERO);
    keys().put(SOURCE, PLAIN, ReplayableBody.of(bytes));
    file = files().getFirst();
  }

  @AfterEach
  void close() throws IOException {
    store.close();
  }

  private void open(Duration later) {
    store =
        TestStores.open(
            directory.resolve("store"),
            EngineChoice.AUTO,
            StoreOptions.ownStore(),
            InstantSource.offset(InstantSource.system(), later));
  }

  private void reopen(Duration later) throws IOException {
    store.close();
    open(later);
  }

  private List<Path> files() {
    return FilesBelow.list(directory.resolve("store/blobs"));
  }

  private StoreKeys keys() {
    return new StoreKeys(use -> use.use(store), BodyRules.withImports(1 << 30, Optional.empty()))
        .ofWorker(() -> 0, store.blobs()::linkableFiles);
  }

  private CopiedValues source() {
    return new CopiedValues(keys()).add(SOURCE, keys().head(SOURCE).orElseThrow());
  }

  @Test
  void aCopyGetsDigestsThatItsSourceLacks() throws IOException {
    keys().put(COPY, PLAIN.withWantsMd5(true), source());

    assertThat(keys().head(COPY).orElseThrow().fields().md5())
        .contains(HexFormat.of().formatHex(Digests.of("MD5").digest(bytes)));
    Path link =
        files().stream()
            .filter(it -> it.getFileName().equals(file.getFileName()) && !it.equals(file))
            .collect(MoreCollectors.onlyElement());
    assertThat(Files.isSameFile(file, link)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void damageIsFoundIfTheFileHasChangedOrIsOld(boolean isOld) throws IOException {
    FileTime written = Files.getLastModifiedTime(file);
    BitRot.flip(file);
    Files.setLastModifiedTime(
        file, isOld ? written : FileTime.from(written.toInstant().plus(Duration.ofMinutes(10))));
    reopen(Duration.ofMinutes(isOld ? 61 : 0));

    assertThatThrownBy(() -> keys().put(COPY, PLAIN, source()))
        .hasMessageContaining("Nothing was stored");
    assertThat(store.metadata(COPY)).isEmpty();
    assertThat(store.damagedValues()).isOne();
    await().until(() -> files().equals(List.of(file)));
  }

  /** A follower may then copy the bytes of another disk, and never read its own file. */
  @Test
  void theCheckBeforeALinkReportsDamage() throws IOException {
    BitRot.flip(file);
    reopen(Duration.ofHours(2));
    Copied copied = (Copied) source().source().orElseThrow();
    assertThat(store.damagedValues()).isZero();

    assertThat(store.blobs().linkableFiles(copied).orElseThrow().isIntact()).isFalse();

    assertThat(store.damagedValues()).isOne();
  }

  @Test
  void aNewFileThatIsKnownToBeDamagedIsNotLinked() throws IOException {
    FileTime written = Files.getLastModifiedTime(file);
    BitRot.flip(file);
    Files.setLastModifiedTime(file, written);
    assertThatThrownBy(() -> source().bytes()).hasMessageContaining("Nothing was stored");

    assertThatThrownBy(() -> keys().put(COPY, PLAIN, source()))
        .hasMessageContaining("Nothing was stored");
  }

  @Test
  void theBytesAreCopiedIfTheFileSystemRefusesTheLink() throws IOException {
    Path links = Files.createDirectory(directory.resolve("links"));
    assumeThat(catchThrowable(() -> addLinks(links, 66_000))).as("a limit of links").isNotNull();

    keys().put(COPY, PLAIN, source());

    assertThat(TestStores.get(store, COPY.text())).contains(bytes);
    assertThat(files()).hasSize(2);
  }

  private void addLinks(Path links, int count) throws IOException {
    for (int number = 0; number < count; number++) {
      Files.createLink(links.resolve(Integer.toString(number)), file);
    }
  }

  @Test
  void linksWithoutARecordAreOrphansByTheirOwnAge() throws IOException {
    Files.setLastModifiedTime(file, FileTime.from(Instant.now().minus(Duration.ofDays(9))));
    Copied copied = (Copied) source().source().orElseThrow();
    LinkableFiles linkable = store.blobs().linkableFiles(copied).orElseThrow();
    byte[] digest = Hashing.sha256().hashBytes(bytes).asBytes();
    assertThat(store.blobs().stageLinks(copied, linkable, digest)).isPresent();
    List<BlobId> old = new ArrayList<>();

    new BlobFiles(directory.resolve("store/blobs"))
        .visitOlderThan(Instant.now().minus(Duration.ofDays(1)), old::add);
    assertThat(old).containsExactly(new BlobId(file.getFileName().toString()));

    reopen(Duration.ofDays(2));
    await().until(() -> files().equals(List.of(file)));
    assertThat(TestStores.get(store, SOURCE.text())).contains(bytes);
  }
}
