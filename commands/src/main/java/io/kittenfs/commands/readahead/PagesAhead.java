package io.kittenfs.commands.readahead;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;
import io.kittenfs.commands.Sequence;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** The pages of a list. Each is requested while the one before is visited. */
public record PagesAhead<P>(Source<P> source) implements Sequence<P> {
  /** Requests pages, on any thread. */
  public interface Source<P> {
    /**
     * Empty after the last page.
     *
     * @param previous empty for the first page
     */
    Optional<P> after(Optional<P> previous) throws IOException;
  }

  @Override
  public void forEach(Visitor<? super P> visitor) throws IOException {
    ExecutorService thread = Executors.newSingleThreadExecutor();
    try {
      for (Optional<P> page = source.after(Optional.empty()); page.isPresent(); ) {
        Optional<P> current = page;
        Future<Optional<P>> next = thread.submit(() -> source.after(current));
        visitor.visit(current.get());
        page = Uninterruptibles.getUninterruptibly(next);
      }
    } catch (ExecutionException e) {
      Throwables.throwIfUnchecked(e.getCause());
      throw (IOException) e.getCause();
    } finally {
      thread.shutdownNow();
    }
  }
}
