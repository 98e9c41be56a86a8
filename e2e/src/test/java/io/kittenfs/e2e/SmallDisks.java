package io.kittenfs.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Mounts file systems in memory that a test can fill, and unmounts them after the test. */
public final class SmallDisks implements AfterEachCallback {
  private final List<Path> mounted = new ArrayList<>();

  /** Creates this directory as a disk and returns it. Skips the test if that is not possible. */
  public Path mount(Path directory, int megabytes) throws IOException, InterruptedException {
    assumeTrue(OS.LINUX.isCurrentOs(), "needs tmpfs to make a small disk");
    Files.createDirectories(directory);
    String size = "size=" + megabytes + "m";
    EndedProcess mount =
        EndedProcess.of(List.of("mount", "-t", "tmpfs", "-o", size, "tmpfs", directory.toString()));
    assumeTrue(mount.exitCode() == 0, "needs root to mount a small disk");
    mounted.add(directory);
    return directory;
  }

  @Override
  public void afterEach(ExtensionContext context) throws IOException, InterruptedException {
    for (Path directory : mounted) {
      EndedProcess umount = EndedProcess.of(List.of("umount", directory.toString()));
      assertThat(umount.exitCode()).as(umount.output()).isZero();
    }
  }
}
