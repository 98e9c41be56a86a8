package io.kittenfs.http.server;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.files.Directories;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The file of an access log. A full file is renamed with the time in its name, and the oldest such
 * files are deleted. Several nodes may share the log: each write opens it anew and appends, and no
 * rename replaces a file.
 */
public final class AccessLogFile implements AccessLog.Output {
  /** The name that stands for standard output. */
  public static final Path STANDARD_OUTPUT = Path.of("-");

  private static final long MAX_BYTES = 64 << 20;
  private static final int MAX_ROTATED_FILES = 4;
  private static final DateTimeFormatter SUFFIX =
      DateTimeFormatter.ofPattern(".yyyyMMdd'T'HHmmss.SSS'Z'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private final Path file;
  private final long maxBytes;
  private final InstantSource clock;
  private final Pattern rotatedFileNamePattern;

  AccessLogFile(Path file, long maxBytes, InstantSource clock) {
    this.file = file;
    this.maxBytes = maxBytes;
    this.clock = clock;
    this.rotatedFileNamePattern =
        Pattern.compile(
            Pattern.quote(file.getFileName().toString()) + "\\.\\d{8}T\\d{6}\\.\\d{3}Z");
  }

  /**
   * Creates the file if it is missing, and checks that it can be written and renamed.
   *
   * @throws KittenException FORBIDDEN if not
   */
  public static void prepare(Path name) {
    if (name.equals(STANDARD_OUTPUT)) {
      return;
    }
    if (Files.exists(name) && !Files.isRegularFile(name)) {
      throw new KittenException(
          ErrorCode.FORBIDDEN, "The access log must be a regular file, or - for standard output.");
    }
    try {
      openForAppend(name).close();
      if (!Files.isWritable(name.toRealPath().getParent())) {
        throw new AccessDeniedException(name.toString());
      }
    } catch (IOException e) {
      throw unusable(e);
    }
  }

  /** Opens a file, or standard output. Throws as {@link #prepare}. */
  static AccessLog.Output open(Path name, InstantSource clock) {
    if (name.equals(STANDARD_OUTPUT)) {
      return AccessLogFile::print;
    }
    prepare(name);
    try {
      return new AccessLogFile(name.toRealPath(), MAX_BYTES, clock);
    } catch (IOException e) {
      throw unusable(e);
    }
  }

  private static KittenException unusable(IOException cause) {
    return new KittenException(
        ErrorCode.FORBIDDEN,
        "The access log cannot be opened: "
            + (cause instanceof FileSystemException refusal
                ? Directories.describeFailure(refusal)
                : cause.getMessage())
            + ". Its directory must exist, and be writable for the user that runs this server.",
        cause);
  }

  private static void print(byte[] lines) throws IOException {
    System.out.write(lines);
    if (System.out.checkError()) {
      throw new IOException("standard output is closed");
    }
  }

  /**
   * Opens a file for appending. A new file is not readable for other users, who must not learn the
   * names of keys.
   */
  private static FileChannel openForAppend(Path file) throws IOException {
    return file.getFileSystem().supportedFileAttributeViews().contains("posix")
        ? FileChannel.open(
            file,
            Set.of(CREATE, APPEND),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-r-----")))
        : FileChannel.open(file, CREATE, APPEND);
  }

  @Override
  public void append(byte[] lines) throws IOException {
    makeRoom(lines.length);
    ByteBuffer rest = ByteBuffer.wrap(lines);
    try (FileChannel out = openForAppend(file)) {
      try {
        while (rest.hasRemaining()) {
          out.write(rest);
        }
      } catch (IOException e) {
        // Half a line, as on a full disk, would also spoil the next one.
        out.truncate(Math.max(0, out.size() - rest.position()));
        throw e;
      }
    }
  }

  private void makeRoom(int bytes) throws IOException {
    try {
      long size = Files.size(file);
      if (size == 0 || size + bytes <= maxBytes) {
        return;
      }
      Files.move(file, file.resolveSibling(file.getFileName() + SUFFIX.format(clock.instant())));
    } catch (NoSuchFileException e) {
      // Another node, or a program for logs, has renamed the file.
      return;
    }
    List<Path> full;
    try (Stream<Path> all = Files.list(file.getParent())) {
      full =
          all.filter(
                  other -> rotatedFileNamePattern.matcher(other.getFileName().toString()).matches())
              .sorted()
              .toList();
    }
    for (int i = 0; i < full.size() - MAX_ROTATED_FILES; i++) {
      Files.deleteIfExists(full.get(i));
    }
  }
}
