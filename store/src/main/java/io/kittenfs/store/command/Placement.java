package io.kittenfs.store.command;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.kittenfs.store.record.PutOutcome;

/** Where a {@link PutCommand} stores a value that comes from a backup or an import. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, include = JsonTypeInfo.As.WRAPPER_OBJECT)
@JsonSubTypes({
  @JsonSubTypes.Type(name = "object", value = SavedObject.class),
  @JsonSubTypes.Type(name = "version", value = SavedVersion.class),
  @JsonSubTypes.Type(name = "repair", value = Repair.class)
})
public sealed interface Placement permits SavedObject, SavedVersion, Repair {
  /** Stores the value of the command. */
  PutOutcome store(PutCommand put, StoreTransaction transaction);

  /** Whether storing the value may remove another one for good. */
  default boolean mayRemoveValues() {
    return true;
  }
}
