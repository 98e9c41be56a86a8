package io.kittenfs.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import io.kittenfs.log.Command;
import io.kittenfs.model.Key;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.store.blob.BlobFiles;
import io.kittenfs.store.blob.StagedValues;
import io.kittenfs.store.command.MoveInCommand;
import io.kittenfs.store.command.PutCommand;
import io.kittenfs.store.command.StoreCodec;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.StoredRecord;
import io.kittenfs.store.record.TransferFormat;
import io.kittenfs.store.runtime.StoreOptions;
import io.kittenfs.store.transfer.RecordReceiver;
import io.kittenfs.store.value.InlineValue;
import io.kittenfs.store.value.StagedValue;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No command exceeds the limit of a log entry, whatever clients and stores send. */
class CommandSizeTest {
  private static final int LIMIT_BYTES = 328 << 10;
  private static final int REQUEST_HEADER_BYTES = 16 << 10;

  @TempDir Path directory;

  /** A record whose key and fields have their maximum length. */
  private static StoredRecord record(int number, int size) {
    byte[] value = new byte[size];
    HashCode digest = Hashing.sha256().hashBytes(value);
    Map<String, String> fields = new HashMap<>();
    RepresentationFields.STORED_FIELD_NAMES
        .subList(0, 4)
        .forEach(name -> fields.put(name, "x".repeat(1024)));
    fields.put("Cache-Control", "");
    return new StoredRecord(
        new Metadata(
            Key.of(String.format("%0" + Key.MAX_BYTES + "d", number)),
            1,
            Instant.EPOCH,
            Instant.EPOCH,
            RepresentationFields.checked(fields),
            size,
            digest,
            Optional.empty()),
        new InlineValue(value, 0, size, digest.asBytes()));
  }

  private static int checkedSize(Command<?> command) {
    int size = new StoreCodec().encode(command).length;
    assertThat(size).isLessThanOrEqualTo(LIMIT_BYTES);
    return size;
  }

  /** The size of the largest command that wrote these records. */
  private int receive(List<StoredRecord> records) throws IOException {
    ByteArrayOutputStream stream = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(stream);
    TransferFormat.writeStart(out);
    for (StoredRecord record : records) {
      TransferFormat.writeHeader(out, record, Layer.VALUES);
      out.write(((InlineValue) record.value()).array());
    }
    long bytes = records.stream().mapToLong(record -> record.value().size()).sum();
    TransferFormat.writeEnd(out, new TransferFormat.End(records.size(), bytes));
    List<Integer> sizes = new ArrayList<>();
    StagedValues values = TestStores.receiver(new BlobFiles(directory));
    try (RecordReceiver receiver =
        new RecordReceiver(
            values, batch -> sizes.add(checkedSize(new MoveInCommand.Write(0, 1, 1, batch))))) {
      receiver.readFrom(new ByteArrayInputStream(stream.toByteArray()));
    }
    return Collections.max(sizes);
  }

  @Test
  void manySmallValuesWithLongKeysAndFieldsAreSplit() throws IOException {
    receive(IntStream.range(0, 600).mapToObj(number -> record(number, 0)).toList());
  }

  @Test
  void theRecordThatCrossesTheLimitIsTheLargest() throws IOException {
    List<StoredRecord> records = new ArrayList<>();
    // Slightly too small for a complete batch, so that one more record, the largest, is added.
    IntStream.range(0, 3).forEach(number -> records.add(record(number, 64 << 10)));
    records.add(record(3, 43_400));
    records.add(record(4, 64 << 10));
    assertThat(receive(records)).isGreaterThan((256 + 64) << 10);
  }

  @Test
  void thePutOfTheLargestRecordUnderTheMostConditions() {
    StoredRecord largest = record(0, StoreOptions.DEFAULT_INLINE_MAX);
    Key key = largest.metadata().key();
    List<String> tags = Collections.nCopies(REQUEST_HEADER_BYTES / "\"\",".length(), "\"\"");
    checkedSize(
        PutCommand.of(0, key, (StagedValue) largest.value(), largest.metadata().fields(), 0)
            .withCondition(new Precondition.Matches(tags)));
  }
}
