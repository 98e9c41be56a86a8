package io.kittenfs.commands.objects;

import io.kittenfs.api.VersionEntry;
import io.kittenfs.client.internal.Call;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.selection.KeyLookup;
import io.kittenfs.commands.selection.KeyVersions;
import io.kittenfs.error.ErrorCode;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ObjLongConsumer;

/**
 * Reads the sizes of the old and held versions in a list of histories, in the order of their keys.
 * There are none if the token may not list them. Not thread-safe.
 */
final class OldVersionSizes {
  private final KeyVersions.Pages pages;
  private final Deque<VersionEntry> page = new ArrayDeque<>();
  private final Set<List<Object>> contentsOfKey = new HashSet<>();
  private boolean isRefused;
  private String currentKey = "";

  OldVersionSizes(RemoteKeys keys, Call firstPage) {
    this.pages = new KeyVersions.Pages(keys, firstPage);
  }

  /** Reads a page unless one is left, and returns whether there are further entries. */
  boolean hasNext() throws IOException {
    while (page.isEmpty() && !isRefused && pages.hasNext()) {
      try {
        page.addAll(pages.next().versions());
      } catch (CommandFailure e) {
        // The past of a bucket refuses the list as an invalid request.
        if (!currentKey.isEmpty()
            || !(e.hasStatusOf(ErrorCode.FORBIDDEN) || e.hasStatusOf(ErrorCode.INVALID_REQUEST))) {
          throw e;
        }
        isRefused = true;
      }
    }
    return !page.isEmpty();
  }

  /** Reports the key and the size of each further version, up to a key or to the end. */
  void readUpTo(Optional<String> lastKey, ObjLongConsumer<String> reader) throws IOException {
    while (hasNext()
        && (lastKey.isEmpty()
            || KeyLookup.ORDER.compare(page.element().key(), lastKey.get()) <= 0)) {
      VersionEntry entry = page.remove();
      if (!entry.key().equals(currentKey)) {
        currentKey = entry.key();
        contentsOfKey.clear();
      }
      if (entry.value() != null && takesSpaceAsOldVersion(entry)) {
        reader.accept(entry.key(), entry.value().size());
      }
    }
  }

  /** A restored version shares its bytes with the original, whose digest and time it has. */
  private boolean takesSpaceAsOldVersion(VersionEntry entry) {
    return entry.kind() == VersionEntry.Kind.VERSION
        ? contentsOfKey.add(Arrays.asList(entry.value().digest(), entry.value().modifiedAt()))
            && !entry.latest()
        : entry.held();
  }
}
