package io.kittenfs.app.minio;

import io.kittenfs.cli.SettingsFile;
import io.kittenfs.error.KittenException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.ExitCode;

/** Reads the file of {@code MINIO_CONFIG_ENV_FILE} for the entry script of the image. */
public final class ConfigEnvFile {
  private ConfigEnvFile() {}

  /** Prints a line {@code NAME=VALUE} for each variable of MinIO or KittenFS in the named file. */
  public static void main(String[] arguments) {
    try {
      for (String line : read(Path.of(arguments[0]))) {
        System.out.writeBytes((line + "\n").getBytes(StandardCharsets.UTF_8));
      }
      System.out.flush();
    } catch (IOException | KittenException e) {
      System.err.println(e.getMessage());
      System.exit(ExitCode.USAGE);
    }
  }

  static List<String> read(Path file) throws IOException {
    List<String> lines = new ArrayList<>();
    for (SettingsFile.Variable variable : SettingsFile.read(file, ".*", "MINIO_ROOT_USER=admin")) {
      // MinIO knows no comment after a value, so its password may well have these characters.
      if (variable.mayBeCutShort() && variable.name().matches(".*(PASSW|SECRET|TOKEN).*")) {
        throw KittenException.invalid(
            variable.place()
                + ": the # may begin a comment, or belong to the value. Put the value in quotes.");
      }
      if (variable.name().matches("(MINIO|KITTEN)_\\w+")) {
        lines.add(variable.name() + "=" + variable.value());
      }
    }
    return lines;
  }
}
