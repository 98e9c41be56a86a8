package io.kittenfs.commands.cp;

import com.google.common.base.Suppliers;
import io.kittenfs.client.Value;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.keys.ValueHeaders;
import io.kittenfs.model.cluster.ProblemType;
import java.io.IOException;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds the objects that the store knows to be damaged, which its lists do not show. In a store
 * without such damage, that takes one request in all. Thread-safe.
 */
final class DamagedObjects {
  private final RemoteKeys keys;
  private final Supplier<Boolean> hasAny = Suppliers.memoize(this::isDamageReported);

  private record Problem(String type) {}

  DamagedObjects(RemoteKeys keys) {
    this.keys = keys;
  }

  private boolean isDamageReported() {
    try {
      return Stream.of(keys.ask("/problems", Problem[].class))
          .anyMatch(problem -> ProblemType.VALUES_DAMAGED.wireName().equals(problem.type()));
    } catch (IOException e) {
      // Only a master reports problems, and a proxy may block the route.
      return false;
    }
  }

  boolean contains(String key) throws IOException {
    if (!hasAny.get()) {
      return false;
    }
    try (Value head = keys.send("HEAD", key)) {
      return head.header(ValueHeaders.DAMAGED_HEADER).isPresent();
    } catch (CommandFailure e) {
      // An object that cannot be described is stored again, unless the token may only list it.
      return !e.hasStatusOf(ErrorCode.FORBIDDEN);
    }
  }
}
