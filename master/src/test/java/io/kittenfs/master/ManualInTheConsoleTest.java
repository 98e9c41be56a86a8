package io.kittenfs.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.http.Reply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual in the console names its pages, and offers the files that they link to. */
class ManualInTheConsoleTest {
  @Test
  void theGuideToMonitoring(@TempDir Path data) throws IOException {
    try (MasterFixture master = new MasterFixture(data)) {
      String page = master.client().send("GET", "/ui/manual?page=monitoring.md").text();
      assertThat(page).contains("<title>Monitoring and troubleshooting · KittenFS manual</title>");
      for (String name : List.of("alerts.yaml", "grafana.json")) {
        String link = "?page=monitoring/" + name;
        assertThat(page).contains("href=\"" + link + "\"");
        Reply file = master.client().send("GET", "/ui/manual" + link);
        assertThat(file.header("Content-Disposition")).isEqualTo("attachment; filename=" + name);
        assertThat(file.text()).isEqualTo(Files.readString(Path.of("../docs/monitoring", name)));
      }
    }
  }
}
