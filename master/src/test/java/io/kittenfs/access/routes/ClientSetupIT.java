package io.kittenfs.access.routes;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.access.ClientSetup;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** A prefix stays text in a shell. */
@DisabledOnOs(OS.WINDOWS)
class ClientSetupIT {
  @Test
  void whateverItContains() throws IOException {
    String prefix = "box/it's $(echo a)\necho b `echo c` %s/";
    ClientSetup setup =
        new ClientSetup(
            "https://[::1]:3000", Optional.of("/my ca.pem"), "t", "a", "s", List.of(prefix));
    // That of aws has the prefix in its comment.
    String lines = setup.scriptFor("restic") + setup.scriptFor("aws");
    Process shell =
        new ProcessBuilder(
                "sh", "-c", lines + "printf '%s|' \"$RESTIC_REPOSITORY\" \"$RESTIC_CACERT\"")
            .redirectErrorStream(true)
            .start();
    assertThat(new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
        .isEqualTo("s3:https://[::1]:3000/" + prefix + "|/my ca.pem|");
  }
}
