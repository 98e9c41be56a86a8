package io.kittenfs.app.minio;

/** Receives what an import cannot bring along unchanged. By default it ignores the notes. */
@FunctionalInterface
interface Findings {
  /** For a further walk over drives whose findings are known. */
  Findings IGNORED = (name, loss) -> {};

  /** Reports a loss that stops the import unless the operator has accepted its kind. */
  void lose(String name, Loss.Found loss);

  /** Reports a change that does not stop the import. */
  default void note(String name, String text) {}

  /** As {@link #note}, for a text that may apply to many objects. They share one line. */
  default void count(String name, String text) {}
}
