package io.kittenfs.app.minio.drives;

import com.fasterxml.jackson.databind.JsonNode;
import io.kittenfs.app.imports.Findings;
import io.kittenfs.commands.CommandFailure;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Checks that the named drives include every pool that has data. The drives of one pool do not name
 * those of the others. MinIO's list of pools has only the arguments of its command, and the drives
 * may be mounted elsewhere now, so the pools are counted.
 *
 * @param all the named drives
 * @param named the same drives, pool by pool
 */
record MinioPools(MinioDrives all, List<MinioDrives> named) {
  /** Ends a walk at its first object. */
  private static final class FoundException extends IOException {
    private static final long serialVersionUID = 1;
  }

  void requireAllInUse() throws IOException {
    List<JsonNode> listed = listOf(all);
    List<JsonNode> inUse = listed.stream().filter(it -> !isRetired(it)).toList();
    int present = 0;
    int withData = 0;
    for (MinioDrives pool : named) {
      present += hasLeft(pool, listed) ? 0 : 1;
      withData += inUse.size() < listed.size() && hasData(pool) ? 1 : 0;
    }
    if (present < listed.size() && withData < inUse.size()) {
      throw new CommandFailure(
          "This MinIO has further pools. Name the drives of all: "
              + inUse.stream().map(MinioPools::argumentOf).collect(Collectors.joining(" "))
              + "."
              + (inUse.size() < listed.size()
                  ? " If you did, one is empty and looks like the retired pool, so name that too, or start MinIO once without it."
                  : ""));
    }
  }

  private static List<JsonNode> listOf(MinioDrives drives) throws IOException {
    return drives.readMessagePack("pool.bin").path("pls").valueStream().toList();
  }

  private static String argumentOf(JsonNode pool) {
    return pool.path("cl").asText();
  }

  /** Whether MinIO has finished moving the data of a pool to the others. */
  private static boolean isRetired(JsonNode pool) {
    return pool.at("/dec/cmp").asBoolean();
  }

  /** Whether MinIO has run without this pool, which then still has the list that retired it. */
  private boolean hasLeft(MinioDrives pool, List<JsonNode> listed) throws IOException {
    List<String> arguments = listed.stream().map(MinioPools::argumentOf).toList();
    return named.size() > 1
        && listOf(pool).stream()
            .anyMatch(it -> isRetired(it) && !arguments.contains(argumentOf(it)));
  }

  /**
   * Whether a pool has anything that its retirement would have moved. That can leave delete
   * markers, and objects that a lifecycle rule is about to delete.
   */
  private boolean hasData(MinioDrives pool) throws IOException {
    if (hasObject(pool, MinioDrives.SYSTEM_DIRECTORY + "/config")) {
      return true;
    }
    for (String bucket : pool.buckets()) {
      String settings = "buckets/" + bucket + "/.metadata.bin";
      JsonNode rules = all.readMessagePack(settings).path("LifecycleConfigXML");
      // Without the settings, the pool that has them is missing, and the rules are unknown.
      if (!rules.isMissingNode()
          && (hasObject(pool, MinioDrives.SYSTEM_DIRECTORY + "/" + settings)
              || (!rules.asText().contains("<Rule>") && hasObject(pool, bucket)))) {
        return true;
      }
    }
    return false;
  }

  private static boolean hasObject(MinioDrives pool, String folder) throws IOException {
    try {
      pool.walk(
          folder,
          (key, versions) -> {
            if (!versions.stream().allMatch(MinioVersion::isMarker)) {
              throw new FoundException();
            }
          },
          Findings.IGNORED);
      return false;
    } catch (FoundException e) {
      return true;
    }
  }
}
