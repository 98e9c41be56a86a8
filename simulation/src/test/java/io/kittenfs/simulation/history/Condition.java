package io.kittenfs.simulation.history;

/** The condition of a write. */
public sealed interface Condition {
  /** No condition. */
  record Always() implements Condition {
    @Override
    public String toString() {
      return "";
    }
  }

  /** The write requires that there is no value, as with {@code If-None-Match: *}. */
  record Absent() implements Condition {
    @Override
    public String toString() {
      return " If-None-Match *";
    }
  }

  /**
   * The write requires the value with this ETag, as with {@code If-Match}.
   *
   * @param etag as the server returned it, including the quotes
   */
  record Matches(String etag) implements Condition {
    @Override
    public String toString() {
      return " If-Match " + etag;
    }
  }
}
