package io.kittenfs.access;

import com.google.common.base.CaseFormat;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import io.kittenfs.text.WireName;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What a grant can allow, by its name in AWS's policies. Each belongs to one {@link Verb}. */
public enum Action {
  GET_OBJECT,
  GET_OBJECT_VERSION,
  GET_OBJECT_ATTRIBUTES,
  GET_OBJECT_TAGGING,
  GET_OBJECT_RETENTION,
  GET_OBJECT_LEGAL_HOLD,
  LIST_MULTIPART_UPLOAD_PARTS,
  PUT_OBJECT,
  PUT_OBJECT_TAGGING,
  DELETE_OBJECT_TAGGING,
  PUT_OBJECT_RETENTION,
  PUT_OBJECT_LEGAL_HOLD,
  ABORT_MULTIPART_UPLOAD,
  DELETE_OBJECT,
  DELETE_OBJECT_VERSION,

  // From here on, the resource is a bucket.
  LIST_BUCKET,
  LIST_BUCKET_VERSIONS,
  LIST_BUCKET_MULTIPART_UPLOADS,
  LIST_ALL_MY_BUCKETS,
  GET_BUCKET_LOCATION,
  CREATE_BUCKET,
  DELETE_BUCKET,
  GET_BUCKET_CORS,
  PUT_BUCKET_CORS,
  DELETE_BUCKET_CORS,
  GET_BUCKET_TAGGING,
  PUT_BUCKET_TAGGING,
  GET_BUCKET_VERSIONING,
  PUT_BUCKET_VERSIONING,
  LISTEN_BUCKET_NOTIFICATION,
  GET_BUCKET_NOTIFICATION,
  PUT_BUCKET_NOTIFICATION,
  GET_ENCRYPTION_CONFIGURATION,
  PUT_ENCRYPTION_CONFIGURATION,
  GET_REPLICATION_CONFIGURATION,
  PUT_REPLICATION_CONFIGURATION,
  GET_LIFECYCLE_CONFIGURATION,
  GET_BUCKET_OBJECT_LOCK_CONFIGURATION,
  /**
   * Allows reading the bucket policy. As in MinIO, it also allows reading ACLs and the bucket
   * settings whose values are fixed in KittenFS.
   */
  GET_BUCKET_POLICY,
  /**
   * Allows only requests that put ACLs, or bucket settings whose values are fixed in KittenFS.
   * Putting a bucket policy itself needs the admin right.
   */
  PUT_BUCKET_POLICY;

  /** The four groups of actions with which people write grants. */
  public enum Verb implements WireName {
    LIST,
    GET,
    PUT,
    DELETE;

    /** Whether the actions of this verb only read. */
    public boolean reads() {
      return this == LIST || this == GET;
    }
  }

  /** The verb that includes this action. */
  public Verb verb() {
    return switch (this) {
      case DELETE_OBJECT, DELETE_OBJECT_VERSION, DELETE_BUCKET -> Verb.DELETE;
      default ->
          name().startsWith("LIST") ? Verb.LIST : name().startsWith("GET") ? Verb.GET : Verb.PUT;
    };
  }

  /** Whether its resource is an object. */
  public boolean appliesToObject() {
    return compareTo(LIST_BUCKET) < 0;
  }

  /** Whether it lists the keys with a prefix. */
  public boolean isList() {
    return name().startsWith("LIST_BUCKET");
  }

  /** Its name in a policy, such as {@code s3:GetObject}. */
  public String text() {
    return "s3:" + CaseFormat.UPPER_UNDERSCORE.to(CaseFormat.UPPER_CAMEL, name());
  }

  /** All actions that meet a condition. */
  public static ImmutableSet<Action> all(Predicate<Action> condition) {
    return Stream.of(values()).filter(condition).collect(Sets.toImmutableEnumSet());
  }
}
