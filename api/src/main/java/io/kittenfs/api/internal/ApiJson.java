package io.kittenfs.api.internal;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.function.Function;

/** The JSON of the API: names in snake_case, times in ISO 8601. Unknown members are ignored. */
public final class ApiJson {
  private ApiJson() {}

  /** Begins a mapper for this format. */
  public static JsonMapper.Builder builder() {
    return JsonMapper.builder()
        .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
        .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
        .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
        .addModule(
            new SimpleModule("kittenfs-api")
                .addSerializer(Instant.class, ToStringSerializer.instance)
                .addDeserializer(
                    Instant.class, new TimeReader<>(Instant.class, Instant::parse, "timestamp"))
                .addSerializer(LocalDate.class, ToStringSerializer.instance)
                .addDeserializer(
                    LocalDate.class, new TimeReader<>(LocalDate.class, LocalDate::parse, "date")));
  }

  private static final class TimeReader<T> extends JsonDeserializer<T> {
    private final Class<T> type;
    private final Function<String, T> parser;
    private final String typeName;

    TimeReader(Class<T> type, Function<String, T> parser, String typeName) {
      this.type = type;
      this.parser = parser;
      this.typeName = typeName;
    }

    @Override
    public Class<T> handledType() {
      return type;
    }

    @Override
    public T deserialize(JsonParser in, DeserializationContext context) throws IOException {
      String text = in.getValueAsString();
      try {
        return parser.apply(text == null ? "" : text);
      } catch (DateTimeException e) {
        throw context.weirdStringException(text, type, "not an ISO-8601 " + typeName);
      }
    }
  }
}
