package io.kittenfs.model;

/** The keys in which KittenFS keeps its internal state, beside the keys of users. */
public final class InternalKeys {
  /** The prefix of the keys that mark buckets. */
  public static final String BUCKET_MARKER_PREFIX = PartKey.PREFIX + "buckets/";

  /** The prefix of what the masters remember about webhooks. */
  public static final String WEBHOOK_NOTES_PREFIX = PartKey.PREFIX + "events/";

  /**
   * The name of the object in which a mirror records its progress, inside the destination folder.
   */
  public static final String MIRROR_STATE_NAME = ".kittenfs-mirror";

  /** The refusal of a target that is {@linkplain #isInReservedFolder reserved}. */
  public static final String RESERVED_FOLDER_MESSAGE =
      "The store keeps its own data in .s3/. Choose another folder.";

  private InternalKeys() {}

  /** Whether a key or a prefix is in {@code .s3/}, where the store keeps its own data. */
  public static boolean isInReservedFolder(String keyOrPrefix) {
    return keyOrPrefix.startsWith(PartKey.PREFIX);
  }

  /**
   * Whether this is an internal key that holds the description, a part or the result of a multipart
   * upload, or a master's note about a webhook.
   */
  public static boolean isUploadOrWebhookKey(Key key) {
    return isInReservedFolder(key.text()) && !key.text().startsWith(BUCKET_MARKER_PREFIX);
  }

  /** Whether this key holds the state of a mirror, which the mirror rewrites with each step. */
  public static boolean isMirrorState(Key key) {
    return key.text().equals(MIRROR_STATE_NAME) || key.text().endsWith("/" + MIRROR_STATE_NAME);
  }
}
