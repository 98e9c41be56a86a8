package io.kittenfs.simulation.history;

import java.util.Optional;

/** What a client learns from the response to its request, or from a missing response. */
public sealed interface Answer {
  /**
   * The value was stored.
   *
   * @param created whether there was no value before (201), rather than one that was replaced (200)
   * @param etag of the new value
   */
  record Stored(boolean created, String etag) implements Answer {
    @Override
    public String toString() {
      return (created ? "201 " : "200 ") + etag;
    }
  }

  /** The value was deleted (204). */
  record Deleted() implements Answer {
    @Override
    public String toString() {
      return "204";
    }
  }

  /**
   * The value of a read.
   *
   * @param value name under which the bytes were stored
   * @param etag of the value
   */
  record OpenValue(String value, String etag) implements Answer {
    @Override
    public String toString() {
      return "200 " + value + " " + etag;
    }
  }

  /** There is no value to read or delete (404). */
  record Missing() implements Answer {
    @Override
    public String toString() {
      return "404";
    }
  }

  /**
   * The condition did not hold (412).
   *
   * @param etag of the present value; empty if there is none
   */
  record ConditionFailed(Optional<String> etag) implements Answer {
    @Override
    public String toString() {
      return "412 " + etag.orElse("no value");
    }
  }

  /** The request certainly had no effect: 503, 507, or no connection at all. */
  record NothingDone() implements Answer {
    @Override
    public String toString() {
      return "nothing done";
    }
  }

  /**
   * The request may take effect at any time after its start, or never: 504, or the connection was
   * lost.
   */
  record Unknown() implements Answer {
    @Override
    public String toString() {
      return "unknown";
    }
  }
}
