package io.kittenfs.keys;

import io.kittenfs.http.request.ByteRange;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.eclipse.jetty.io.Content;

/** Takes the result of {@link KeyOperations#tryGet}. Must not block. */
public interface ValueReceiver {
  /**
   * Takes a value.
   *
   * @param range the part that the content has; empty for all
   * @param content must be read to its end
   * @return completes once the content has been read
   */
  CompletableFuture<?> found(
      ValueInfo info, Optional<ByteRange.Part> range, Content.Source content);

  /** Takes a value that is in the memory of this process. The bytes must not be changed. */
  default CompletableFuture<?> foundInMemory(
      ValueInfo info, Optional<ByteRange.Part> range, ByteBuffer content) {
    return found(info, range, Content.Source.from(content));
  }

  /** Takes a value that is read from the disk of this machine, and closes it in the end. */
  void foundOnDisk(Value value) throws IOException;

  /**
   * Whether this receiver accepts a result after the read has returned. If not, no other node is
   * asked.
   */
  default boolean canWait() {
    return true;
  }

  /** Called if the key does not exist. */
  CompletableFuture<?> missing();
}
