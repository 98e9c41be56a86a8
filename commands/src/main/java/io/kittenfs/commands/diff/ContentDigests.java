package io.kittenfs.commands.diff;

/**
 * The digests of a content, in hex. An unknown one is null.
 *
 * @param md5 may be the ETag of an encrypted object, which only looks like an MD5. So it can prove
 *     that two contents are equal, but not that they differ
 * @param partsMd5 the ETag of an upload in parts. It depends on their sizes, and travels unchecked
 *     with a copy. So it proves nothing, and only helps to pair old versions
 */
record ContentDigests(String sha256, String md5, String partsMd5) {
  static final ContentDigests NONE = new ContentDigests(null, null, null);

  /** Whether these and other digests suffice to tell whether two contents are equal. */
  boolean decide(ContentDigests other) {
    return (sha256 != null && other.sha256 != null) || (md5 != null && md5.equals(other.md5));
  }

  /** Whether the best digest that both have differs. If they {@link #decide}, that is a proof. */
  boolean suggestDifference(ContentDigests other) {
    if (sha256 != null && other.sha256 != null) {
      return !sha256.equals(other.sha256);
    }
    if (md5 != null && other.md5 != null) {
      return !md5.equals(other.md5);
    }
    return partsMd5 != null && other.partsMd5 != null && !partsMd5.equals(other.partsMd5);
  }
}
