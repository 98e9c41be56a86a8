package io.kittenfs.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** At a full quota, a user reads sizes in units, and frees space with a button. */
@NeedsChromium
class FullQuotaIT extends OwnStore {
  @Test
  void theUploadFitsAfterFreeingSpace(@TempDir Path directory) throws IOException {
    send("POST", "/kv:buckets/anna?versioning=enabled&quota_bytes=2000000", "");
    send("PUT", "/kv/anna/old", "m".repeat(1_500_000));
    send("DELETE", "/kv/anna/old", "");
    page.logIn(ownerOf("anna"));
    page.open("keys/anna/");
    page.find("#files")
        .sendKeys(Files.write(directory.resolve("new"), new byte[1_200_000]).toString());
    page.awaitText("has used 1.5 MB of its 2.0 MB. Deleted objects and old versions take 1.5 MB.");
    assertThat(page.find("#tray").getText()).doesNotContain("kittenfs", "bytes", "Change quota");
    Screens.check(page, "quota", "#tray button");
    page.press("Free space");
    page.find("dialog[open] input").sendKeys("remove", Keys.ENTER);
    page.awaitText("with 1.5 MB.");
    page.press("Try again");
    page.awaitText("Stored 1 object.");
  }
}
