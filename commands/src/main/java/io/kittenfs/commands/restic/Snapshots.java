package io.kittenfs.commands.restic;

import com.google.common.hash.HashCode;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The snapshot files of a repository. Reads each only once, since none changes. Not thread-safe.
 */
public final class Snapshots {
  private final Repository repository;
  private final Map<HashCode, Snapshot> known = new HashMap<>();

  /** A snapshot of any program. */
  public record Snapshot(HashCode id, Instant time, HashCode tree, List<String> tags) {}

  /**
   * What a repository has at one time.
   *
   * @param damagedPaths the files that cannot be read
   */
  public record Listing(List<Snapshot> snapshots, List<String> damagedPaths) {}

  private record Json(
      Instant time,
      String tree,
      List<String> paths,
      String hostname,
      String username,
      List<String> tags) {
    Snapshot snapshot(HashCode id) {
      return new Snapshot(
          id, time, HashCode.fromString(tree), Objects.requireNonNullElse(tags, List.of()));
    }
  }

  public Snapshots(Repository repository) {
    this.repository = repository;
  }

  public Listing list() throws IOException {
    List<HashCode> ids = repository.list(Repository.SNAPSHOTS);
    known.keySet().retainAll(Set.copyOf(ids));
    List<String> damagedPaths = new ArrayList<>();
    for (HashCode id : ids) {
      try {
        if (!known.containsKey(id)) {
          known.put(id, repository.load(Repository.SNAPSHOTS, id, Json.class).snapshot(id));
        }
      } catch (DamageException e) {
        damagedPaths.add(Repository.pathOf(Repository.SNAPSHOTS, id));
      } catch (NoSuchFileException e) {
        // It was removed after the listing.
      }
    }
    return new Listing(
        ids.stream().map(known::get).filter(Objects::nonNull).toList(), damagedPaths);
  }

  /** Reads all files again at the next listing, so that it finds damage. */
  public void forget() {
    known.clear();
  }

  /** Writes a snapshot. The repository must have its tree, and all that this needs. */
  public Snapshot save(Instant time, HashCode tree, List<String> tags) throws IOException {
    Json json = new Json(time, tree.toString(), List.of("/"), "kittenfs", "kittenfs", tags);
    return json.snapshot(repository.save(Repository.SNAPSHOTS, json));
  }

  /** Removes a snapshot. Its space stays in use until a {@link Prune}. */
  public void delete(HashCode id) throws IOException {
    repository.delete(Repository.SNAPSHOTS, id);
  }
}
