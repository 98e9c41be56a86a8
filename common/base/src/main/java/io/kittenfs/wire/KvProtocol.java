package io.kittenfs.wire;

/** The routes, parameters and header fields of requests about cluster keys. */
public final class KvProtocol {
  /** Route on which owners accept requests about values from other nodes. */
  public static final String VALUES_ROUTE = "/local/kv";

  /**
   * Route on which a key's owner serves other nodes the key's held value, which a safe_write token
   * has deleted or replaced.
   */
  public static final String HELD_VALUES_ROUTE = "/local/held";

  /** Route on which an owner accepts a batch of operations on keys from another node. */
  public static final String MANY_VALUES_ROUTE = "/local/many";

  /**
   * Parameter of {@link #MANY_VALUES_ROUTE}: the operations are puts of different clients. Each
   * gets its full result, and one that would delay the others is refused.
   */
  public static final String SHARED_PARAMETER = "shared";

  /** Route on which an owner lists its unfinished multipart uploads for other nodes. */
  public static final String UPLOADS_ROUTE = "/local/uploads";

  /**
   * Route that applies a bucket's default object lock to the objects that were stored before the
   * lock was enabled.
   */
  public static final String APPLY_DEFAULT_LOCK_ROUTE = "/kv:protect";

  /** Header field of the response to an undo: the key still holds an older value. */
  public static final String OLDER_HELD_HEADER = "Kitten-Older-Held";

  /** Header field in place of the tags of a value, for a reader who may not see them. */
  public static final String TAGS_WITHHELD_HEADER = "Kitten-Tags-Withheld";

  /** Header field for a reader who may not see the retention or the legal hold of a value. */
  public static final String LOCK_WITHHELD_HEADER = "Kitten-Lock-Withheld";

  /** Asks for all that a backup needs to know of each value, in a list of versions or a batch. */
  public static final String DETAILS_PARAMETER = "details";

  /**
   * Header field of the response to HEAD if a lifecycle rule deletes the value before its own
   * expiry: {@code at=TIME&rule=ID}, as a query string.
   */
  public static final String RULE_EXPIRY_HEADER = "Kitten-Rule-Expiry";

  /** Route on which owners report to other nodes what they know of a key. */
  public static final String EXPLAIN_ROUTE = "/local/explain";

  /** Parameter of lists and reports: the id of the replicated group that is meant. */
  public static final String GROUP_PARAMETER = "group";

  /** Parameter of a read: {@link #STALE_CONSISTENCY} if any copy may answer it. */
  public static final String CONSISTENCY_PARAMETER = "consistency";

  /** The value of {@link #CONSISTENCY_PARAMETER} for a read that any copy may answer. */
  public static final String STALE_CONSISTENCY = "stale";

  /** Parameter of a read that any copy may answer: how old the answer may be. */
  public static final String MAX_STALE_PARAMETER = "max_stale";

  /** Header field of the response to a stale read: the index of the worker whose copy answered. */
  public static final String ANSWERING_COPY_HEADER = "Kitten-Copy";

  /**
   * Header field of the response to a stale read: how old the answer is at most, in milliseconds.
   */
  public static final String STALENESS_HEADER = "Kitten-Staleness-Ms";

  /** Header field of a write by which a repeated request is recognised. */
  public static final String IDEMPOTENCY_KEY_HEADER = "Idempotency-Key";

  /** Parameter of a PUT between nodes whose body is a list of {@link ValuePart}s. */
  public static final String JOIN_PARTS_PARAMETER = "joined";

  /** The flag of a PUT between nodes that may exceed the quota as far as an undo may. */
  public static final String OVERDRAW_PARAMETER = "overdraw";

  /** The route that moves one object, or plans a move in a dry run. */
  public static final String MOVE_ROUTE = "/kv:move";

  /** Parameter of a deletion: whether the value is deleted at once, instead of kept for a while. */
  public static final String DELETE_FOREVER_PARAMETER = "forever";

  /** Parameter of a PATCH between nodes that brings back a deleted or replaced value. */
  public static final String UNDO_PARAMETER = "undo";

  /** Parameter of a write between nodes: whether the value that it deletes or replaces is held. */
  public static final String HOLD_PARAMETER = "hold";

  /** Parameter of a deletion that removes only held values. */
  public static final String HELD_PARAMETER = "held";

  /** Makes a list leave out the keys of disks that do not answer, instead of failing. */
  public static final String PARTIAL_PARAMETER = "partial";

  /** Header field of a request for a list: how many bytes the keys of its page may take. */
  public static final String PAGE_BYTES_HEADER = "Kitten-Page-Bytes";

  /** Header field of a PUT whose body is the value as it is, with any type. */
  public static final String RAW_BODY_HEADER = "Kitten-Body";

  /** Header field between nodes: an {@link io.kittenfs.model.IdempotencyKey#fingerprint}. */
  public static final String REQUEST_FINGERPRINT_HEADER = "Kitten-Fingerprint";

  /** Parameter of a write: the time to live. */
  public static final String TTL_PARAMETER = "ttl";

  /** Parameter of a PUT: when the value was last changed. */
  public static final String MODIFIED_AT_PARAMETER = "modified_at";

  /** Parameter of a PUT: when the key expires. */
  public static final String EXPIRES_AT_PARAMETER = "expires_at";

  /**
   * Header field of a response that confirms that {@code ?wait=} was understood; its value is the
   * time of the wait in milliseconds.
   */
  public static final String WAITED_HEADER = "Kitten-Wait-Ms";

  /** The path of the list of buckets. */
  public static final String BUCKETS_ROUTE = "/kv:buckets";

  /** The path of the feed of changes. */
  public static final String CHANGES_ROUTE = "/kv:changes";

  /**
   * Header field of a read from another node: asks the owner to leave out the bytes of a large
   * value.
   */
  public static final String OMIT_LARGE_VALUE_HEADER = "Kitten-Omit-Large";

  /**
   * Header field of the response to {@link #OMIT_LARGE_VALUE_HEADER}: how many bytes were left out.
   */
  public static final String OMITTED_BYTES_HEADER = "Kitten-Omitted";

  /** The path of the histories of keys. */
  public static final String VERSIONS_ROUTE = "/kv:versions";

  /** Route on which an owner accepts requests from other nodes about one version of a key. */
  public static final String LOCAL_VERSIONS_ROUTE = "/local/versions";

  /** Route on which an owner lists the histories of its keys for other nodes. */
  public static final String HISTORIES_ROUTE = "/local/histories";

  /** Parameter with the id of a version. */
  public static final String VERSION_PARAMETER = "version";

  /** The lock that a PATCH gives a version. */
  public static final String LOCK_PARAMETER = "lock";

  /** Makes a PATCH destroy a version. */
  public static final String REMOVE_PARAMETER = "remove";

  /** Header field of a response with the id of the version that was read, stored or removed. */
  public static final String VERSION_ID_HEADER = "Kitten-Version";

  /** Header field between nodes: the version in {@link #VERSION_ID_HEADER} is a delete marker. */
  public static final String DELETE_MARKER_HEADER = "Kitten-Delete-Marker";

  /** Header field with any text that is the same for all requests of one deletion. */
  public static final String DELETION_HEADER = "Kitten-Deletion";

  /** Header field between nodes: names the token that a write comes from. */
  public static final String AUTHOR_HEADER = "Kitten-Author";

  /** Header field between nodes: the name of an {@link io.kittenfs.model.event.EventType}. */
  public static final String EVENT_TYPE_HEADER = "Kitten-Event";

  /** Header field between nodes: asks for a {@code 102 Processing} as a sign of progress. */
  public static final String REPORT_PROGRESS_HEADER = "Kitten-Report-Progress";

  /**
   * Route that asks an owner to copy a value from its own disks. The body is a {@link
   * io.kittenfs.model.ValueSource.Copied}. The response is 404 if the owner does not have the
   * source value.
   */
  public static final String COPIES_ROUTE = "/local/copies";

  /**
   * Header field of a PUT between nodes that says where a worker saved the value while forwarding
   * it: the worker's uuid, a slash, and the name of the file.
   */
  public static final String RELAYED_HEADER = "Kitten-Relayed";

  /** The route at which the console uploads in parts. */
  public static final String CONSOLE_UPLOADS_ROUTE = "/ui/uploads";

  /**
   * The parameter with which the console has a value sent under another type: {@code pdf} to show
   * it in a frame, and {@code bytes} to save it without an added extension.
   */
  public static final String CONSOLE_TYPE_PARAMETER = "kitten-console-as";

  private KvProtocol() {}
}
