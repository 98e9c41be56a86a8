package io.kittenfs.http.settings;

import com.google.common.collect.ImmutableSortedMap;
import io.kittenfs.access.ChosenKeys;
import io.kittenfs.access.http.OpenIdSettings;
import io.kittenfs.model.bucket.LockRule;
import io.kittenfs.model.event.WebhookTarget;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How a node presents itself to S3 clients.
 *
 * @param domains the domains for virtual-hosted-style requests: in a host name that ends with one
 *     of them, the part before it is the bucket
 * @param strictBuckets whether a bucket must exist before it is used
 * @param buckets the buckets that exist without having been created
 * @param root keys with all rights that this node accepts, besides those of tokens
 * @param likeMinio whether to answer as MinIO does where KittenFS is otherwise more careful
 * @param maxRetention the longest time for which a version can be locked
 * @param encryptedDisk the operator's statement that the disk of this node is encrypted
 * @param webhooks the webhooks to which buckets may send events, by name
 */
public record S3Settings(
    List<String> domains,
    boolean strictBuckets,
    List<String> buckets,
    Optional<ChosenKeys> root,
    boolean likeMinio,
    Duration maxRetention,
    boolean encryptedDisk,
    Optional<OpenIdSettings> openId,
    Map<String, WebhookTarget> webhooks) {
  /** The settings of a node that was started without any flag for S3. */
  public static final S3Settings DEFAULT =
      new S3Settings(
          List.of(),
          false,
          List.of(),
          Optional.empty(),
          false,
          LockRule.DEFAULT_MAX_RETENTION,
          false,
          Optional.empty(),
          Map.of());

  /** Copies the lists. */
  public S3Settings {
    domains = List.copyOf(domains);
    buckets = List.copyOf(buckets);
    webhooks = ImmutableSortedMap.copyOf(webhooks);
  }
}
