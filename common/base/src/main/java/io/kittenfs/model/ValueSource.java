package io.kittenfs.model;

import java.util.List;
import java.util.Objects;
import java.util.UUID;

/** Where other machines may have the bytes of a new large value, so that nobody need send them. */
public sealed interface ValueSource {
  /**
   * A worker saved the bytes in a file while its machine forwarded them from a client to the key's
   * owner.
   *
   * @param name the name of the worker's file
   */
  record Relayed(UUID worker, String name) implements ValueSource {
    public Relayed {
      Objects.requireNonNull(worker, "worker");
      Objects.requireNonNull(name, "name");
    }
  }

  /**
   * The bytes are a range of a stored value.
   *
   * @param sha256 the SHA-256 of the whole source value, in hex
   * @param version the {@link VersionId} of the source; null for the present value
   */
  record Copied(String key, String sha256, long offset, long length, String version)
      implements ValueSource {
    public Copied {
      Objects.requireNonNull(key, "key");
      if (!sha256.matches("[0-9a-f]{64}") || offset < 0 || length < 0) {
        throw new IllegalArgumentException("not a range of a value");
      }
    }
  }

  /** The bytes are these files of the same store, one after the other. */
  record Joined(List<Part> parts) implements ValueSource {
    public Joined {
      parts = List.copyOf(parts);
    }

    /**
     * One of the joined files.
     *
     * @param digest in hex; see {@link ValueDigests}
     */
    public record Part(String name, long size, String digest) {
      public Part {
        Objects.requireNonNull(name, "name");
        if (size < 1 || !digest.matches("[0-9a-f]{64}")) {
          throw new IllegalArgumentException("not a file");
        }
      }
    }
  }
}
