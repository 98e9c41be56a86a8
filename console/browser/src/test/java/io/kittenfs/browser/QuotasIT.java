package io.kittenfs.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.cli.ByteSize;
import io.kittenfs.text.SizeText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.TypeConversionException;

/** The console sets and shows quotas, and tells why one refuses an upload. */
@NeedsChromium
class QuotasIT extends WithAndWithoutSecret {
  private String quota(String bucket) {
    return get("/kv:buckets/" + bucket).json().at("/settings/quota").toString();
  }

  private void startChange(String bucket) {
    page.open("buckets");
    page.press("Settings of " + bucket);
    page.press("Change quota");
  }

  @Test
  void setChangedAndRemoved() {
    page.open("buckets");
    page.press("New bucket");
    page.fill("Quota", "1KiB");
    page.fill("Quota of objects", "5");
    enter("limited");
    page.awaitBucket("limited", "0", "0 B", "1.0 kB (0 % used)5 objects (0 % used)");

    startChange("limited");
    assertThat(page.find("dialog input").getDomProperty("value")).isEqualTo("1 KiB");
    change("PUT", "/kv:buckets/limited/quota?quota_bytes=2000");
    page.fill("Quota of objects", "");
    page.press("Save");
    page.awaitText("Changed the quota of limited.");
    assertThat(quota("limited")).isEqualTo("{\"bytes\":2000}");

    startChange("limited");
    enter("1,500GB");
    page.awaitText("Write a size such as");
    enter("none");
    page.awaitBucket("limited", "0", "0 B", "None");
  }

  @Test
  void sizesAreThoseOfTheCommands() {
    List<String> sizes = new ArrayList<>(List.of("8388607TiB", "8388608TiB"));
    for (String number : List.of("0", " 7", "07 ", "1.5", "-1", "1e3", "1,000", "9".repeat(18))) {
      for (String unit :
          List.of("", "b", "kB", "MB", "gb", "TB", "KiB", "mib", "GIB", "TiB", "G", "PB")) {
        sizes.add(number + unit);
      }
    }
    page.open("buckets");
    assertThat(
            browser.executeAsyncScript(
                """
                const [sizes, done] = arguments;
                import('/ui/quota.js').then(({quotaFields}) => Promise.all(sizes.map(size => {
                  const [[field], read] = quotaFields();
                  field.control.value = size;
                  return read().then(it => it.quota_bytes, () => 'refused');
                }))).then(done);
                """,
                sizes))
        .isEqualTo(sizes.stream().map(QuotasIT::readByACommand).toList());
  }

  private static String readByACommand(String size) {
    try {
      return SizeText.missingUnitOfQuota(size).isPresent()
          ? "refused"
          : new ByteSize().convert(size).toString();
    } catch (TypeConversionException e) {
      return "refused";
    }
  }

  @Test
  void oneBelowTheUsageSaysWhatItDoes() {
    cluster.put("shrunk/a", "a".repeat(2000), ADMIN);
    startChange("shrunk");
    enter("1kB");
    page.awaitText("The bucket is full now, with 2.0 kB in 1 object, and refuses uploads");
    change("PUT", "/kv:buckets/shrunk/quota?quota_bytes=none");
  }

  @Test
  void nineTenthsAreNamed() {
    change("POST", "/kv:buckets/filling?quota_bytes=100");
    cluster.put("filling/a", "a".repeat(89), ADMIN);
    page.open("buckets");
    page.awaitBucket("filling", "1", "89 B", "100 B (89 % used)");
    cluster.put("filling/b", "b", ADMIN);
    page.open("buckets");
    page.awaitBucket("filling", "2", "90 B", "100 B Nearly full, 90 % used");
    change("PUT", "/kv:buckets/filling/quota?quota_bytes=none&quota_objects=2");
    page.open("buckets");
    page.awaitBucket("filling", "2", "90 B", "2 objects Full, 100 % used");
    change("PUT", "/kv:buckets/filling/quota?quota_objects=none");
  }

  @Test
  void aRefusedUploadIsSentOnce(@TempDir Path directory) throws IOException {
    change("POST", "/kv:buckets/refusing?quota_bytes=1000");
    page.open("keys/refusing/");
    page.find("#files")
        .sendKeys(Files.write(directory.resolve("large"), new byte[20_000_000]).toString());
    page.awaitText("refusing/large: its 20 MB exceed the quota");
    page.awaitText("The bucket refusing has used 0 B of its 1.0 kB.");
    assertThat(page.requests()).filteredOn(url -> url.contains("key=refusing")).hasSize(1);

    change("PUT", "/kv:buckets/refusing/quota?quota_bytes=none");
    page.press("Try again");
    page.awaitText("Stored 1 object.");
  }

  @Test
  void ofFurtherFilesOnlySmallerOnesAreSent(@TempDir Path directory) throws IOException {
    change("POST", "/kv:buckets/crowded?quota_bytes=1000");
    List<String> files = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      files.add(Files.write(directory.resolve("large-" + i), new byte[1001]).toString());
    }
    files.add(Files.write(directory.resolve("small"), new byte[1]).toString());
    page.open("keys/crowded/");
    page.find("#files").sendKeys(String.join("\n", files));
    page.awaitText("20 of 21 objects failed");
    page.awaitText("crowded/large-19: not sent, since it would exceed the quota, too");
    page.awaitNames("small");
    // That many are sent at a time.
    assertThat(page.requests())
        .filteredOn(url -> url.contains("key=crowded%2Flarge"))
        .hasSizeBetween(1, 4);
  }
}
