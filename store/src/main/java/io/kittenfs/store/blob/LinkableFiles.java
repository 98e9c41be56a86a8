package io.kittenfs.store.blob;

import io.kittenfs.model.Metadata;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The files on one disk that have exactly the bytes of a copy: all files of a stored value, or some
 * of its parts. The source may be removed at any time; linking then fails. Immutable.
 */
public final class LinkableFiles {

  /** A link needs two more syncs than a file does, so smaller values are written again. */
  static final long MIN_BYTES = 1 << 20;

  /** How long a new file counts as intact. A record may name a staged file for just as long. */
  private static final Duration TRUSTED_AGE = Duration.ofHours(1);

  private final Metadata source;
  private final List<PartFile> files;
  private final Instant trustedSince;
  private final Runnable damaged;

  private LinkableFiles(
      Metadata source, List<PartFile> files, Instant trustedSince, Runnable damaged) {
    this.damaged = damaged;
    this.source = source;
    this.files = List.copyOf(files);
    this.trustedSince = trustedSince;
  }

  /**
   * Chooses the files of a range; empty if it begins or ends inside a file.
   *
   * @param all the files of the source, in their order
   * @param damaged called when reading a file shows damage
   */
  static Optional<LinkableFiles> ofRange(
      Metadata source,
      List<PartFile> all,
      long offset,
      long length,
      Instant now,
      Runnable damaged) {
    List<PartFile> inside = new ArrayList<>();
    long start = 0;
    for (PartFile file : all) {
      if (start >= offset && start + file.size() - offset <= length) {
        inside.add(file);
      }
      start += file.size();
    }
    LinkableFiles range = new LinkableFiles(source, inside, now.minus(TRUSTED_AGE), damaged);
    return start == source.size() && range.size() == length ? Optional.of(range) : Optional.empty();
  }

  List<PartFile> files() {
    return files;
  }

  /** The number of bytes in the files. */
  public long size() {
    return files.stream().mapToLong(PartFile::size).sum();
  }

  /** The metadata of the source, if these are all its files. */
  public Optional<Metadata> wholeValue() {
    return Optional.of(source).filter(value -> value.size() == size());
  }

  /**
   * Whether the files exist and match their checksums. A file is not read if it is new and has not
   * changed since its value was stored, just as an upload is not read again.
   */
  public boolean isIntact() {
    try {
      for (PartFile part : files) {
        Instant changed = Files.getLastModifiedTime(part.path()).toInstant();
        if (changed.isBefore(trustedSince)
            || changed.toEpochMilli() > source.stored().toEpochMilli()) {
          read(part, BlobFile::verify);
        }
      }
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Writes all bytes, and so checks all files.
   *
   * @param out must not fail, which would count as damage
   * @throws IOException when a file is damaged or gone
   */
  public void writeTo(OutputStream out) throws IOException {
    for (PartFile part : files) {
      read(part, file -> file.stream().transferTo(out));
    }
  }

  private interface Reading {
    void of(BlobFile file) throws IOException;
  }

  /** Reports damage itself, because the caller may then read the value from another disk. */
  private void read(PartFile part, Reading reading) throws IOException {
    BlobFile file = PartFile.open(part.path(), part.id());
    try (file) {
      reading.of(file);
    } catch (IOException e) {
      if (BlobReader.isDamage(e)) {
        damaged.run();
      }
      throw e;
    }
  }
}
