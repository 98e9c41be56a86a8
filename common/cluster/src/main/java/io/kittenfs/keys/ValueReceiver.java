package io.kittenfs.keys;

import io.kittenfs.http.request.ByteRange;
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
   * @return completes once it is
   */
  CompletableFuture<?> found(
      ValueInfo info, Optional<ByteRange.Part> range, Content.Source content);

  /** Learns that the key does not exist. */
  CompletableFuture<?> missing();
}
