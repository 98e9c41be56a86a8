package io.kittenfs.legacy;

import com.fasterxml.jackson.databind.JsonNode;
import io.kittenfs.model.bucket.BucketSettings;
import io.kittenfs.model.bucket.ClusterSettings;
import io.kittenfs.model.bucket.LifecycleRule;
import java.util.stream.Stream;

/** The settings and policies that a node of 1.3.0 would misread, and that wait for the upgrade. */
public final class Misread {
  private Misread() {}

  /** Whether it would not obey one of these settings. */
  public static boolean settings(ClusterSettings settings) {
    return settings.buckets().values().stream().anyMatch(BucketSettings::dependsOnPolicy)
        || settings.allLifecycleRules().stream().anyMatch(Misread::rule);
  }

  /** Whether it would obey only a part of this rule. */
  static boolean rule(LifecycleRule rule) {
    return rule.allVersions()
        || rule.deletedDays() > 0
        || (rule.newerVersions() > 0 && rule.noncurrentDays() == 0);
  }

  /**
   * Whether it could allow more than a valid policy means. It takes a question mark for a byte, and
   * finds no bucket with a pattern such as {@code *-prod}.
   */
  public static boolean policy(JsonNode document) {
    return elementsOf(document.path("Statement")).anyMatch(Misread::statement);
  }

  private static boolean statement(JsonNode statement) {
    JsonNode resources = statement.path("Resource");
    return (resources.toString() + statement.path("Condition")).contains("?")
        || (!statement.path("Effect").asText().equals("Allow")
            && elementsOf(resources)
                .map(JsonNode::asText)
                .anyMatch(it -> it.contains("*") && !it.contains("/") && !it.endsWith("*")));
  }

  private static Stream<JsonNode> elementsOf(JsonNode oneOrMany) {
    return oneOrMany.isArray() ? oneOrMany.valueStream() : Stream.of(oneOrMany);
  }
}
