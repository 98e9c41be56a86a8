package io.kittenfs.commands.mirror;

import io.kittenfs.commands.RemoteKeys;
import java.io.Closeable;
import java.io.IOException;
import java.util.Optional;

/**
 * The copy of a mirror. Its names are keys without the prefix. Changes are durable when their
 * method returns. Thread-safe, except for reading and writing the state.
 */
interface MirrorTarget extends Closeable {
  /** Receives names. */
  interface Names {
    void accept(String name) throws IOException;
  }

  /** The file or key with this name, as users write it. */
  String describe(String name);

  /** Prepares for changes. Nothing changes before. */
  void open() throws IOException;

  boolean contains(String name) throws IOException;

  /** Whether a name has the value of a key. Fails if the copy cannot have that name. */
  boolean isCurrent(RemoteKeys.Entry entry, String name) throws IOException;

  /** Gives a name the value of a key, unless it has it. Returns whether it was copied. */
  boolean copy(RemoteKeys.Entry entry, String name) throws IOException;

  /** Deletes a name, and returns whether there was something to delete. */
  boolean delete(String name) throws IOException;

  /** Lists all names, also while they are deleted. */
  void list(Names names) throws IOException;

  /** The content of {@link MirrorState#NAME}. */
  Optional<byte[]> readState() throws IOException;

  /** Replaces the state that was last read. Fails if another mirror has written one since. */
  void writeState(byte[] state) throws IOException;
}
