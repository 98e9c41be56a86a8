package io.kittenfs.app;

import com.google.common.base.Splitter;
import com.google.common.hash.Hashing;
import com.google.common.hash.HashingOutputStream;
import io.kittenfs.model.Metadata;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import okhttp3.Response;

/**
 * The download of one value.
 *
 * @param root the file must be inside this directory, even if links lead elsewhere
 */
record Download(RemoteKeys keys, RemoteKeys.Entry entry, Path root, Path file)
    implements Transfers.Transfer {
  @Override
  public String name() {
    return "kv:" + entry.key();
  }

  @Override
  public long size() {
    return entry.size();
  }

  /** The file for a key below a folder; null if the key is not a valid relative path. */
  static Path place(Path folder, String key) {
    Path file = folder;
    for (String part : Splitter.on('/').split(key)) {
      try {
        Path name = Path.of(part);
        if (part.isEmpty()
            || part.equals(".")
            || part.equals("..")
            || name.isAbsolute()
            || name.getNameCount() != 1) {
          return null;
        }
        file = file.resolve(name);
      } catch (InvalidPathException notHere) {
        return null;
      }
    }
    return file;
  }

  /** Writes a value, and compares its digest at the end. */
  static void write(RemoteKeys keys, String key, OutputStream out) throws IOException {
    HashingOutputStream hashing = new HashingOutputStream(Hashing.sha256(), out);
    try (Response answer = keys.send("GET", key)) {
      answer.body().byteStream().transferTo(hashing);
      hashing.flush();
      if (!Metadata.reprDigestOf(hashing.hash()).equals(answer.header("Repr-Digest"))) {
        throw new Refusal("damaged in transit; copy it again");
      }
    }
  }

  @Override
  public boolean run() throws IOException {
    if (Files.isRegularFile(file)
        && Files.size(file) == entry.size()
        && Cp.sha256(file).toString().equals(entry.digest())) {
      return false;
    }
    Path parent = file.toAbsolutePath().getParent();
    Files.createDirectories(parent);
    if (!parent.toRealPath().startsWith(root.toRealPath())) {
      throw new Refusal("a link leads out of " + root + "; skipped");
    }
    // The name depends only on the key, so the next attempt overwrites an interrupted download.
    Path part =
        parent.resolve(
            ".kittenfs-"
                + Hashing.sha256().hashString(entry.key(), StandardCharsets.UTF_8)
                + ".part");
    try (OutputStream out = Files.newOutputStream(part)) {
      write(keys, entry.key(), out);
    }
    Files.move(part, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
    return true;
  }
}
