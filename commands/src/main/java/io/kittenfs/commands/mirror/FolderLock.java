package io.kittenfs.commands.mirror;

import io.kittenfs.commands.CommandFailure;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Keeps a second mirror out of a folder. Where locking fails, {@link SavedState} stops one of the
 * two mirrors.
 */
final class FolderLock implements Closeable {
  static final String FILE_NAME = MirrorState.FILE_NAME + ".lock";

  private final Path file;
  private final FileChannel channel;

  FolderLock(Path folder) throws IOException {
    file = folder.resolve(FILE_NAME);
    channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    if (isTaken()) {
      channel.close();
      throw new CommandFailure("Another mirror is writing to " + folder + ".");
    }
  }

  private boolean isTaken() {
    try {
      return channel.tryLock() == null;
    } catch (OverlappingFileLockException e) {
      return true;
    } catch (IOException e) {
      // The file system has no locks.
      return false;
    }
  }

  @Override
  public void close() {
    try (channel) {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      // A lock file that is left behind is harmless, because it is no longer locked.
    }
  }
}
