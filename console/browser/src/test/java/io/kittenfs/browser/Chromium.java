package io.kittenfs.browser;

import static org.awaitility.Awaitility.await;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.openqa.selenium.WindowType;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogType;

/** The installed Chromium, without a window. */
final class Chromium extends ChromeDriver {
  /** A name of this machine that pages take for one that other machines can use. */
  static final String HOST_NAME = "kittenfs.test";

  private static final int HEIGHT = 800;

  Chromium() {
    super(
        // With both programs given, Selenium does not search the network for them.
        new ChromeDriverService.Builder()
            .usingDriverExecutable(program("chromedriver").orElseThrow().toFile())
            .build(),
        new ChromeOptions()
            .setBinary(program("chromium").orElseThrow().toString())
            // Containers run tests as root, which has no sandbox, and their /dev/shm is small.
            .addArguments(
                "--headless=new",
                "--window-size=1200," + HEIGHT,
                "--no-sandbox",
                "--disable-dev-shm-usage")
            .addArguments(
                "--disable-background-networking",
                "--disable-component-update",
                "--no-proxy-server",
                "--host-resolver-rules=MAP "
                    + HOST_NAME
                    + " 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost"));
  }

  /** Whether Chromium and its driver are installed. */
  static boolean isInstalled() {
    return program("chromium").isPresent() && program("chromedriver").isPresent();
  }

  private static Optional<Path> program(String name) {
    return Pattern.compile(File.pathSeparator, Pattern.LITERAL)
        .splitAsStream(System.getenv("PATH"))
        .map(directory -> Path.of(directory, name))
        .filter(Files::isExecutable)
        .findFirst();
  }

  /** Replaces all windows, and what was emulated or logged in them, by a new one. */
  void openNewWindow() {
    Set<String> old = getWindowHandles();
    switchTo().newWindow(WindowType.TAB);
    String opened = getWindowHandle();
    old.forEach(window -> switchTo().window(window).close());
    switchTo().window(opened);
    manage().logs().get(LogType.BROWSER);
  }

  /** Runs the timers of the page ahead. Its clock stays emulated until there is a new window. */
  void letPass(Duration time) {
    long end = (long) executeScript("return Date.now()") + time.toMillis();
    executeCdpCommand(
        "Emulation.setVirtualTimePolicy", Map.of("policy", "advance", "budget", time.toMillis()));
    await().until(() -> (long) executeScript("return Date.now()") >= end);
  }

  /**
   * Emulates a screen.
   *
   * @param width in CSS pixels
   * @param scheme preferred color scheme: {@code light} or {@code dark}
   */
  void showOn(int width, String scheme) {
    executeCdpCommand(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", HEIGHT, "deviceScaleFactor", 1, "mobile", width < HEIGHT));
    Map<String, String> preference = Map.of("name", "prefers-color-scheme", "value", scheme);
    executeCdpCommand("Emulation.setEmulatedMedia", Map.of("features", List.of(preference)));
  }
}
