package io.kittenfs.commands.diff;

import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.diff.Item.Kind;
import io.kittenfs.commands.selection.LocalFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;

/** A local folder, with the files that {@code cp} would upload. */
record FolderSide(Path root) implements Side {
  @Override
  public void list(boolean withVersions, Consumer<Item> items) throws IOException {
    if (!Files.isDirectory(root)) {
      throw Files.exists(root)
          ? new CommandFailure(root + " is a file. Name two folders.", CommandFailure.USAGE)
          : new CommandFailure(root + " does not exist.", CommandFailure.NOT_FOUND);
    }
    new LocalFiles(_ -> false, new Lister(items)).walk(root);
  }

  private record Lister(Consumer<Item> items) implements LocalFiles.Visitor {
    @Override
    public void file(Path path, String name) throws IOException {
      items.accept(
          new Item(name, Kind.CONTENT, null, Files.size(path), null, ContentDigests.NONE, null));
    }

    @Override
    public void folder(String name) {
      items.accept(Item.withoutContent(name, Kind.FOLDER, null));
    }

    @Override
    public void failure(Path path, String name, IOException failure) {
      if (name.isEmpty()) {
        throw new UncheckedIOException(failure);
      }
      String problem = CommandFailure.of(failure).getMessage();
      items.accept(new Item(name, Kind.UNREADABLE, null, 0, null, ContentDigests.NONE, problem));
      if (!name.endsWith("/")) {
        // It may be a link to a folder, whose files are then unknown rather than missing.
        items.accept(Item.withoutContent(RemoteKeys.folder(name), Kind.UNREADABLE, null));
      }
    }
  }

  @Override
  public Map<String, String> properties(Item item) {
    return Map.of();
  }

  @Override
  public void read(Item item, OutputStream out) throws IOException {
    Files.copy(root.resolve(item.name()), out);
  }
}
