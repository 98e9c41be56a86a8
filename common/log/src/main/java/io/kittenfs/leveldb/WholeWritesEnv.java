package io.kittenfs.leveldb;

import java.io.FileOutputStream;
import java.io.IOException;
import org.iq80.leveldb.Logger;
import org.iq80.leveldb.env.DbLock;
import org.iq80.leveldb.env.Env;
import org.iq80.leveldb.env.File;
import org.iq80.leveldb.env.RandomInputFile;
import org.iq80.leveldb.env.SequentialFile;
import org.iq80.leveldb.env.WritableFile;
import org.iq80.leveldb.util.Slice;

/**
 * Gives the Java engine files whose writes either store all bytes or fail. On a nearly full disk,
 * the system writes only the bytes that fit, and reports no error. The library's own files ignore
 * that count, so the engine would acknowledge half a record, and drop it at the next start.
 */
final class WholeWritesEnv implements Env {
  private final Env library;

  /** Leaves everything but the writing of logs, tables and manifests to the library's files. */
  WholeWritesEnv(Env library) {
    this.library = library;
  }

  private record StreamFile(FileOutputStream out) implements WritableFile {
    @Override
    public void append(Slice data) throws IOException {
      out.write(data.getRawArray(), data.getRawOffset(), data.length());
    }

    @Override
    public void force() throws IOException {
      out.getChannel().force(/* metaData= */ false);
    }

    @Override
    public void close() throws IOException {
      out.close();
    }
  }

  @Override
  public WritableFile newWritableFile(File file) throws IOException {
    return new StreamFile(new FileOutputStream(file.getPath(), /* append= */ false));
  }

  @Override
  public WritableFile newAppendableFile(File file) throws IOException {
    return new StreamFile(new FileOutputStream(file.getPath(), /* append= */ true));
  }

  @Override
  public long nowMicros() {
    return library.nowMicros();
  }

  @Override
  public File toFile(String name) {
    return library.toFile(name);
  }

  @Override
  public File createTempDir(String prefix) {
    return library.createTempDir(prefix);
  }

  @Override
  public SequentialFile newSequentialFile(File file) throws IOException {
    return library.newSequentialFile(file);
  }

  @Override
  public RandomInputFile newRandomAccessFile(File file) throws IOException {
    return library.newRandomAccessFile(file);
  }

  @Override
  public void writeStringToFileSync(File file, String content) throws IOException {
    library.writeStringToFileSync(file, content);
  }

  @Override
  public String readFileToString(File file) throws IOException {
    return library.readFileToString(file);
  }

  @Override
  public Logger newLogger(File file) throws IOException {
    return library.newLogger(file);
  }

  @Override
  public DbLock tryLock(File file) throws IOException {
    return library.tryLock(file);
  }
}
