package io.kittenfs.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import java.io.IOException;
import java.util.Optional;

/**
 * The new state of a key.
 *
 * @param value empty if the key was deleted, or has expired
 */
@JsonDeserialize(using = Change.Reader.class)
public record Change(String key, Optional<ListingEntry> value, boolean expired) {
  record Removal(
      String key, boolean deleted, @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean expired) {}

  @JsonValue
  Object json() {
    return value.isPresent() ? value.get() : new Removal(key, true, expired);
  }

  static final class Reader extends JsonDeserializer<Change> {
    @Override
    public Change deserialize(JsonParser in, DeserializationContext context) throws IOException {
      JsonNode change = context.readTree(in);
      return new Change(
          change.required("key").asText(),
          change.has("deleted")
              ? Optional.empty()
              : Optional.of(context.readTreeAsValue(change, ListingEntry.class)),
          change.has("expired"));
    }
  }
}
