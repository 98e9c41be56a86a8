package io.kittenfs.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import com.google.common.base.Strings;
import io.kittenfs.wire.WireJson;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.Keys;

/** The console offers a user only what their grants allow, folder by folder. */
@NeedsChromium
class OffersIT extends OwnStore {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "list | | ",
        "list get | | Download Share",
        "list get put | Upload | Download Share Copy",
        "list get delete | | Download Share Delete",
        "list get put delete | Upload | Download Share Rename Copy Move Expiry Delete"
      })
  void inAFolder(String verbs, String ofFolder, String ofObject) {
    String bucket = verbs.replace(' ', '-');
    send("PUT", "/kv/" + bucket + "/outside", "meow");
    send("PUT", "/kv/" + bucket + "/inbox/inside", "meow");
    List<Map<String, Object>> grants =
        List.of(
            Map.of("prefix", bucket + "/", "actions", List.of("list")),
            Map.of("prefix", bucket + "/inbox/", "actions", Splitter.on(' ').splitToList(verbs)));
    page.logIn(
        send("POST", "/tokens", WireJson.text(Map.of("name", bucket, "grants", grants)))
            .json()
            .path("token")
            .asText());

    page.open("keys/" + bucket + "/");
    page.press("Select outside");
    page.type(Keys.DELETE, Keys.F2);
    assertThat(page.texts(".heading button, .toolbar button, dialog, .notice")).isEmpty();

    page.open("keys/" + bucket + "/inbox/");
    page.press("inside");
    page.find("dialog dd");
    assertThat(page.texts(".heading .primary")).isEqualTo(words(ofFolder));
    assertThat(page.texts("dialog .stack > .row:not(.top) > button")).isEqualTo(words(ofObject));
  }

  private static List<String> words(String text) {
    return Splitter.on(' ').omitEmptyStrings().splitToList(Strings.nullToEmpty(text));
  }
}
