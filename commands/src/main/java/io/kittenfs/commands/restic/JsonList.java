package io.kittenfs.commands.restic;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.ObjectReader;
import com.google.common.io.ByteSource;
import io.kittenfs.commands.Sequence;
import java.io.IOException;

/** Reads the one long list in a JSON object, an element at a time. */
final class JsonList {
  private JsonList() {}

  static <T> void forEach(
      ByteSource json, String member, Class<T> type, Sequence.Visitor<? super T> visitor)
      throws IOException {
    ObjectReader elements = Repository.JSON.readerFor(type);
    try (JsonParser parser = Repository.JSON.createParser(json.openStream())) {
      parser.nextToken();
      for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
        if (parser.nextToken() == JsonToken.START_ARRAY && name.equals(member)) {
          while (parser.nextToken() != JsonToken.END_ARRAY) {
            visitor.visit(elements.<T>readValue(parser));
          }
        } else {
          parser.skipChildren();
        }
      }
    }
  }
}
