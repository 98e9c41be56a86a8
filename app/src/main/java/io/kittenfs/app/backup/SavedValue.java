package io.kittenfs.app.backup;

import com.google.common.hash.Hashing;
import com.google.common.hash.HashingInputStream;
import io.kittenfs.app.client.CommandFailure;
import io.kittenfs.app.client.RemoteKeys;
import io.kittenfs.app.client.Spool;
import io.kittenfs.app.client.StoredFields;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.model.GivenTimes;
import io.kittenfs.model.Metadata;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import okhttp3.RequestBody;
import okhttp3.Response;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;

/**
 * A value that was read from a backup.
 *
 * @param fields its stored fields and its digest, as a GET returns them
 * @param spool the temporary file with a large value
 */
record SavedValue(
    String key,
    Map<String, String> fields,
    GivenTimes times,
    RequestBody body,
    Optional<Path> spool)
    implements Closeable {
  /** Larger values are buffered on disk instead of in memory. */
  private static final int SMALL_BYTES = 1 << 20;

  private static final String DIGEST = "Repr-Digest";

  /** What a restore has done with a value. */
  enum Outcome {
    RESTORED,
    THERE,
    EXPIRED
  }

  /**
   * Reads the content of an entry.
   *
   * @throws CommandFailure when it is damaged
   */
  static SavedValue read(Archive.Line line, TarArchiveEntry entry, InputStream content)
      throws IOException {
    Map<String, String> fields =
        StoredFields.read(name -> entry.getExtraPaxHeader(Archive.FIELD + name));
    GivenTimes times =
        line.times().isEmpty()
            ? new GivenTimes(
                Optional.empty(), Archive.httpDate(entry.getExtraPaxHeader(Archive.EXPIRES)))
            : line.times();
    HashingInputStream bytes = new HashingInputStream(Hashing.sha256(), content);
    Optional<Path> spool =
        entry.getSize() > SMALL_BYTES ? Optional.of(Spool.of(bytes)) : Optional.empty();
    RequestBody body =
        spool.isPresent()
            ? RequestBody.create(spool.get().toFile(), null)
            : RequestBody.create(bytes.readAllBytes());
    fields.put(DIGEST, Metadata.reprDigestOf(bytes.hash()));
    SavedValue value = new SavedValue(line.key().text(), fields, times, body, spool);
    if (!fields.get(DIGEST).equals(entry.getExtraPaxHeader(Archive.DIGEST))) {
      value.close();
      throw new CommandFailure("its value is damaged in the backup");
    }
    return value;
  }

  /**
   * Stores it, unless the key has it already: storing it again would push out the value that is
   * kept for undo.
   *
   * @param isOnlyMissing whether another value stays, too
   */
  Outcome store(RemoteKeys keys, boolean isOnlyMissing) throws IOException {
    Outcome asNew = put(keys, Map.of("If-None-Match", "*"));
    return asNew != Outcome.THERE || isOnlyMissing || isStored(keys) ? asNew : put(keys, Map.of());
  }

  private Outcome put(RemoteKeys keys, Map<String, String> condition) throws IOException {
    Map<String, String> headers = StoredFields.ofPut(fields, body.contentLength());
    headers.putAll(condition);
    try {
      keys.put(key, body, headers, RemoteKeys.parameters(times));
      return Outcome.RESTORED;
    } catch (CommandFailure e) {
      if (e.is(ErrorCode.GONE)) {
        return Outcome.EXPIRED;
      }
      if (e.is(ErrorCode.PRECONDITION_FAILED)) {
        return Outcome.THERE;
      }
      throw e;
    }
  }

  /** Reads the present value, because a damaged one still has the right fields. */
  private boolean isStored(RemoteKeys keys) throws IOException {
    try (Response present = keys.send("GET", key)) {
      boolean isSame =
          Stream.concat(StoredFields.NAMES.stream(), Stream.of(DIGEST))
                  .allMatch(name -> Objects.equals(present.header(name), fields.get(name)))
              && Archive.httpDate(present.header("Expires"))
                  .equals(times.expires().map(time -> time.truncatedTo(ChronoUnit.SECONDS)));
      if (isSame) {
        RemoteKeys.copy(present, OutputStream.nullOutputStream());
      }
      return isSame;
    } catch (CommandFailure e) {
      return false;
    }
  }

  @Override
  public void close() throws IOException {
    if (spool.isPresent()) {
      Files.delete(spool.get());
    }
  }
}
