package io.kittenfs.wire;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.PrefixRules;
import io.kittenfs.model.PublicPrefixes;
import java.util.List;
import java.util.Objects;

/**
 * The settings of a cluster. Backups contain this, so every later release must read it.
 *
 * @param sealedTokens the tokens as JSON, sealed by the secret; omitted without tokens
 */
public record SavedSettings(
    @JsonInclude(JsonInclude.Include.NON_NULL) byte[] sealedTokens,
    PublicPrefixes publicFolders,
    List<PrefixRules.Expiry> lifecycleRules) {
  public SavedSettings {
    Objects.requireNonNull(publicFolders, "public_folders");
    for (PrefixRules.Expiry rule : lifecycleRules) {
      if (rule.prefix() == null || !rule.prefix().contains("/") || rule.days() < 1) {
        throw KittenException.invalid("A lifecycle rule needs a folder, and at least one day.");
      }
    }
  }
}
