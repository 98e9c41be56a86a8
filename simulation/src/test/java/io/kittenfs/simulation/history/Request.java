package io.kittenfs.simulation.history;

/** The request of a client for one key. */
public sealed interface Request {
  /**
   * Stores a value.
   *
   * @param value name for the bytes, which no other PUT of the key may have
   * @param condition of the write
   */
  record Put(String value, Condition condition) implements Request {
    @Override
    public String toString() {
      return "PUT " + value + condition;
    }
  }

  /**
   * Deletes the value.
   *
   * @param condition of the deletion
   */
  record Delete(Condition condition) implements Request {
    @Override
    public String toString() {
      return "DELETE" + condition;
    }
  }

  /** Reads the value. */
  record Get() implements Request {
    @Override
    public String toString() {
      return "GET";
    }
  }
}
