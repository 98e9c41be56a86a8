package io.kittenfs.keys;

/** The result of a put. Another node's answer is parsed only if the caller needs all of it. */
public interface WriteReceipt {
  /** What identifies the value. */
  ValueTags tags();

  /** All that is known of the value. */
  WriteResult written();
}
