package io.kittenfs.app.minio;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Splitter;
import io.kittenfs.app.imports.Findings;
import io.kittenfs.app.imports.Loss;
import io.kittenfs.app.minio.drives.MinioDrives;
import io.kittenfs.app.minio.drives.MinioVersion;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The documents in which MinIO keeps users, groups and policies. Some may be unreadable. */
public final class IamFiles {
  private static final String FOLDER = MinioDrives.SYSTEM_DIRECTORY + "/config/iam/";

  /** The documents by their paths below the folder; empty for one that cannot be read. */
  private final NavigableMap<String, Optional<JsonNode>> documents = new TreeMap<>();

  private final Findings findings;

  /** Reads all documents, and reports those that cannot be read. */
  public IamFiles(MinioDrives drives, Findings findings) throws IOException {
    this.findings = findings;
    for (String folder : List.of("users", "service-accounts", "groups", "policies", "policydb")) {
      drives.walk(FOLDER + folder, this::load, this::markUnreadable);
    }
    drives.walk(
        FOLDER + "sts",
        (key, versions) -> findings.noteGrouped("temporary keys", "they stay behind."),
        Findings.IGNORED);
  }

  private void load(String key, List<MinioVersion> versions) {
    String path = key.substring(FOLDER.length());
    try {
      documents.put(
          path, Optional.of(WireJson.read(MinioDrives.contentOf(versions), JsonNode.class)));
    } catch (Loss.LossException e) {
      markUnreadable(key, e);
    } catch (IOException e) {
      markUnreadable(key, Loss.ENCRYPTED.because("only MinIO can decrypt it."));
    }
  }

  /**
   * Reports a loss, and marks its document as unreadable. The key may name a directory, or a file
   * within a document.
   */
  private void markUnreadable(String key, Loss.LossException loss) {
    String path = key.substring(FOLDER.length()).replaceFirst("(\\.json)/.*|/$", "$1");
    // Reported as a loss of users, so that accepting it does not also accept damaged objects.
    findings.reportLoss(
        key, loss.kind == Loss.ENCRYPTED ? loss : Loss.USERS.because(loss.getMessage()));
    if (loss.kind != Loss.FILES) {
      documents.put(path, Optional.empty());
    }
  }

  /** The readable documents below a folder such as {@code users}, by the name of their owner. */
  SortedMap<String, JsonNode> documentsBelow(String folder) {
    SortedMap<String, JsonNode> found = new TreeMap<>();
    documents.forEach((path, document) -> {
      if (path.startsWith(folder + "/") && path.lastIndexOf('/') > folder.length()) {
        document.ifPresent(
            it -> found.put(path.substring(folder.length() + 1, path.lastIndexOf('/')), it));
      }
    });
    return found;
  }

  /**
   * Whether the document at this path is unreadable, or lies in or contains something unreadable.
   */
  boolean isUnreadable(String path) {
    for (int end = path.indexOf('/'); end > 0; end = path.indexOf('/', end + 1)) {
      if (documents.containsKey(path.substring(0, end))) {
        return true;
      }
    }
    return documents.subMap(path, path + "0").entrySet().stream()
        .filter(it -> it.getKey().equals(path) || it.getKey().startsWith(path + "/"))
        .anyMatch(it -> it.getValue().isEmpty());
  }

  /** The names of the policies of a user or group, whose path is such as {@code users/ann}. */
  List<String> policiesAttachedTo(String userOrGroupPath) {
    return Splitter.on(',')
        .trimResults()
        .omitEmptyStrings()
        .splitToList(
            documents
                .getOrDefault(policyMappingPath(userOrGroupPath), Optional.empty())
                .map(it -> it.path("policy").asText())
                .orElse(""));
  }

  static String policyMappingPath(String userOrGroupPath) {
    return "policydb/" + userOrGroupPath + ".json";
  }

  /** Reports the policies of users of LDAP and OpenID, which are not imported. */
  void reportForeignMappings() {
    for (String path : documents.subMap("policydb/sts-users/", "policydb/sts-users0").keySet()) {
      findings.noteGrouped(path, "the policies of users of LDAP and OpenID stay behind.");
    }
  }
}
