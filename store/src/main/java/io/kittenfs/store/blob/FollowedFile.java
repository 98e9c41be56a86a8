package io.kittenfs.store.blob;

import com.google.common.hash.HashCode;
import io.kittenfs.model.ValueDigests;
import io.kittenfs.model.ValueSource;
import io.kittenfs.store.value.BlobId;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.Signal;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.ReadableByteChannel;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Optional;

/** A staged file that other threads read while one writes it. */
final class FollowedFile implements OutgoingBlob {
  /**
   * Readers are woken once for this many bytes, since a client's bytes arrive in much smaller
   * pieces.
   */
  private static final long BYTES_PER_WAKE = 128 << 10;

  /** After this time, readers take the new bytes without being woken. */
  private static final Duration MAX_DELAY = Duration.ofMillis(200);

  private final BlobId id;
  private final ValueWriter.ExpectedValue plan;
  private final BlobFiles files;
  private final Scheduler scheduler;
  private final Signal changed = new Signal();

  private final MessageDigest crc = ValueDigests.newDigest(false);
  private volatile HashCode checksum;
  private volatile long writtenBytes;
  private volatile Optional<BlobContent> content = Optional.empty();
  private volatile boolean isGivenUp;

  FollowedFile(BlobId id, ValueWriter.ExpectedValue plan, BlobFiles files, Scheduler scheduler) {
    this.id = id;
    this.plan = plan;
    this.files = files;
    this.scheduler = scheduler;
  }

  /** Called when these bytes were added to the file. */
  void grewBy(byte[] bytes, int offset, int length) {
    long size = writtenBytes + length;
    crc.update(bytes, offset, length);
    boolean wakes = size / BYTES_PER_WAKE > writtenBytes / BYTES_PER_WAKE;
    writtenBytes = size;
    if (wakes) {
      changed.raise();
    }
  }

  void end(BlobContent whole) {
    checksum = HashCode.fromBytes(crc.digest());
    content = Optional.of(whole);
    changed.raise();
  }

  void abandon() {
    isGivenUp = true;
    changed.raise();
  }

  @Override
  public BlobId id() {
    return id;
  }

  @Override
  public Optional<ValueSource> source() {
    return plan.source();
  }

  @Override
  public boolean hasSha256() {
    return plan.hasSha256();
  }

  @Override
  public long expectedSize() {
    return plan.size();
  }

  @Override
  public long writtenBytes() {
    return writtenBytes;
  }

  @Override
  public Optional<BlobContent> content() {
    return content;
  }

  @Override
  public HashCode checksum() {
    return checksum;
  }

  @Override
  public boolean isChecksumSha256() {
    return false;
  }

  /** Opens the growing file. Its bytes are not checked here: their receiver compares the digest. */
  @Override
  public InputStream open() throws IOException {
    return Channels.newInputStream(new Follower(files.openStaged(id)));
  }

  private final class Follower implements ReadableByteChannel {
    private final FileChannel file;
    private long position;

    Follower(FileChannel file) {
      this.file = file;
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
      awaitBytes();
      int count = (int) Math.min(target.remaining(), writtenBytes - position);
      if (count == 0) {
        return target.hasRemaining() ? -1 : 0;
      }
      int read = file.read(target.slice(target.position(), count), position);
      if (read < 0) {
        throw new EOFException("the staged file is shorter than what was written");
      }
      position += read;
      target.position(target.position() + read);
      return read;
    }

    private void awaitBytes() throws IOException {
      try {
        while (!changed.await(scheduler, this::hasNews, MAX_DELAY) && !hasNews()) {
          // No new bytes have arrived from the client; keep waiting.
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException();
      }
      if (isGivenUp) {
        throw new IOException("the value was given up");
      }
    }

    private boolean hasNews() {
      return position < writtenBytes || content.isPresent() || isGivenUp;
    }

    @Override
    public boolean isOpen() {
      return file.isOpen();
    }

    @Override
    public void close() throws IOException {
      file.close();
    }
  }
}
