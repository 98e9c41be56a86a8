package io.kittenfs.legacy;

import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.kittenfs.access.Account;
import io.kittenfs.access.Credential;
import io.kittenfs.model.bucket.ClusterSettings;

/** Adds the translations of this package to a mapper. */
public final class OldJson {
  @JsonSerialize(converter = AccountNotes.Writer.class)
  @JsonDeserialize(converter = AccountNotes.Reader.class)
  private interface OfAccount {}

  @JsonSerialize(converter = SettingsJson.Writer.class)
  @JsonDeserialize(converter = SettingsJson.Reader.class)
  private interface OfSettings {}

  private OldJson() {}

  /** All translations. */
  public static SimpleModule module() {
    return accounts()
        .setMixInAnnotation(ClusterSettings.class, OfSettings.class)
        .addDeserializer(Credential.class, new CredentialReader());
  }

  static SimpleModule accounts() {
    return new SimpleModule().setMixInAnnotation(Account.class, OfAccount.class);
  }
}
