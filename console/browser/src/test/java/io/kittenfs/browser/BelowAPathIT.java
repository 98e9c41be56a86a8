package io.kittenfs.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import io.kittenfs.access.http.GuardedRoutes;
import io.kittenfs.fixture.LeasedPorts;
import io.kittenfs.fixture.Nginx;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** The console behind nginx at /store/, which limits the size of a request. */
@NeedsChromium
@ParameterizedClass(name = "secret: {0}")
@ValueSource(booleans = {false, true})
class BelowAPathIT {
  @RegisterExtension private static final SharedSetup SETUP = SharedSetup.open();

  @Parameter boolean hasSecret;
  @TempDir private Path directory;
  private final int port = LeasedPorts.next();
  private final Chromium browser = SETUP.browser();
  private SmallCluster cluster;
  private Nginx nginx;
  private ConsolePage page;

  private void startStore() {
    cluster =
        new SmallCluster(
            directory.resolve("data"),
            port,
            hasSecret ? Map.of("KITTEN_CLUSTER_SECRET", GuardedRoutes.SECRET) : Map.of());
  }

  private void enter(String host, String limit, String... rights) throws IOException {
    nginx =
        new Nginx(
            directory.resolve("nginx"), "/store/", port, "client_max_body_size " + limit + ";");
    startStore();
    page = new ConsolePage(browser, "http://" + host + ":" + nginx.port() + "/store");
    if (hasSecret) {
      page.logIn(cluster.token(List.of(rights), List.of()));
    } else {
      browser.get(page.origin());
      page.find("nav");
    }
  }

  @AfterEach
  void stop() {
    browser.openNewWindow();
    if (nginx != null) {
      nginx.close();
      cluster.close();
    }
  }

  private Path upload(String name, int megabytes) throws IOException {
    Path file = directory.resolve(name);
    Random random = new Random(megabytes);
    byte[] bytes = new byte[1_000_000];
    try (OutputStream out = Files.newOutputStream(file)) {
      for (int i = 0; i < megabytes; i++) {
        random.nextBytes(bytes);
        out.write(bytes);
      }
    }
    page.find("#files").sendKeys(file.toString());
    return file;
  }

  private List<String> listed(String query, String field) {
    return cluster
        .master()
        .send("GET", "/kv?" + query, WithAndWithoutSecret.ADMIN)
        .json()
        .findValuesAsText(field);
  }

  private void awaitStored(Path file, String key) throws IOException {
    await()
        .atMost(Duration.ofMinutes(5))
        .pollInterval(Duration.ofMillis(500))
        .until(() -> page.texts("#uploads progress").isEmpty());
    page.awaitText("Stored 1 object.");
    assertThat(listed("prefix=" + key, "digest"))
        .containsExactly("sha-256:" + MoreFiles.asByteSource(file).hash(Hashing.sha256()));
  }

  @Test
  void anUploadGoesOnAfterARestart() throws IOException {
    enter(Chromium.HOST_NAME, "100m", "admin");
    page.open("keys/films/");
    Path film = upload("film.bin", hasSecret ? 300 : 120);
    await()
        .until(() ->
            listed("prefix=.s3/", "key").stream()
                    .filter(key -> !key.startsWith(".s3/buckets/"))
                    .count()
                > 2);
    cluster.close();
    assertThat(page.texts("#uploads progress")).hasSize(1);
    startStore();
    awaitStored(film, "films/film.bin");
    assertThat(page.requests()).filteredOn(url -> url.endsWith("partNumber=1")).hasSize(1);
  }

  /** On 127.0.0.1, the browser also hashes the parts. The key is in no bucket. */
  @Test
  void partsShrinkToTheLimitAndKeepWhatTheyReplace() throws IOException {
    enter("127.0.0.1", "1m", "read", "safe_write");
    cluster.put("Top.bin", "before", WithAndWithoutSecret.ADMIN);
    Path file = upload("Top.bin", 3);
    page.press("Replace");
    awaitStored(file, "Top.bin");
    assertThat(listed("prefix=Top&deleted=all", "size")).containsExactly("6");
    assertThat(listed("prefix=Top&deleted=all", "held").contains("true")).isEqualTo(hasSecret);
  }

  @Test
  void aRefusedUploadGoesOnAfterItsRemedy() throws IOException {
    enter("127.0.0.1", "100m", "admin");
    assertThat(
            cluster
                .master()
                .send("POST", "/kv:buckets/small?quota_objects=1", WithAndWithoutSecret.ADMIN)
                .status())
        .isEqualTo(201);
    cluster.put("small/only", "text", WithAndWithoutSecret.ADMIN);
    page.open("keys/small/");
    Path file = upload("file.bin", 20);
    page.awaitText("1 of 1 object failed");
    assertThat(page.texts("#uploads pre").get(0)).contains("quota");
    cluster
        .master()
        .send("PUT", "/kv:buckets/small/quota?quota_objects=none", WithAndWithoutSecret.ADMIN);
    page.press("Try again");
    awaitStored(file, "small/file.bin");
    assertThat(page.requests()).filteredOn(url -> url.endsWith("partNumber=1")).hasSize(1);
  }

  @Test
  void pagesAndLinksStayBelowThePath() throws IOException {
    enter(Chromium.HOST_NAME, "100m", "admin");
    cluster.put("notes/cat.txt", "meow", WithAndWithoutSecret.ADMIN);
    for (String name :
        List.of("deleted", "buckets", "overview", "workers", "access", "keys/notes/")) {
      page.open(name);
      assertBelowThePath();
    }
    browser.executeCdpCommand(
        "Browser.setDownloadBehavior",
        Map.of("behavior", "allow", "downloadPath", directory.toString()));
    page.press("Download this folder");
    try (ZipFile zip =
        new ZipFile(
            await()
                .until(() -> directory.resolve("notes.zip").toFile(), file -> file.length() > 0))) {
      assertThat(zip.getInputStream(zip.getEntry("cat.txt"))).hasContent("meow");
    }
    page.press("cat.txt");
    page.awaitText("meow");
    page.press("Share");
    if (hasSecret) {
      page.find("dialog[open] select").sendKeys("An hour");
      page.press("Create the link");
    }
    page.find(".qr");
    assertBelowThePath();
    browser.get(page.texts(".copyable pre").get(0));
    page.awaitText("meow");
    browser.get(page.origin() + "/ui/manual");
    assertBelowThePath();
  }

  private void assertBelowThePath() {
    assertThat(page.requests()).isNotEmpty().allMatch(url -> url.startsWith(page.origin() + "/"));
    assertThat((List<?>) browser.executeScript("return [...document.links].map(it => it.href)"))
        .allMatch(url -> url.toString().startsWith(page.origin() + "/"));
  }

  @Test
  void aFailureStaysUntilItIsDismissed() throws IOException {
    enter(Chromium.HOST_NAME, "100m", "admin");
    page.open("keys/?open=gone.txt");
    page.awaitText("no longer there");
    browser.letPass(Duration.ofSeconds(70));
    assertThat(page.texts(".notice")).singleElement().asString().contains("no longer there");
  }
}
