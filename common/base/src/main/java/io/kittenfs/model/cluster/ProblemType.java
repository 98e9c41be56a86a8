package io.kittenfs.model.cluster;

import com.google.common.base.Ascii;
import java.util.stream.Stream;

/**
 * The types of problems that a store reports. Each has an entry in {@code docs/problems.md} and in
 * the table of tests; {@code ProblemTypesTest} checks that.
 */
public enum ProblemType {
  NOT_READY(Kind.FAULT_IF_LASTING),
  NO_MASTER(Kind.FAULT_IF_LASTING),
  STANDBY_DOWN(Kind.FAULT_IF_LASTING),
  FLAGS_DIFFER(Kind.FAULT),
  OTHER_CLUSTER(Kind.FAULT),
  MASTER_CLOSED(Kind.FAULT),
  MASTER_DISK(Kind.FAULT),
  REGISTRY_LOST(Kind.FAULT),

  WORKER_DOWN(Kind.FAULT),
  WORKER_UNREACHABLE(Kind.FAULT),
  LINK_DOWN(Kind.FAULT),
  STORE_CLOSED(Kind.FAULT_IF_LASTING),
  CERTIFICATE_ENDS(Kind.FAULT),
  VERSIONS_DIFFER(Kind.FAULT),

  DISK_MISSING(Kind.FAULT),
  DISK_READ_ONLY(Kind.FAULT),
  DISK_FULL(Kind.FAULT),
  DISK_NO_INODES(Kind.FAULT),
  DISK_FAILED(Kind.FAULT),
  DISK_FROZEN(Kind.FAULT),
  DISK_OPENING(Kind.FAULT),
  DISK_REFUSED(Kind.FAULT),
  DISK_REPLACED(Kind.FAULT),
  DISK_SLOW(Kind.FAULT),
  DISK_NEARLY_FULL(Kind.FAULT),
  SLOTS_LOST(Kind.FAULT),
  VALUES_DAMAGED(Kind.FAULT),

  COPIES_MISSING(Kind.FAULT_IF_LASTING),
  COPIES_STOPPED(Kind.FAULT),
  COPIES_STALLED(Kind.FAULT),
  COPIES_DIFFER(Kind.FAULT),
  COPY_DIVERGED(Kind.FAULT),
  COPIES_SHARE_ZONE(Kind.FAULT),

  CLOCK_APART(Kind.FAULT),
  CLOCK_WENT_AHEAD(Kind.FAULT),
  CLOCK_WENT_BACK(Kind.FAULT),
  CLOCK_JUMPED(Kind.FAULT),
  TIME_UNCONFIRMED(Kind.FAULT),

  OVERLOADED(Kind.FAULT),
  BUCKET_NEARLY_FULL(Kind.FAULT),
  EVENTS_STUCK(Kind.FAULT),
  EVENTS_LOST(Kind.FAULT),
  IMPORT_UNPROVED(Kind.FAULT),
  BACKUP_FAILED(Kind.FAULT),
  BACKUP_LATE(Kind.FAULT),
  BACKUP_INCOMPLETE(Kind.FAULT),
  BACKUP_DAMAGED(Kind.FAULT),
  BACKUP_REMOVAL_STOPPED(Kind.FAULT),

  LOCK_WITHOUT_QUOTA(Kind.WARNING),
  PUBLIC_UPLOADS(Kind.WARNING),
  NO_READ_EVENTS(Kind.WARNING),
  MINIO_FILES(Kind.WARNING);

  private enum Kind {
    FAULT,
    FAULT_IF_LASTING,
    WARNING
  }

  private final Kind kind;

  ProblemType(Kind kind) {
    this.kind = kind;
  }

  /** Its name in JSON, events and metrics, such as {@code worker-down}. */
  public String wireName() {
    return Ascii.toLowerCase(name()).replace('_', '-');
  }

  /** Whether this type is only a risk. Every other type needs a person, and fires an alert. */
  public boolean isWarning() {
    return kind == Kind.WARNING;
  }

  /**
   * Whether the type with this name is a warning. An unknown name, which an upgraded node may send,
   * is no warning.
   */
  public static boolean isWarning(String wireName) {
    return Stream.of(values()).anyMatch(it -> it.isWarning() && it.wireName().equals(wireName));
  }

  /** Whether a normal start, stop or election also causes this problem, for a few seconds. */
  public boolean mayBeTransient() {
    return kind == Kind.FAULT_IF_LASTING;
  }
}
