package io.kittenfs.app.minio;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableMap;
import io.kittenfs.app.imports.Findings;
import io.kittenfs.app.imports.Loss;
import io.kittenfs.app.minio.drives.MinioDrives;
import io.kittenfs.commands.Display;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reports what MinIO has stored about the server itself. None of it is imported. */
record MinioConfig(MinioDrives drives, Findings findings) {
  /** The settings of {@code api} that protect a store, with the values that turn them off. */
  private static final ImmutableMap<String, String> OFF_VALUES_BY_PROTECTION =
      ImmutableMap.of("cors_allow_origin", "\\*|", "root_access", "on|true|1|");

  /** The name of a subsystem's only, or default, target. */
  private static final String DEFAULT_TARGET = "_";

  /**
   * How deep unfinished uploads lie below the folder {@code multipart}: it has a directory for each
   * key, which has one for each upload.
   */
  private static final int DEPTH_OF_UPLOADS = 2;

  void report() throws IOException {
    try {
      Optional<byte[]> stored = drives.read("config/config.json");
      if (stored.isPresent()) {
        reportSettings(WireJson.read(stored.get(), JsonNode.class), configChangeLines());
      }
    } catch (IOException e) {
      findings.note(
          "the server's configuration", "is encrypted or damaged, so its settings are unknown.");
    }
    reportIfStored("config/tier-config.bin", "the tiers");
    reportIfStored("config/site-replication/state.json", "the replication to other sites");
    long uploads = drives.countDirectories("multipart", DEPTH_OF_UPLOADS);
    if (uploads > 0) {
      findings.note("unfinished uploads", Display.count(uploads, "stays", "stay") + " behind.");
    }
  }

  private void reportIfStored(String key, String settingsName) throws IOException {
    drives.walk(
        MinioDrives.SYSTEM_DIRECTORY + "/" + key,
        (any, versions) -> findings.note(settingsName, "these settings stay behind."),
        Findings.IGNORED);
  }

  /**
   * Reads the lines of all past calls of {@code mc admin config set}, which show what the operator
   * has changed. The stored configuration cannot show that: it also contains every default, and the
   * defaults differ between versions of MinIO.
   */
  private List<String> configChangeLines() throws IOException {
    List<String> lines = new ArrayList<>();
    drives.walk(
        MinioDrives.SYSTEM_DIRECTORY + "/config/history",
        (key, versions) -> {
          try {
            Splitter.on('\n')
                .trimResults()
                .split(new String(MinioDrives.contentOf(versions), StandardCharsets.UTF_8))
                .forEach(lines::add);
          } catch (Loss.LossException e) {
            findings.note(key, "a change of the server's configuration cannot be read.");
          }
        },
        Findings.IGNORED);
    return lines;
  }

  /** Reports the changed settings by name. Prints no value, since a value may be a password. */
  private void reportSettings(JsonNode config, List<String> history) {
    for (Map.Entry<String, JsonNode> subsystem : config.properties()) {
      for (Map.Entry<String, JsonNode> target : subsystem.getValue().properties()) {
        String name =
            subsystem.getKey()
                + (target.getKey().equals(DEFAULT_TARGET) ? "" : ":" + target.getKey());
        List<String> changed = new ArrayList<>();
        for (JsonNode setting : target.getValue()) {
          String key = setting.path("key").asText();
          String value = setting.path("value").asText();
          if (name.equals("api")
              && !Ascii.toLowerCase(value)
                  .matches(OFF_VALUES_BY_PROTECTION.getOrDefault(key, "(?s).*"))) {
            findings.reportLoss(
                "the server's setting api " + key,
                Loss.SETTINGS.because("KittenFS lacks this protection. Get it from a proxy."));
          } else if (!value.isEmpty()
              && history.stream().anyMatch(line -> lineSetsValue(line, name, key, value))) {
            changed.add(key);
          }
        }
        if (!changed.isEmpty()) {
          findings.note(
              "the server's settings " + name, String.join(", ", changed) + " stay behind.");
        }
      }
    }
  }

  private static boolean lineSetsValue(String line, String subsystem, String key, String value) {
    return line.startsWith(subsystem + " ")
        && line.replaceAll("[\"']", "").contains(" " + key + "=" + value.replaceAll("[\"']", ""));
  }
}
