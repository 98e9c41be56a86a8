package io.kittenfs.legacy;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kittenfs.access.Credential;
import io.kittenfs.access.Credential.Kind;
import io.kittenfs.access.Session;
import io.kittenfs.api.internal.ApiJson;
import java.io.IOException;

/**
 * Reads a credential that may lack its kind: releases up to 1.3.0 store none, and drop it from the
 * credentials that they pass on.
 */
final class CredentialReader extends JsonDeserializer<Credential> {
  private final ObjectMapper mapper = ApiJson.builder().addModule(OldJson.accounts()).build();

  @Override
  public Credential deserialize(JsonParser in, DeserializationContext context) throws IOException {
    ObjectNode json = context.readValue(in, ObjectNode.class);
    if (!json.has("kind")) {
      json.put("kind", kindOf(json).wireName());
    }
    return mapper.treeToValue(json, Credential.class);
  }

  private static Kind kindOf(JsonNode credential) {
    String id = credential.path("id").asText();
    JsonNode account = credential.path("account");
    if (!credential.hasNonNull("sha256")) {
      return id.startsWith(Session.ACCESS_KEY_PREFIX) ? Kind.ENDED_SESSION : Kind.DELETED;
    }
    if (id.equals(Credential.ROOT_ID)) {
      return Kind.ROOT;
    }
    if (account.path("notes").has(AccountNotes.LINK)) {
      return Kind.LINK;
    }
    if (account.path("notes").has(AccountNotes.SUBJECT)) {
      return Kind.PERSON;
    }
    return credential.hasNonNull("keys") && !account.hasNonNull("parent") ? Kind.USER : Kind.TOKEN;
  }
}
