package io.kittenfs.commands.mirror;

import io.kittenfs.commands.RemoteKeys;
import java.io.Closeable;
import java.io.IOException;
import java.util.Optional;

/**
 * The place to which a mirror writes its copy: a local folder, or a folder in a second cluster. Its
 * names are the source's keys without the mirrored prefix. Changes are durable when their method
 * returns. Thread-safe, except for reading and writing the state.
 */
interface MirrorTarget extends Closeable {
  /** Receives names. */
  interface NameConsumer {
    void accept(String name) throws IOException;
  }

  /** Compares keys with the target without reading any content. Used by one thread. */
  interface Comparison {
    /** Whether a name has the size and the time of a key. The names must ascend. */
    boolean looksSame(RemoteKeys.Entry entry, String name) throws IOException;
  }

  /** Begins a comparison. */
  Comparison compare() throws IOException;

  /** The file or key with this name, as users write it. */
  String describe(String name);

  /**
   * Prepares the target for writing, for example by creating and locking its folder. The target is
   * not modified before this call.
   */
  void open() throws IOException;

  boolean contains(String name) throws IOException;

  /** Whether a name has the value of a key. Fails if the copy cannot have that name. */
  boolean isCurrent(RemoteKeys.Entry entry, String name) throws IOException;

  /**
   * Copies the value of a source key to this name in the target, unless it is already there.
   * Returns whether it was copied.
   */
  boolean copy(RemoteKeys.Entry entry, String name) throws IOException;

  /** Deletes a name, and returns whether there was something to delete. */
  boolean delete(String name) throws IOException;

  /** Lists all names in the target. The receiver may delete names during the listing. */
  void list(NameConsumer names) throws IOException;

  /** The content of {@link MirrorState#FILE_NAME}. */
  Optional<byte[]> readState() throws IOException;

  /** Replaces the state that was last read. Fails if another mirror has written one since. */
  void writeState(byte[] state) throws IOException;
}
