package io.kittenfs.model;

/** The keys in which KittenFS keeps its internal state, beside the keys of users. */
public final class InternalKeys {
  /** The prefix of the keys that mark buckets. */
  public static final String BUCKETS = PartKey.PREFIX + "buckets/";

  /** The prefix of what the masters remember about webhooks. */
  public static final String EVENT_NOTES = PartKey.PREFIX + "events/";

  /**
   * The name of the object in which a mirror records its progress, inside the destination folder.
   */
  public static final String MIRROR_STATE = ".kittenfs-mirror";

  private InternalKeys() {}

  /**
   * Whether this is an internal key that holds the description, a part or the result of a multipart
   * upload, or a master's note about a webhook.
   */
  public static boolean isUploadOrWebhookKey(Key key) {
    return key.text().startsWith(PartKey.PREFIX) && !key.text().startsWith(BUCKETS);
  }

  /** Whether this key holds the state of a mirror, which the mirror rewrites with each step. */
  public static boolean isMirrorState(Key key) {
    return key.text().equals(MIRROR_STATE) || key.text().endsWith("/" + MIRROR_STATE);
  }
}
