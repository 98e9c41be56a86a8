package io.kittenfs.app.imports;

/** Receives what an import cannot transfer unchanged. By default it ignores the notes. */
@FunctionalInterface
public interface Findings {
  /** Ignores everything, for a further walk over drives whose findings were already reported. */
  Findings IGNORED = (name, loss) -> {};

  /** Reports a loss that stops the import unless the operator has accepted its kind. */
  void reportLoss(String subject, Loss.LossException loss);

  /** Reports a change that does not stop the import. */
  default void note(String subject, String text) {}

  /**
   * Reports a change that does not stop the import, like {@link #note}, but that may apply to many
   * objects. All reports with the same text are printed as one line with a count.
   */
  default void noteGrouped(String subject, String text) {}
}
