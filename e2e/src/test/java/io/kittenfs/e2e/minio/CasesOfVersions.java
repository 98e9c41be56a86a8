package io.kittenfs.e2e.minio;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableMap;
import io.kittenfs.fixture.Effort;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Each supported operation of the SDK's model that takes or returns a version, with each kind of
 * history and each kind of version in it.
 */
record CasesOfVersions(ModelRequests requests, S3Generator generator, Set<String> supported) {
  /** By name, the steps that make a history. */
  private static final ImmutableMap<String, String> HISTORIES =
      ImmutableMap.of(
          "values", "Enabled PutObject PutObject",
          "marker", "Enabled PutObject DeleteObject",
          "null-below", "PutObject Enabled PutObject PutObject",
          "suspended", "Enabled PutObject PutObject Suspended PutObject");

  private static final String KEY = "a";
  private static final String NONE = "none";

  List<S3Case> cases() {
    List<S3Case> cases = new ArrayList<>();
    for (ModelOperation operation : requests.model().values()) {
      if (supported.contains(operation.name())) {
        for (String history : HISTORIES.keySet()) {
          versionsFor(operation).stream()
              .filter(version -> Effort.times(1) > 1 || requests.random().nextInt(3) == 0)
              .forEach(version -> cases.add(caseOf(operation, history, version)));
        }
      }
    }
    return cases;
  }

  private static List<String> versionsFor(ModelOperation operation) {
    if (Stream.of("VersionId", "Delete.Objects.VersionId", "CopySource").anyMatch(operation::has)) {
      return List.of(NONE, VersionNames.of(0), VersionNames.of(1), "null");
    }
    return operation.name().matches("PutObject|CompleteMultipartUpload|ListObject.*")
        ? List.of(NONE)
        : List.of();
  }

  private S3Case caseOf(ModelOperation operation, String history, String version) {
    String bucket = generator.newBucket();
    List<S3Request> before = new ArrayList<>(List.of(requests.of("CreateBucket", "")));
    for (String step : Splitter.on(' ').split(HISTORIES.get(history))) {
      before.add(
          step.endsWith("Object")
              ? requests.of(step, KEY)
              : requests.of(
                  "PutBucketVersioning", "", Map.of("VersioningConfiguration.Status", step)));
    }
    Map<String, String> values = new HashMap<>(Map.of("ACL", "private"));
    boolean isCopy = operation.has("CopySource");
    if (isCopy) {
      values.put(
          "CopySource", bucket + "/" + KEY + (version.equals(NONE) ? "" : "?versionId=" + version));
    } else if (!version.equals(NONE)) {
      values.putAll(Map.of("VersionId", version, "Delete.Objects.VersionId", version));
    }
    String key = isCopy ? "copy" : KEY;
    if (operation.has("UploadId")) {
      before.add(requests.of("CreateMultipartUpload", key));
      before.add(requests.of("UploadPart", key));
    }
    return S3Case.of(
        operation.name() + " Version=" + version + "-of-" + history,
        bucket,
        before,
        requests.of(operation.name(), key, values),
        operation.method().matches("GET|HEAD")
            ? List.of()
            : List.of(requests.of("ListObjectVersions", ""), requests.read(KEY)));
  }
}
