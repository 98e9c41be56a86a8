package io.kittenfs.app.serve;

import io.kittenfs.cli.EnvironmentDefaults;
import io.kittenfs.cli.S3Options;
import io.kittenfs.error.KittenException;
import io.kittenfs.files.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Translates the variables of MinIO into those of KittenFS, which win where both are set. */
final class MinioVariables {
  /** Where MinIO listens. */
  static final int PORT = 9000;

  /** Those of MinIO for each of ours, the preferred one first. */
  private static final Map<String, List<String>> NAMES =
      Map.of(
          S3Options.ROOT_USER,
          List.of("MINIO_ROOT_USER", "MINIO_ACCESS_KEY"),
          S3Options.ROOT_PASSWORD,
          List.of("MINIO_ROOT_PASSWORD", "MINIO_SECRET_KEY"),
          "KITTEN_S3_DOMAIN",
          List.of("MINIO_DOMAIN"),
          "KITTEN_BUCKETS",
          List.of("MINIO_DEFAULT_BUCKETS"));

  private static final String FILE = "_FILE";

  /** MinIO looks here for a file that is named without a directory. */
  private static final Path SECRETS = Path.of("/run/secrets");

  private MinioVariables() {}

  /**
   * The variables that {@code --minio} adds to an environment.
   *
   * @throws KittenException if it has no root user
   */
  static Map<String, String> translate(Map<String, String> environment, Consumer<String> warnings) {
    Map<String, String> added = new HashMap<>(Map.of("KITTEN_STRICT_BUCKETS", "true"));
    NAMES.forEach(
        (ours, theirs) ->
            theirs.stream()
                .flatMap(name -> read(environment, name).stream())
                .findFirst()
                .ifPresent(value -> added.put(ours, value)));
    added.keySet().removeIf(name -> EnvironmentDefaults.read(environment, name).isPresent());
    if (Stream.of(S3Options.ROOT_USER, S3Options.ROOT_PASSWORD)
        .anyMatch(
            name ->
                !added.containsKey(name)
                    && EnvironmentDefaults.read(environment, name).isEmpty())) {
      throw KittenException.invalid(
          "--minio needs MINIO_ROOT_USER and MINIO_ROOT_PASSWORD. There is no default password.");
    }
    List<String> ignored =
        environment.keySet().stream()
            .filter(name -> name.startsWith("MINIO_") && !isKnown(name))
            .sorted()
            .toList();
    if (!ignored.isEmpty()) {
      warnings.accept(
          "Warning: these variables have no effect: " + String.join(", ", ignored) + ".");
    }
    return added;
  }

  private static boolean isKnown(String variable) {
    return NAMES.values().stream()
        .flatMap(List::stream)
        .anyMatch(name -> variable.equals(name) || variable.equals(name + FILE));
  }

  private static Optional<String> read(Map<String, String> environment, String name) {
    Optional<Path> file =
        EnvironmentDefaults.read(environment, name + FILE)
            .map(Path::of)
            .map(path -> Files.exists(path) ? path : SECRETS.resolve(path));
    if (file.isEmpty()) {
      return EnvironmentDefaults.read(environment, name);
    }
    try {
      return Optional.of(TextFile.read(file.get()).strip()).filter(text -> !text.isEmpty());
    } catch (IOException e) {
      throw KittenException.invalid(
          name + FILE + " names " + file.get() + ", which cannot be read.");
    }
  }
}
