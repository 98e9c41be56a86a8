package io.kittenfs.store.command;

import io.kittenfs.model.Metadata;
import io.kittenfs.store.record.PutOutcome;
import java.util.Optional;

/**
 * A deletion, an undo or a change of the time to live. It is applied at most once for each {@link
 * RememberedRequest}; a request that finds nothing to change is not remembered.
 */
public interface KeyChange extends StoreCommand<Optional<Metadata>> {
  /** The slot of the key. */
  int slot();

  /** The leader's clock, in milliseconds since 1970. */
  long nowMillis();

  /** Makes the change, whether or not the request is a repeat. */
  Optional<Metadata> change(StoreTransaction transaction);

  @Override
  default Optional<Metadata> apply(StoreTransaction transaction) {
    Optional<RememberedRequest> once = context().once();
    Optional<PutOutcome> earlier =
        once.flatMap(it -> it.findResult(transaction, slot(), nowMillis()));
    if (earlier.isPresent()) {
      return earlier.map(PutOutcome::metadata);
    }
    Optional<Metadata> changed = change(transaction);
    if (once.isPresent() && changed.isPresent()) {
      long version = transaction.nextVersion(nowMillis());
      once.get()
          .saveResult(
              transaction, slot(), nowMillis(), new PutOutcome(changed.get(), false), version);
    }
    return changed;
  }
}
