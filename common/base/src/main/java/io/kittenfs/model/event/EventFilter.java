package io.kittenfs.model.event;

import com.google.common.base.Utf8;
import com.google.common.collect.Sets;
import java.util.Set;

/**
 * The part of an {@link EventRule} that a store needs to select events. Immutable.
 *
 * @param target the name of a webhook
 * @param prefix of the objects in the bucket; empty text for all, as is the suffix
 */
public record EventFilter(String target, Set<EventType> types, String prefix, String suffix) {
  /** Copies the set. */
  public EventFilter {
    types = Sets.immutableEnumSet(types);
  }

  /** Whether it selects an event about a key, which begins with the bucket. */
  public boolean matches(EventType type, String key) {
    String object = key.substring(key.indexOf('/') + 1);
    return types.contains(type)
        && !object.isEmpty()
        && object.startsWith(prefix)
        && object.endsWith(suffix);
  }

  /** An upper bound of its size in a row of a store. */
  public int maxStoredBytes() {
    return 8 + Utf8.encodedLength(target + prefix + suffix);
  }
}
