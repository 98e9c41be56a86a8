package io.kittenfs.browser;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store;
import org.junit.jupiter.api.extension.ExtensionContext.StoreScope;

/**
 * A browser and a cluster that all test classes of a process share. The first class that needs one
 * starts it, and it ends with the process. Each class must use its own keys, and leave the nodes as
 * they are. It gets a new window, but the browser remembers the passwords of each host name. A
 * class declares the setup as a static field with {@code @RegisterExtension}.
 */
final class SharedSetup implements BeforeAllCallback {
  private static final Namespace SHARED = Namespace.create(SharedSetup.class);

  private final boolean guarded;
  private Store store;

  private SharedSetup(boolean guarded) {
    this.guarded = guarded;
  }

  /** With a cluster that everybody may use. */
  static SharedSetup open() {
    return new SharedSetup(false);
  }

  /** With a cluster that requires a token. */
  static SharedSetup guarded() {
    return new SharedSetup(true);
  }

  private record RunningBrowser(Chromium browser) implements AutoCloseable {
    @Override
    public void close() {
      browser.quit();
    }
  }

  private record RunningCluster(Path directory, SmallCluster cluster) implements AutoCloseable {
    static RunningCluster start(boolean guarded) {
      try {
        Path directory = Files.createTempDirectory("kittenfs-browser-");
        return new RunningCluster(
            directory, guarded ? SmallCluster.guarded(directory) : new SmallCluster(directory));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public void close() throws IOException {
      cluster.close();
      MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
    }
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    store = context.getStore(StoreScope.LAUNCHER_SESSION, SHARED);
    browser().openNewWindow();
  }

  /** The browser. Available when the tests of a class start. */
  Chromium browser() {
    return store
        .computeIfAbsent(
            "browser", absent -> new RunningBrowser(new Chromium()), RunningBrowser.class)
        .browser();
  }

  /** The cluster. Available when the tests of a class start. */
  SmallCluster cluster() {
    return store.computeIfAbsent(guarded, RunningCluster::start, RunningCluster.class).cluster();
  }
}
