package io.kittenfs.app.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.hash.Hashing;
import io.kittenfs.model.Metadata;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a backup has beside values and lists.
 *
 * @param cluster the id of its cluster; empty text if unknown
 * @param folder the prefix of its keys
 * @param continues whether it was made with {@code --since}
 * @param settings tokens, public folders and lifecycle rules, as the master has sent them
 * @param omissions what it lacks, and other backups may have
 */
record Manifest(
    String cluster,
    String folder,
    boolean continues,
    Optional<JsonNode> settings,
    List<String> omissions) {
  static final Manifest OF_EARLIER_RELEASE =
      new Manifest(
          "",
          "",
          false,
          Optional.empty(),
          List.of(Settings.NAME + ", and held values (an earlier release made the backup)"));

  /** Stands for one that cannot be read. */
  static final Manifest DAMAGED =
      new Manifest("", "", false, Optional.empty(), List.of(Settings.NAME));

  private static final ObjectMapper JSON = new ObjectMapper();

  /** Empty if the bytes do not have this digest. */
  static Optional<Manifest> read(byte[] bytes, String digest) throws IOException {
    if (!digest(bytes).equals(digest)) {
      return Optional.empty();
    }
    JsonNode json = JSON.readTree(bytes);
    return Optional.of(
        new Manifest(
            json.path("cluster").asText(),
            json.path("folder").asText(),
            json.path("continues").asBoolean(),
            Optional.ofNullable(json.get("settings")),
            json.path("omissions").valueStream().map(JsonNode::asText).toList()));
  }

  static String digest(byte[] bytes) {
    return Metadata.reprDigestOf(Hashing.sha256().hashBytes(bytes));
  }

  byte[] json() throws IOException {
    ObjectNode json = JSON.createObjectNode();
    json.put("cluster", cluster).put("folder", folder).put("continues", continues);
    settings.ifPresent(document -> json.set("settings", document));
    json.set("omissions", JSON.valueToTree(omissions));
    return JSON.writeValueAsBytes(json);
  }

  /** Whether it is known to be of other keys than an earlier backup. */
  boolean isUnrelatedTo(Manifest earlier) {
    return !continues
        && !cluster.isEmpty()
        && !earlier.cluster.isEmpty()
        && !(cluster.equals(earlier.cluster) && earlier.folder.startsWith(folder));
  }

  /** The last line of a command, with its own further omissions. */
  String notIncluded(List<String> further) {
    return "Not included: "
        + String.join("; ", Stream.concat(omissions.stream(), further.stream()).toList())
        + (omissions.isEmpty() && further.isEmpty() ? "" : "; ")
        + "the cluster's secret and certificates; node-local keys; what undo keeps without holding it.";
  }
}
