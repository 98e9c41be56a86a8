package io.kittenfs.commands.diff;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;
import java.util.function.Consumer;

/** One of the two places that are compared. Thread-safe. */
sealed interface Side permits FolderSide, StoreSide, S3Side {
  /** Lists all items. The versions of one name come in order, the newest first. */
  void list(boolean withVersions, Consumer<Item> items) throws IOException;

  /**
   * The headers, tags and lock of an item, as {@link ObjectProperties} names them. Fails if the
   * side knows that the item is damaged.
   */
  Map<String, String> properties(Item item) throws IOException;

  /** Copies the content of an item. */
  void read(Item item, OutputStream out) throws IOException;
}
