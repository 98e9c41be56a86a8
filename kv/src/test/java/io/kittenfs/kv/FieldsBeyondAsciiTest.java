package io.kittenfs.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.model.Key;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.store.PutRequest;
import io.kittenfs.store.blob.ValueWriter;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The oldest stores have header fields beyond ASCII, which come back as they were. */
class FieldsBeyondAsciiTest {
  @TempDir Path directory;

  @Test
  void comeBackAsTheyWere() throws Exception {
    String type = "text/plain; name=Grüße";
    try (TestNode node = TestNode.start(directory);
        ValueWriter writer = node.store().newValue()) {
      PutRequest request =
          new PutRequest(
              writer.finish(),
              RepresentationFields.ofType(type),
              new Precondition.None(),
              Optional.empty());
      node.store().put(Key.of("old"), request);

      for (String method : new String[] {"GET", "HEAD"}) {
        assertThat(node.client().send(method, "/get/old").header("Content-Type")).isEqualTo(type);
      }
    }
  }
}
