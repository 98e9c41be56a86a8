package io.kittenfs.commands.backup;

import com.google.common.hash.HashCode;
import com.google.common.io.Closer;
import io.kittenfs.client.Value;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.StoredFields;
import io.kittenfs.commands.TempFiles;
import io.kittenfs.commands.restic.ChunkedFile;
import io.kittenfs.commands.restic.PackWriter;
import io.kittenfs.commands.restic.TreeWriter;
import io.kittenfs.model.Metadata;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/** Stores the blobs of a {@link SnapshotArchive}. Not thread-safe. */
final class SnapshotWriter implements ArchiveWriter, Closeable {
  private final PackWriter packs;
  private final TempFiles tempFiles;
  private final Optional<SnapshotArchive> earlier;
  private final Optional<String> secret;
  private final Instant time;
  private final ChunkedFile chunks;
  private final Closer spools = Closer.create();
  private final Map<Section, SavedFiles> newValues = new EnumMap<>(Section.class);
  private final SnapshotFiles files;
  private long objectCount;
  private long objectBytes;

  /** Null until it is finished. */
  private HashCode tree;

  /**
   * @param earlier has the values that are not added
   * @param time when the backup began
   */
  SnapshotWriter(
      PackWriter packs,
      TempFiles tempFiles,
      Optional<SnapshotArchive> earlier,
      Optional<String> secret,
      Instant time) {
    this.packs = packs;
    this.tempFiles = tempFiles;
    this.earlier = earlier;
    this.secret = secret;
    this.time = time;
    this.chunks = new ChunkedFile(packs);
    this.files = spools.register(new SnapshotFiles(tempFiles));
    for (Section part : Section.values()) {
      newValues.put(part, spools.register(new SavedFiles(part, tempFiles)));
    }
  }

  @Override
  public void write(String runName, KeyLine line, Value value) throws IOException {
    chunks.begin();
    RemoteKeys.copy(value, chunks);
    SavedFile.Details details =
        new SavedFile.Details(
            line.json(),
            StoredFields.read(name -> value.header(name).orElse(null)),
            value.header("Repr-Digest").orElseThrow());
    newValues.get(Section.ofRun(runName)).add(new SavedFile(details, value.size(), chunks.end()));
  }

  @Override
  public void finish(Manifest manifest, KeyList formerValues, KeyList presentKeys)
      throws IOException {
    addFiles(Section.HISTORY, formerValues);
    addRootFile(SnapshotArchive.MANIFEST, manifest.json());
    addFiles(Section.PRESENT, presentKeys);
    if (secret.isPresent()) {
      addRootFile(SnapshotArchive.SECRET, (secret.get() + "\n").getBytes(StandardCharsets.UTF_8));
    }
    try (TreeWriter trees = new TreeWriter(packs, tempFiles, TreeWriter.DEFAULT_MAX_TREE_BYTES)) {
      tree = files.writeTo(trees);
    }
  }

  private void addRootFile(String name, byte[] bytes) throws IOException {
    chunks.begin();
    chunks.write(bytes);
    files.add(new SnapshotFiles.Entry(name, time, bytes.length, chunks.end(), "", false, ""));
  }

  private void addFiles(Section part, KeyList list) throws IOException {
    try (KeyList.Reader lines = list.open();
        SavedFiles.Cursor added = newValues.get(part).open();
        SavedFiles.Cursor kept = earlier.isPresent() ? earlier.get().files(part).open() : null) {
      lines.forEach(line ->
          addFile(
              part,
              line,
              line.hasValue()
                  ? added.find(line).or(() -> kept.find(line)).orElseThrow().with(line)
                  : SavedFile.withoutValue(line)));
    }
  }

  private void addFile(Section part, KeyLine line, SavedFile file) throws IOException {
    String key = line.key().text();
    String name = FileNames.pathOf(key);
    String path;
    if (part == Section.HISTORY) {
      path =
          "%s/%s/%s%s"
              .formatted(
                  SnapshotArchive.HISTORY, name, line.id(), line.hasValue() ? "" : ".deleted");
    } else {
      path = (line.isSaved() ? SnapshotArchive.OBJECTS : SnapshotArchive.UNSAVED) + "/" + name;
      if (line.isSaved() && KeyLine.isCounted(key)) {
        objectCount++;
        objectBytes += file.size();
      }
    }
    files.add(
        new SnapshotFiles.Entry(
            path,
            line.times()
                .modified()
                .or(() -> line.times().version().map(it -> Metadata.timeOf(it.id().value())))
                .orElse(Instant.EPOCH),
            file.size(),
            file.chunks(),
            key,
            !name.equals(key),
            SavedFile.JSON.writeValueAsString(file.details())));
  }

  /** The root of the snapshot, once it is finished. */
  HashCode tree() {
    return tree;
  }

  /** The number of present objects, without the store's own records. */
  long objectCount() {
    return objectCount;
  }

  long objectBytes() {
    return objectBytes;
  }

  @Override
  public void close() throws IOException {
    spools.close();
  }
}
