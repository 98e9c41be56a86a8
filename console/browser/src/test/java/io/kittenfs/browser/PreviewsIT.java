package io.kittenfs.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import javax.sound.sampled.AudioFileFormat;
import javax.sound.sampled.AudioFormat;
import javax.sound.sampled.AudioInputStream;
import javax.sound.sampled.AudioSystem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.By;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.Keys;
import org.openqa.selenium.Point;

/** Each file has a preview or a reason for none, and no preview runs what is stored. */
@NeedsChromium
class PreviewsIT extends WithAndWithoutSecret {

  private static final String THEFT = "localStorage.stolen = top.sessionStorage.authorization";

  /** Records a moment of a canvas, and returns it in base64. */
  private static final String RECORD =
      """
      const canvas = Object.assign(document.createElement('canvas'), {width: 64, height: 48});
      const recorder = new MediaRecorder(canvas.captureStream(), {mimeType: 'video/webm'});
      const painting = setInterval(() => canvas.getContext('2d').fillText(Date.now(), 0, 20), 20);
      const bytes = [];
      recorder.ondataavailable = async ({data}) => {
        if (bytes.push(...new Uint8Array(await data.arrayBuffer())) < 1500) return;
        clearInterval(painting);
        arguments[0](btoa(String.fromCharCode(...bytes)));
      };
      recorder.start(50);
      """;

  private void store(String name, String type, String content) {
    assertThat(
            cluster
                .master()
                .sendText("PUT", "/kv/" + folder + name, content, ADMIN, "Content-Type: " + type)
                .status())
        .isEqualTo(201);
  }

  private void awaitTrue(String selector, String condition) {
    await(selector)
        .until(() ->
            (Boolean)
                browser.executeScript(
                    "return document.querySelector('" + selector + "')?." + condition));
  }

  @Test
  void textsWithNextAndPrevious() {
    store("a.yaml", "application/octet-stream", "cats: 3");
    store("b.log", "text/plain", "line\n".repeat(120_000));
    store("c.bin", "application/octet-stream", "\0\1");
    openWith();
    page.press("a.yaml");
    page.awaitText("cats: 3");
    page.press("Next object");
    page.find("dialog pre + small");
    assertThat(page.texts("dialog[open] pre").get(0)).hasSize(256_000);
    page.type(Keys.ARROW_RIGHT);
    page.awaitText("Browsers cannot show this kind of file.");
    browser.navigate().refresh();
    page.awaitText("Browsers cannot show this kind of file.");
    browser.navigate().back();
    await().until(() -> page.texts("dialog").isEmpty());
    page.awaitNames("a.yaml", "b.log", "c.bin");
  }

  @Test
  void aPictureFillsTheWindowAndNextStaysInPlace() throws IOException {
    cluster.master().sendBody("PUT", "/kv/" + folder + "a.jpg", Photos.jpeg(2000, 1500), ADMIN);
    browser.showOn(1280, "light");
    openWith("b", "c".repeat(200));
    page.press("a.jpg");
    By next = By.xpath("//dialog[@open]//button[.='Next object']");
    Point place = browser.findElement(next).getLocation();
    assertThat(page.find("dialog canvas").getSize().getHeight()).isBetween(640, 800);
    page.press("Enlarge the picture");
    assertThat(page.find("dialog canvas").getSize()).isEqualTo(new Dimension(2000, 1500));
    assertThat(browser.findElement(next).getLocation()).isEqualTo(place);
    for (String text : List.of("b", "c".repeat(200))) {
      browser.findElement(next).click();
      await().until(() -> page.texts("dialog[open] pre").contains(text));
      assertThat(browser.findElement(next).getLocation()).isEqualTo(place);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"Content-Type: binary/octet-stream", "Content-Disposition: attachment"})
  void aPdfHoweverItWasStored(String header) {
    cluster.master().sendText("PUT", "/kv/" + folder + "a.pdf", "%PDF-1.4\n\0", ADMIN, header);
    openWith();
    page.press("a.pdf");
    awaitTrue("iframe", "contentDocument?.contentType === 'application/pdf'");
  }

  @Test
  void videoAndAudio() throws IOException {
    openWith("c");
    ByteArrayOutputStream sound = new ByteArrayOutputStream();
    AudioSystem.write(
        new AudioInputStream(
            new ByteArrayInputStream(new byte[16_000]),
            new AudioFormat(8000, 16, 1, true, false),
            8000),
        AudioFileFormat.Type.WAVE,
        sound);
    Map.of(
            "a.webm",
            Base64.getDecoder().decode((String) browser.executeAsyncScript(RECORD)),
            "b.wav",
            sound.toByteArray())
        .forEach((name, bytes) ->
            cluster.master().sendBody("PUT", "/kv/" + folder + name, bytes, ADMIN));
    assertThat(get("/kv/" + folder + "a.webm").header("Content-Type")).isEqualTo("video/webm");
    openWith();
    page.press("a.webm");
    awaitTrue("video", "videoWidth === 64");
    page.press("Next object");
    awaitTrue("audio", "duration === 1");
  }

  @Test
  void scriptsCannotReadTheToken() {
    String script = "<script>" + THEFT + "</script>";
    store("a.html", "text/html", script);
    store(
        "b.svg",
        "image/svg+xml",
        "<svg xmlns='http://www.w3.org/2000/svg' width='7' height='7'>" + script + "</svg>");
    store(
        "c.pdf",
        "application/pdf",
        """
        %%PDF-1.4
        1 0 obj <</Type/Catalog/Pages 2 0 R/OpenAction <</S/JavaScript/JS (%s)>> >> endobj
        2 0 obj <</Type/Pages/Kids [3 0 R]/Count 1>> endobj
        3 0 obj <</Type/Page/Parent 2 0 R/MediaBox [0 0 200 200]>> endobj
        trailer <</Root 1 0 R>>
        """
            .formatted(THEFT));
    // Browsers take the last of two types.
    store("d.pdf", "application/pdf;, text/html", script + "<p>loaded");
    openWith();
    page.press("a.html");
    page.awaitText(script);
    page.press("Next object");
    awaitTrue("dialog img", "naturalWidth === 7");
    String picture = page.find("dialog img").getDomProperty("src");
    page.press("Next object");
    awaitTrue("iframe", "contentDocument?.contentType === 'application/pdf'");
    page.press("Next object");
    awaitTrue("iframe", "contentDocument?.URL.includes(\"d.pdf\")");
    awaitTrue("iframe", "contentDocument?.contentType === 'application/pdf'");
    browser.get(picture);
    assertThat(browser.executeScript("return localStorage.getItem('stolen')")).isNull();
  }
}
