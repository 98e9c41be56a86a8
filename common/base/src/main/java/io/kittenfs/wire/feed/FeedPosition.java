package io.kittenfs.wire.feed;

/**
 * How far a consumer has read the changes of one slot.
 *
 * @param version the consumer has all changes up to this version, except for its backlog; {@link
 *     #NONE} until the owner has named one
 * @param backlog the consumer lacks changes above this version, which only a walk over all names
 *     finds; 0 if it lacks all present keys; {@link #NONE} without a backlog
 * @param after the last name of that walk; empty text before the first
 */
public record FeedPosition(long version, long backlog, String after) {
  /** No version. */
  public static final long NONE = -1;

  /** The position of a consumer that wants changes from now on. */
  public static final FeedPosition NOW = at(NONE);

  /** The position of a consumer that wants all present keys, and the changes from now on. */
  public static final FeedPosition START = new FeedPosition(NONE, 0, "");

  /** A position without a backlog. */
  public static FeedPosition at(long version) {
    return new FeedPosition(version, NONE, "");
  }

  public boolean isNew() {
    return version == NONE;
  }

  public boolean hasBacklog() {
    return backlog != NONE;
  }

  /** A copy with another version. */
  public FeedPosition withVersion(long newVersion) {
    return new FeedPosition(newVersion, backlog, after);
  }

  /**
   * The oldest version from which the consumer still needs changes. The store must still have its
   * records of the keys that were deleted after this version.
   */
  public long oldestNeededVersion() {
    return backlog > 0 ? backlog : version;
  }
}
