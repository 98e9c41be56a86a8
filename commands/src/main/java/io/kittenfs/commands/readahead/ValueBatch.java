package io.kittenfs.commands.readahead;

import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.hash.Hashing;
import io.kittenfs.api.internal.ApiJson;
import io.kittenfs.client.Body;
import io.kittenfs.client.Value;
import io.kittenfs.client.internal.Call;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.model.Metadata;
import io.kittenfs.wire.KvProtocol;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Keys whose present values are read in one request. Used by one thread at a time. */
final class ValueBatch {
  static final int MAX_KEYS = 250;

  private static final int MAX_BYTES = 1 << 20;
  private static final ObjectMapper JSON = ApiJson.builder().build();

  private final List<String> names = new ArrayList<>();
  private long listedBytes;

  private record Line(String get) {}

  private record Answer(String key, Map<String, String> headers, String value, byte[] base64) {
    /** Empty if the line has failed, or its bytes are not the stored ones. */
    Optional<Value> checkedValue() {
      byte[] bytes = value == null ? base64 : value.getBytes(StandardCharsets.UTF_8);
      if (headers == null || bytes == null || bytes.length > ReadAhead.SMALL_BYTES) {
        return Optional.empty();
      }
      String digest = Metadata.reprDigestOf(Hashing.sha256().hashBytes(bytes));
      return Optional.<Value>of(new ReceivedValue(headers, bytes))
          .filter(it -> it.header("Repr-Digest").equals(Optional.of(digest)));
    }
  }

  void add(String key, long listedSize) {
    names.add(key);
    listedBytes += listedSize;
  }

  boolean isFull() {
    return names.size() == MAX_KEYS || listedBytes >= MAX_BYTES;
  }

  /**
   * Returns the values that have arrived whole, by their keys. A GET for each of the others finds
   * out what is wrong.
   */
  Map<String, Value> read(RemoteKeys keys) {
    Map<String, Value> values = new HashMap<>();
    try (InputStream response = keys.streamOnce(request());
        MappingIterator<Answer> answers = JSON.readerFor(Answer.class).readValues(response)) {
      while (answers.hasNextValue()) {
        Answer answer = answers.nextValue();
        answer.checkedValue().ifPresent(value -> values.put(answer.key(), value));
      }
    } catch (IOException e) {
      // The GETs meet the same failure, if it lasts.
    }
    return values;
  }

  private Call request() throws IOException {
    ByteArrayOutputStream lines = new ByteArrayOutputStream();
    for (String key : names) {
      lines.write(JSON.writeValueAsBytes(new Line(key)));
      lines.write('\n');
    }
    return Call.of("POST", "/kv:batch")
        .with(KvProtocol.DETAILS_PARAMETER, true)
        .withBody(Body.of(lines.toByteArray()));
  }
}
