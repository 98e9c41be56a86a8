package io.kittenfs.commands.targets;

import io.kittenfs.cli.EnvironmentDefaults;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.restic.Storage;
import java.nio.file.FileSystem;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.regex.Pattern;

/** A place for backups as a user has named it, with the variables that open it. Immutable. */
public final class Target {
  public static final String PASSWORD_VARIABLE = "KITTEN_BACKUP_PASSWORD";

  /** What restic takes for another kind of place. A drive of Windows has only one letter. */
  private static final Pattern OTHER_KIND = Pattern.compile("(?s)[A-Za-z][A-Za-z0-9+.-]+:.*");

  private final Optional<S3Address> s3;
  private final Optional<Path> directory;
  private final Map<String, String> environment;
  private final String password;

  /**
   * Reads a target.
   *
   * @throws CommandFailure if it is none, or lacks its password
   */
  public Target(String text, Map<String, String> environment, FileSystem files)
      throws CommandFailure {
    s3 = S3Address.isMeant(text) ? Optional.of(S3Address.parse(text)) : Optional.empty();
    directory = s3.isPresent() ? Optional.empty() : Optional.of(directory(text, files));
    this.environment = Map.copyOf(environment);
    password =
        EnvironmentDefaults.read(environment, PASSWORD_VARIABLE)
            .orElseThrow(() ->
                usage("Set " + PASSWORD_VARIABLE + " to the password that encrypts the backups."));
    if (password.indexOf('\ufffd') >= 0) {
      throw usage(PASSWORD_VARIABLE + " is not text in the encoding of this locale. Use UTF-8.");
    }
  }

  private static Path directory(String text, FileSystem files) throws CommandFailure {
    // No shell has expanded a tilde in a file of settings.
    if (text.isBlank() || text.startsWith("~") || OTHER_KIND.matcher(text).matches()) {
      throw usage(
          "A target for backups is the path of a directory, or an address such as s3:https://s3.example.net/BUCKET/FOLDER.");
    }
    try {
      return files.getPath(text).toAbsolutePath().normalize();
    } catch (InvalidPathException e) {
      throw usage("The target for backups cannot be a path: " + e.getReason() + ".");
    }
  }

  private static CommandFailure usage(String message) {
    return new CommandFailure(message, CommandFailure.USAGE);
  }

  /**
   * Connects, without a request. The caller closes the result.
   *
   * @param pace gets the number of bytes that have passed, and may wait or throw
   */
  public Storage open(IntConsumer pace) throws CommandFailure {
    return s3.isPresent()
        ? new S3Storage(s3.get(), environment, pace)
        : new DirectoryStorage(directory.orElseThrow(), pace);
  }

  public String password() {
    return password;
  }

  /** The key that a file of the repository has if the S3 server is a KittenFS. */
  public Optional<String> keyOf(String path) {
    return s3.map(it -> it.bucket() + "/" + it.folder() + path);
  }

  /** The target in its normal form, without any secret. */
  @Override
  public String toString() {
    return s3.map(S3Address::toString).orElseGet(() -> directory.orElseThrow().toString());
  }
}
