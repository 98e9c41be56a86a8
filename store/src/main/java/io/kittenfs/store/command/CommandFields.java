package io.kittenfs.store.command;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.dataformat.cbor.CBORGenerator;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import io.kittenfs.model.Key;
import io.kittenfs.model.KeyHash;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.VersionId;
import io.kittenfs.store.record.StoredRecord;
import io.kittenfs.store.value.BlobId;
import io.kittenfs.store.value.BlobValue;
import io.kittenfs.store.value.InlineValue;
import io.kittenfs.store.value.StagedValue;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Writes the components of commands as CBOR (RFC 8949), by their names. A component that is zero,
 * false or empty is left out. An unknown one is an error, because a copy that ignored it would
 * diverge from the others.
 */
final class CommandFields {
  private CommandFields() {}

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, include = JsonTypeInfo.As.WRAPPER_OBJECT)
  @JsonSubTypes({
    @JsonSubTypes.Type(name = "none", value = Precondition.None.class),
    @JsonSubTypes.Type(name = "absent", value = Precondition.Absent.class),
    @JsonSubTypes.Type(name = "present", value = Precondition.Present.class),
    @JsonSubTypes.Type(name = "matches", value = Precondition.Matches.class),
    @JsonSubTypes.Type(name = "scanned", value = Precondition.AsScanned.class)
  })
  private interface Conditions {}

  /** Unread tags are null, which is not the same as no tags. */
  private interface NullableTags {
    @JsonInclude(JsonInclude.Include.ALWAYS)
    @JsonSetter(nulls = Nulls.SET)
    String tags();
  }

  /** A value without the time when its blob was staged, which is checked before it is submitted. */
  private record Value(byte[] digest, ByteBuffer bytes, Optional<BlobId> blob, long blobSize) {
    static Value of(StagedValue value) {
      return switch (value) {
        case InlineValue it ->
            new Value(
                it.digest(),
                ByteBuffer.wrap(it.array(), it.offset(), it.length()),
                Optional.empty(),
                0);
        case BlobValue it -> new Value(it.digest(), null, Optional.of(it.id()), it.size());
      };
    }

    StagedValue staged() {
      return blob.isPresent()
          ? new BlobValue(blob.get(), blobSize, digest, 0)
          : new InlineValue(bytes.array(), 0, bytes.remaining(), digest);
    }
  }

  static ObjectMapper newMapper() {
    SimpleModule values = new SimpleModule();
    add(values, Key.class, String.class, Key::text, Key::of);
    add(values, KeyHash.class, byte[].class, KeyHash::bytes, KeyHash::ofBytes);
    add(values, BlobId.class, String.class, BlobId::hex, BlobId::new);
    add(values, VersionId.class, Long.class, VersionId::value, VersionId::new);
    add(values, Instant.class, Long.class, Instant::toEpochMilli, Instant::ofEpochMilli);
    add(values, Duration.class, Long.class, Duration::toMillis, Duration::ofMillis);
    add(values, StagedValue.class, Value.class, Value::of, Value::staged);
    add(values, StoredRecord.class, byte[].class, StoredRecord::encode, StoredRecord::decode);
    CBORMapper.Builder builder = CBORMapper.builder();
    for (Class<?> type : List.of(String.class, byte[].class, List.class, Map.class)) {
      builder.withConfigOverride(
          type, it -> it.setSetterInfo(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY)));
    }
    return builder
        .addModules(new Jdk8Module(), values)
        .addMixIn(Precondition.class, Conditions.class)
        .addMixIn(Precondition.AsScanned.class, NullableTags.class)
        .defaultPropertyInclusion(
            JsonInclude.Value.construct(
                JsonInclude.Include.NON_DEFAULT, JsonInclude.Include.ALWAYS))
        .disable(MapperFeature.AUTO_DETECT_IS_GETTERS)
        .disable(SerializationFeature.FAIL_ON_EMPTY_BEANS)
        .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
        .enable(CBORGenerator.Feature.LENIENT_UTF_ENCODING)
        .build();
  }

  /** Makes the module write a type as a plainer one. */
  private static <T, P> void add(
      SimpleModule module,
      Class<T> type,
      Class<P> plain,
      Function<T, P> toPlain,
      Function<P, T> fromPlain) {
    module.addSerializer(
        type,
        new JsonSerializer<T>() {
          @Override
          public void serialize(T value, JsonGenerator out, SerializerProvider provider)
              throws IOException {
            provider.defaultSerializeValue(toPlain.apply(value), out);
          }
        });
    module.addDeserializer(
        type,
        new JsonDeserializer<T>() {
          @Override
          public T deserialize(JsonParser in, DeserializationContext context) throws IOException {
            return fromPlain.apply(context.readValue(in, plain));
          }
        });
  }
}
