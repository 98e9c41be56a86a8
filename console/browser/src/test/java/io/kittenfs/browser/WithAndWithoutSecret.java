package io.kittenfs.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.access.http.GuardedRoutes;
import io.kittenfs.http.Reply;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Keys;

/** Runs each test in the console of an open store and of a guarded one, in a folder of its own. */
@ParameterizedClass(name = "secret: {0}")
@ValueSource(booleans = {false, true})
abstract class WithAndWithoutSecret {
  static final String ADMIN = GuardedRoutes.bearer(GuardedRoutes.SECRET);
  @RegisterExtension private static final SharedSetup OPEN = SharedSetup.open();
  @RegisterExtension private static final SharedSetup GUARDED = SharedSetup.guarded();

  @Parameter boolean hasSecret;
  SmallCluster cluster;
  Chromium browser;
  ConsolePage page;
  String folder;
  S3Urls s3;

  @BeforeEach
  void logIn(TestInfo test) {
    SharedSetup setup = hasSecret ? GUARDED : OPEN;
    cluster = setup.cluster();
    browser = setup.browser();
    page = new ConsolePage(setup);
    folder = test.getTestMethod().orElseThrow().getName() + "/";
    s3 = new S3Urls(cluster, hasSecret ? cluster.token() : "any");
    if (hasSecret) {
      page.logIn(s3.token());
    }
  }

  /** Stores files that contain their names, and opens the folder. */
  void openWith(String... names) {
    for (String name : names) {
      cluster.put(folder + name, name, ADMIN);
    }
    page.open("keys/" + folder);
    page.find(".item");
  }

  Reply get(String target) {
    return cluster.master().send("GET", target, ADMIN);
  }

  /** Sends a request without a body, which must succeed. */
  void change(String method, String target) {
    Reply reply = cluster.master().send(method, target, ADMIN);
    assertThat(reply.status()).as(reply.text()).isIn(200, 201, 204);
  }

  /** Each file of the folder as NAME=CONTENT. */
  List<String> stored() {
    return get("/kv?prefix=" + folder).json().findValuesAsText("key").stream()
        .map(key -> key.substring(folder.length()) + "=" + get("/kv/" + key).text())
        .toList();
  }

  /** Replaces the text in the dialog's field, and submits it. */
  void enter(String text) {
    page.find("dialog[open] input").sendKeys(Keys.chord(Keys.CONTROL, "a"), text, Keys.ENTER);
  }
}
