package io.kittenfs.store.blob;

import io.kittenfs.store.value.BlobId;
import java.io.IOException;
import java.nio.file.Path;

/**
 * One file with checksums, of which a {@link JoinedBlob} can be made. No such file ever changes, so
 * any number of blobs may share it.
 *
 * @param id the id in its trailer
 * @param size the number of bytes without the trailer
 */
record PartFile(BlobId id, Path path, long size) {

  /**
   * Reads the size of the file with this id.
   *
   * @throws IOException as {@link #open}
   */
  static PartFile at(Path path, BlobId id) throws IOException {
    try (BlobFile file = open(path, id)) {
      return new PartFile(id, path, file.size());
    }
  }

  /**
   * Opens the file with this id. The caller closes it.
   *
   * @throws IOException also when it has no checksums
   */
  static BlobFile open(Path path, BlobId id) throws IOException {
    BlobFile file = BlobFile.open(path, id);
    if (!file.hasChecksums()) {
      file.close();
      throw new IOException("the part " + id.hex() + " has no checksums");
    }
    return file;
  }
}
