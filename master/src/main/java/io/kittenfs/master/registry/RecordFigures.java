package io.kittenfs.master.registry;

import io.kittenfs.log.Command;
import java.util.Map;

/**
 * Saves the last known figures (numbers of keys and bytes) of workers, by index; those of unknown
 * workers are dropped. The figures are not part of any {@link RegistrySnapshot}.
 */
record RecordFigures(Map<Integer, SavedFigures> figures) implements Command<Void> {}
