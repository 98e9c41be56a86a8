package io.kittenfs.app.backup;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import io.kittenfs.wire.SavedSettings;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/**
 * {@link SavedSettings} as the master has sent them, also with members that this release does not
 * know.
 */
record SettingsDocument(@JsonValue Map<String, Object> members) {
  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  SettingsDocument {}

  /** Empty if this release cannot read them; the master then says why. */
  private Optional<SavedSettings> known() {
    try {
      return Optional.of(WireJson.read(WireJson.write(members), SavedSettings.class));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  boolean hasTokens() {
    return known().map(SavedSettings::sealedTokens).isPresent();
  }

  boolean isEmpty() {
    return known()
        .filter(
            it ->
                it.sealedTokens() == null
                    && it.publicFolders().read().isEmpty()
                    && it.publicFolders().list().isEmpty()
                    && it.lifecycleRules().isEmpty())
        .isPresent();
  }
}
