package io.kittenfs.keys.folders;

import java.util.List;

/**
 * Who else can read what is put under some names.
 *
 * @param open the keys that anybody can read
 * @param shared the keys that a link opens, of the links that the sender manages
 */
public record Readers(List<String> open, List<String> shared) {
  /** Asks for the readers of keys, which need not exist. */
  public record Request(List<String> readers) {}
}
