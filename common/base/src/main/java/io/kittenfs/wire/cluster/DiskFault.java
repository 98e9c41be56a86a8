package io.kittenfs.wire.cluster;

import io.kittenfs.text.WireName;
import java.util.Objects;

/**
 * What keeps a worker from using its disk. Each worker reports the faults of all disks in its
 * process, since the worker of a bad disk may not run. Immutable.
 *
 * @param worker its index; null if it has none
 * @param directory as the operator has named it
 * @param detail further sentences; may be empty
 * @param hasOthers whether its server has further disks
 */
public record DiskFault(
    Integer worker, String directory, Cause cause, String detail, boolean hasOthers) {
  /** Checks what arrives from other nodes. */
  public DiskFault {
    Objects.requireNonNull(directory, "directory");
    Objects.requireNonNull(cause, "cause");
    Objects.requireNonNull(detail, "detail");
  }

  /** The kinds of faults, each with the remedy that keeps all data. */
  public enum Cause implements WireName {
    MISSING("is missing, so nothing is written there", "Mount it again; it then serves by itself."),
    READ_ONLY("is read-only", "Repair its file system, and mount it for writing."),
    FULL("has no space left", "Remove files of other programs there, or enlarge it."),
    NO_INODES(
        "has no inodes left, so it takes no further files",
        "Remove files of other programs there, or enlarge it."),
    FAILED(
        "returns errors",
        "Check its cable and the kernel's log, repair its file system, and mount it again."),
    FROZEN(
        "does not answer",
        "If its file system was frozen, as for a snapshot, thaw it. Otherwise check its cable and the kernel's log."),
    OPENING("is still opening", "Wait; it serves when it is open."),
    REFUSED("is not used", "Correct that, or put the files back from a copy of the disk."),
    REPLACED("was replaced by a new one", "");

    private final String text;
    private final String remedy;

    Cause(String text, String remedy) {
      this.text = text;
      this.remedy = remedy;
    }

    /**
     * The fault as the predicate of a sentence whose subject is the disk, such as "is read-only".
     */
    public String text() {
      return text;
    }

    /** Whether deleting data helps. */
    public boolean lacksRoom() {
      return this == FULL || this == NO_INODES;
    }
  }

  /** Names the directory and the cause. */
  public String text() {
    return "The disk %s%s %s. %s"
        .formatted(directory, worker == null ? "" : " (number " + worker + ")", cause.text, detail)
        .strip();
  }

  /** The remedies that lose nothing, and need no other node. */
  public String remedy() {
    return cause.remedy
        + (cause.lacksRoom() || cause == Cause.READ_ONLY || cause == Cause.FAILED
            ? " Or stop KittenFS, copy the disk to a new one with `cp -a`, and mount that in its place."
            : "");
  }
}
