package io.kittenfs.http.access;

/** The rights that a route needs if the cluster has a secret. */
public enum Access {
  /** None: the route is open without credentials. */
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
   * The same for one key, or a URL that was signed for it: {@link UrlSignature}. None for reading a
   * public key.
   */
  PER_KEY_OR_SIGNED,

  /** As {@link #PER_KEY} for a list; none for a prefix that anybody may list. */
  PER_LIST,
  /**
   * The right to read all keys with the prefix, or a URL signed for that. None if anybody may both
   * list and read them.
   */
  PER_FOLDER,
  /** All rights. */
  ADMINS
}
