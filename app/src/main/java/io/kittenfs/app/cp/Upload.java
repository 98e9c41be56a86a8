package io.kittenfs.app.cp;

import com.google.common.hash.Funnels;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import io.kittenfs.app.client.CommandFailure;
import io.kittenfs.app.client.RemoteKeys;
import io.kittenfs.app.client.Spool;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.model.Metadata;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;
import okhttp3.MediaType;
import okhttp3.RequestBody;
import okio.BufferedSink;
import okio.Okio;
import okio.Source;

/**
 * The upload of one file.
 *
 * @param there what the cluster had under the key before; null for nothing
 */
record Upload(RemoteKeys keys, Path file, String key, long size, RemoteKeys.Entry there)
    implements Transfers.Transfer {
  /** Without a type, the cluster chooses one by the extension of the key. */
  private static final MediaType NAMED_BY_KEY = null;

  @Override
  public String name() {
    return file.toString();
  }

  /** A pipe is not read for this. */
  @Override
  public boolean isNeeded() throws IOException {
    return there == null
        || !Files.isRegularFile(file)
        || !isThere(MoreFiles.asByteSource(file).hash(Hashing.sha256()));
  }

  private boolean isThere(HashCode digest) {
    return there != null
        && there.times().expires().isEmpty()
        && there.digest().equals(digest.toString());
  }

  @Override
  public boolean run() throws IOException {
    Path source = Spool.rereadable(file);
    List<Object> before = stamp(source);
    Hasher hasher = Hashing.sha256().newHasher();
    long length = MoreFiles.asByteSource(source).copyTo(Funnels.asOutputStream(hasher));
    HashCode digest = hasher.hash();
    if (isThere(digest)) {
      return false;
    }
    // The cluster refuses a value that does not match its digest.
    Map<String, String> headers = Map.of("Repr-Digest", Metadata.reprDigestOf(digest));
    try {
      keys.put(key, body(source, length), headers, Map.of());
    } catch (CommandFailure e) {
      throw e.is(ErrorCode.INVALID_REQUEST) && !stamp(source).equals(before) ? changed() : e;
    }
    if (!stamp(source).equals(before)) {
      throw changed();
    }
    return true;
  }

  /** Changes with the content of a file. */
  private static List<Object> stamp(Path source) throws IOException {
    BasicFileAttributes now = Files.readAttributes(source, BasicFileAttributes.class);
    return List.of(now.size(), now.lastModifiedTime());
  }

  private static CommandFailure changed() {
    return new CommandFailure("changed while it was read; copy it again");
  }

  /** The first bytes of a file. */
  private static RequestBody body(Path source, long length) {
    return new RequestBody() {
      @Override
      public MediaType contentType() {
        return NAMED_BY_KEY;
      }

      @Override
      public long contentLength() {
        return length;
      }

      @Override
      public void writeTo(BufferedSink sink) throws IOException {
        try (Source bytes = Okio.source(source)) {
          sink.write(bytes, length);
        } catch (EOFException | FileSystemException e) {
          // After an IOException OkHttp would wait for a response.
          throw new UncheckedIOException(changed());
        }
      }
    };
  }
}
