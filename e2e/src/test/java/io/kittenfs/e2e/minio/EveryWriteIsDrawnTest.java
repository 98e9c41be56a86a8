package io.kittenfs.e2e.minio;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.fixture.Choices;
import io.kittenfs.s3.Operation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each history of {@link GeneratedImportsIT} has every write of S3 and of the admin API. */
class EveryWriteIsDrawnTest {
  private static final Path ADMIN_CALLS =
      Path.of("../s3/src/main/java/io/kittenfs/access/admin/MinioAdmin.java");

  private static List<String> drawn() {
    DrivePlan plan = new DrivePlan(1, List.of(), List.of());
    return new ImportHistory(new Choices(1), new MinioDeployment(Path.of("unused"), plan, Map.of()))
        .drawers().stream().filter(drawer -> drawer.times() > 0).map(Drawer::name).toList();
  }

  @Test
  void everyWritingOperationHasADrawer() {
    assertThat(drawn())
        .containsAll(
            Stream.of(Operation.values())
                .filter(it -> it != Operation.UNSUPPORTED && !it.method().matches("GET|HEAD"))
                .map(Operation::name)
                .toList());
  }

  @Test
  void everyWritingAdminCallHasADrawer() throws IOException {
    List<String> calls =
        Pattern.compile("\"((?:PUT|POST|PATCH|DELETE) [^\" ]+)\"")
            .matcher(Files.readString(ADMIN_CALLS))
            .results()
            .map(call -> call.group(1))
            .toList();
    assertThat(calls).contains("PUT add-user");
    assertThat(drawn()).containsAll(calls);
  }
}
