package io.kittenfs.keys;

/** The result of a put. Another node's answer is parsed only if the caller needs all of it. */
public interface WriteReceipt {
  /** The ETag, MD5 and version of the stored value. */
  ValueTags tags();

  /** The full result of the write, including the value's size and times. */
  WriteResult written();
}
