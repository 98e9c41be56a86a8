package io.kittenfs.browser.drawn;

import static io.kittenfs.browser.drawn.Items.bucketOf;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.google.common.collect.Maps;
import java.util.Map;
import java.util.TreeMap;

/**
 * The settings of all buckets.
 *
 * @param buckets those that have settings other than public folders, by name
 * @param publicFolders whether visitors may also list each folder that they may read
 */
record Settings(Map<String, JsonNode> buckets, Map<String, Boolean> publicFolders) {
  /** Leaves out the public folders that add nothing to one above them. */
  Settings {
    Map<String, Boolean> all = publicFolders;
    publicFolders =
        new TreeMap<>(
            Maps.filterKeys(
                all,
                folder ->
                    Items.foldersAbove(Items.parentOf(folder)).stream()
                        .noneMatch(
                            up -> all.containsKey(up) && (all.get(up) || !all.get(folder)))));
  }

  boolean keepVersionsOf(String item) {
    return of(item).path("versioning").asText().equals("enabled");
  }

  boolean allowLocksOn(String item) {
    return of(item).has("object_lock");
  }

  JsonNode of(String item) {
    return buckets.getOrDefault(bucketOf(item), MissingNode.getInstance());
  }

  boolean letRead(String item) {
    return publicFolders.keySet().stream().anyMatch(item::startsWith);
  }

  boolean letList(String folder) {
    return publicFolders.entrySet().stream()
        .anyMatch(it -> it.getValue() && folder.startsWith(it.getKey()));
  }

  Settings without(String bucket) {
    return new Settings(
        Maps.filterKeys(buckets, name -> !name.equals(bucket)),
        Maps.filterKeys(publicFolders, folder -> !bucketOf(folder).equals(bucket)));
  }

  /** Gives a new bucket the settings of another one. */
  Settings copied(String from, String to) {
    Map<String, JsonNode> all = new TreeMap<>(buckets);
    if (buckets.containsKey(from)) {
      all.put(to, buckets.get(from));
    }
    Map<String, Boolean> folders = new TreeMap<>(publicFolders);
    Maps.filterKeys(publicFolders, folder -> bucketOf(folder).equals(from))
        .forEach((folder, lists) -> folders.put(to + folder.substring(from.length()), lists));
    return new Settings(all, folders);
  }
}
