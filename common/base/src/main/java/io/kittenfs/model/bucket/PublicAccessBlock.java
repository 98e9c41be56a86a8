package io.kittenfs.model.bucket;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import java.util.Map;

/**
 * S3's block of public access for a bucket. No ACL is ever public, so only the switches for
 * policies act. Immutable.
 *
 * @param switches by their names in S3; empty for a bucket without a block
 */
public record PublicAccessBlock(@JsonValue Map<String, Boolean> switches) {
  /** No block. */
  public static final PublicAccessBlock NONE = new PublicAccessBlock(Map.of());

  /** The names of all switches. */
  public static final ImmutableList<String> NAMES =
      ImmutableList.of(
          "BlockPublicAcls", "IgnorePublicAcls", "BlockPublicPolicy", "RestrictPublicBuckets");

  /** Copies the map. */
  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  public PublicAccessBlock {
    switches = ImmutableSortedMap.copyOf(switches);
  }

  /** Whether its bucket may have no public folder. */
  public boolean keepsPrivate() {
    return switches.getOrDefault("BlockPublicPolicy", false)
        || switches.getOrDefault("RestrictPublicBuckets", false);
  }
}
