package io.kittenfs.app.mirror;

import io.kittenfs.app.client.RemoteKeys;
import java.io.IOException;
import java.util.Optional;

/**
 * The copy of a mirror. Its names are keys without the prefix. Changes are durable when they
 * return. Thread-safe.
 */
interface MirrorTarget {
  /** Receives names. */
  interface Names {
    void accept(String name) throws IOException;
  }

  /** Gives a name the value of a key, unless it has it. Returns whether it was copied. */
  boolean copy(RemoteKeys source, RemoteKeys.Entry entry, String name) throws IOException;

  /** Returns whether there was something to delete. */
  boolean delete(String name) throws IOException;

  /** Lists all names, also while they are deleted. */
  void list(Names names) throws IOException;

  /** The content of {@link MirrorState#NAME}. */
  Optional<byte[]> readState() throws IOException;

  void writeState(byte[] state) throws IOException;
}
