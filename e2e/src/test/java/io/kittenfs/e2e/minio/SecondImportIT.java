package io.kittenfs.e2e.minio;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An import cannot catch up with MinIO, and never seems to. */
class SecondImportIT {
  private static final String ALIAS =
      "mc alias set s $URL \"$AWS_ACCESS_KEY_ID\" \"$AWS_SECRET_ACCESS_KEY\"\n";

  @TempDir private Path directory;

  private void inMinio(String script) throws Exception {
    try (ServerProcess minio = ServerProcess.minio(directory.resolve("old"))) {
      minio.run(directory, "mc", ALIAS + script);
    }
  }

  private ServerProcess newStore() throws Exception {
    return ServerProcess.kittenfs(directory.resolve("new"), Map.of());
  }

  @BeforeEach
  void fillMinio() throws Exception {
    inMinio(
        """
        mc mb s/plain s/kept
        mc version enable s/kept
        echo first >file
        for key in plain/a plain/b kept/a; do mc cp file s/$key; done
        mc admin user add s ann a-long-password
        """);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "echo second >file; mc cp file s/plain/a; mc cp file s/kept/a; mc rm s/plain/b",
        "mc rm s/plain/b",
        "mc tag set s/plain/a state=keep",
        "mc admin user rm s ann"
      })
  void aChangeSinceTheFirstImportStopsTheSecond(String change) throws Exception {
    try (ServerProcess store = newStore()) {
      store.run(directory, "mc", "kittenfs restore old");
      inMinio(change);
      store.run(
          directory,
          "mc",
          """
          fails kittenfs restore old 2>refusal
          grep 'cannot catch up.*Nothing was written' refusal
          fails grep repeat refusal
          """);
    }
  }

  @Test
  void aRunningMinioIsRefusedAndARestartIsNoChange() throws Exception {
    try (ServerProcess store = newStore()) {
      for (int round = 0; round < 2; round++) {
        ServerProcess minio = ServerProcess.minio(directory.resolve("old"));
        try (minio) {
          store.run(
              directory,
              "mc",
              "fails kittenfs restore old 2>refusal\ngrep 'MinIO is running' refusal");
        }
        store.run(directory, "mc", "kittenfs restore old");
      }
    }
  }

  @Test
  void anObjectInTheWayIsNoReasonToRepeat() throws Exception {
    try (ServerProcess store = newStore()) {
      store.run(
          directory,
          "mc",
          """
          echo own | kittenfs cp - kv:plain/a
          fails kittenfs restore old 2>refusal
          grep 'replaces nothing' refusal
          fails grep 'repeat it to continue' refusal
          kittenfs rm --forever --yes kv:plain/a
          kittenfs restore old
          """);
    }
  }
}
