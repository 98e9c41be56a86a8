package io.kittenfs.store.command;

/** Makes all later commands use {@link ValueRows}. Records that exist stay as they are. */
public record BeginValueRowsCommand() implements StoreCommand<Void> {
  @Override
  public Void apply(StoreTransaction transaction) {
    transaction.valueRows().begin();
    return null;
  }
}
