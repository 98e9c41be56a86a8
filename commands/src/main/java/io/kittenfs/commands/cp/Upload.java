package io.kittenfs.commands.cp;

import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import io.kittenfs.client.Body;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.Spool;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.model.history.GivenTimes;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;

/**
 * The upload of one file.
 *
 * @param there what the cluster had under the key before; null for nothing, or a damaged value
 */
record Upload(RemoteKeys keys, Path file, String key, long size, RemoteKeys.Entry there)
    implements Transfers.Transfer {

  @Override
  public String name() {
    return file.toString();
  }

  /**
   * Whether the store lacks this file's content. Always true for a pipe, because comparing its
   * content would consume it.
   */
  @Override
  public boolean isNeeded() throws IOException {
    return there == null
        || !Files.isRegularFile(file)
        || !exists(MoreFiles.asByteSource(file).hash(Hashing.sha256()));
  }

  private boolean exists(HashCode digest) throws IOException {
    return there != null
        && there.times().expires().isEmpty()
        && there.digest().equals(digest.toString());
  }

  @Override
  public boolean run() throws IOException {
    Path source = Spool.rereadable(file);
    List<Object> before = sizeAndTime(source);
    Body body = Body.of(source);
    if (exists(HashCode.fromBytes(body.sha256().orElseThrow()))) {
      return false;
    }
    try {
      keys.put(key, body, Map.of(), GivenTimes.NONE);
    } catch (UncheckedIOException e) {
      throw e.getCause() instanceof EOFException || e.getCause() instanceof FileSystemException
          ? fileChangedFailure()
          : e.getCause();
    } catch (CommandFailure e) {
      throw e.hasStatusOf(ErrorCode.INVALID_REQUEST) && !sizeAndTime(source).equals(before)
          ? fileChangedFailure()
          : e;
    }
    if (!sizeAndTime(source).equals(before)) {
      throw fileChangedFailure();
    }
    return true;
  }

  /** The size and the time of a file, which change with its content. */
  private static List<Object> sizeAndTime(Path source) throws IOException {
    BasicFileAttributes now = Files.readAttributes(source, BasicFileAttributes.class);
    return List.of(now.size(), now.lastModifiedTime());
  }

  private static CommandFailure fileChangedFailure() {
    return new CommandFailure("changed while it was read; copy it again");
  }
}
