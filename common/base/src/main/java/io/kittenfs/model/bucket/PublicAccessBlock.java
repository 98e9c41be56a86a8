package io.kittenfs.model.bucket;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import java.util.Map;

/**
 * The PublicAccessBlock configuration of an S3 bucket. In KittenFS no ACL is ever public, so only
 * the switches for bucket policies have an effect. Immutable.
 *
 * @param switches by their names in S3; empty for a bucket without a block
 */
public record PublicAccessBlock(@JsonValue Map<String, Boolean> switches) {
  /** No block. */
  public static final PublicAccessBlock NONE = new PublicAccessBlock(Map.of());

  /** The names of all switches. */
  public static final ImmutableList<String> SWITCH_NAMES =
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
