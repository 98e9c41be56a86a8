package io.kittenfs.access.http;

/**
 * Who may use a route if the cluster has a secret. Each route declares one of these, and its path
 * plays no part in the decision. {@link KeyActions} says which actions a request for keys needs.
 */
public enum Access {
  /** No right is needed: the route is open without credentials. */
  EVERYBODY,
  /** The right to read any keys: the route shows the state of the cluster, but no key. */
  READERS,
  /** Any token: the route itself checks its rights. */
  KNOWN,
  /**
   * The right for the keys that the request names: to read them for GET and HEAD, to write them for
   * every other method.
   */
  PER_KEY,
  /**
   * For one key: needs the right for that key, as {@link #PER_KEY} does, or a URL that was signed
   * for the key (see {@link UrlSignature}). Reading a public key needs no right.
   */
  PER_KEY_OR_SIGNED,
  /**
   * For routes that store data which no quota counts, such as node-local keys. Needs the same
   * rights as {@link #PER_KEY}; in a bucket with a quota, it needs the right to write all keys.
   */
  PER_UNCOUNTED_KEY,
  /**
   * Needs the same rights as {@link #PER_KEY}, and refuses keys in a view of a bucket at a past
   * time.
   */
  PER_PRESENT_KEY,
  /**
   * For routes that access former values. Needs the same rights as {@link #PER_PRESENT_KEY}, and
   * {@link HistoryAccess} also checks that the values are not those of a deleted bucket of the same
   * name.
   */
  PER_HISTORY,
  /**
   * For listings: needs the right to list the prefix, checked as for {@link #PER_KEY}. A prefix
   * that anybody may list needs no right.
   */
  PER_LIST,
  /**
   * The right to read all keys with the prefix, or a URL that was signed for the prefix. No right
   * is needed if anybody may both list and read these keys.
   */
  PER_FOLDER,
  /** The right to list and read all keys with the prefix, for following their changes. */
  PER_FEED,
  /** The right to delete all keys with the prefix. */
  PER_FOLDER_DELETION,
  /** The right to put the key, for each step of an upload in parts. */
  PER_UPLOAD,
  /**
   * Needs the admin right, and refuses the temporary credentials of a session, because the route
   * may issue credentials that would outlast the session.
   */
  ADMINS,
  /** Needs the admin right, and also accepts the temporary credentials of an admin's session. */
  ADMINS_AND_THEIR_SESSIONS,
  /**
   * As {@link #ADMINS}, for a route with which a sender could pose as a node, or make the master
   * forget where data is. While any bucket has object lock, changes through such a route need the
   * cluster's secret, unless the route is for a key.
   */
  NODES;

  /** Whether only admins may use the route. */
  public boolean needsAdmin() {
    return this == ADMINS || this == ADMINS_AND_THEIR_SESSIONS || this == NODES;
  }

  /**
   * Whether the route refuses views of a bucket at a past time. The feed and the list of versions
   * of such a view would be empty.
   */
  boolean refusesPastBuckets() {
    return this == PER_PRESENT_KEY
        || this == PER_HISTORY
        || this == PER_FEED
        || this == PER_FOLDER_DELETION;
  }

  /** Whether the route can hold what it deletes or replaces, as the right safe_write demands. */
  boolean canHoldFormerValues() {
    return this == PER_KEY_OR_SIGNED || this == PER_FOLDER_DELETION || this == PER_UPLOAD;
  }
}
