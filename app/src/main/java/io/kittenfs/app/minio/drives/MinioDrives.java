package io.kittenfs.app.minio.drives;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multimaps;
import com.google.common.hash.Hashing;
import io.kittenfs.app.imports.Findings;
import io.kittenfs.app.imports.Loss;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.Display;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import org.msgpack.core.MessagePackException;

/** The drives of one MinIO, of which some may have failed. */
public final class MinioDrives {
  /** The directory with MinIO's own data. */
  public static final String SYSTEM_DIRECTORY = ".minio.sys";

  private static final String BUCKET_NAME = "[A-Za-z0-9][\\w.:-]{1,61}[A-Za-z0-9]";

  /** Sorted by their positions in their erasure sets, the order in which MinIO asks them. */
  private final List<Drive> drives = new ArrayList<>();

  /** The named directories that cannot be used, with the reason. */
  private final Map<Path, String> failureReasonsByDrive = new LinkedHashMap<>();

  private final Set<List<String>> erasureSets = new HashSet<>();
  private final ListMultimap<JsonNode, Drive> pools = ArrayListMultimap.create();
  private final String deploymentId;

  /** Whether MinIO has used a directory. */
  public static boolean isDrive(Path directory) {
    return Files.isDirectory(directory.resolve(SYSTEM_DIRECTORY));
  }

  /** Refuses drives of different servers, and fewer drives than MinIO itself would need. */
  public MinioDrives(List<Path> named) throws IOException {
    Map<Path, JsonNode> formats = new LinkedHashMap<>();
    for (Path path : named) {
      readFormatJson(path).ifPresent(format -> formats.put(path, format));
    }
    if (formats.isEmpty()) {
      throw new CommandFailure(
          new ObjectSearch(named.get(0))
              .describeObjectsWithoutDrive()
              .orElse(
                  named.get(0)
                      + " is no drive of MinIO: "
                      + failureReasonsByDrive.get(named.get(0))
                      + "."));
    }
    this.deploymentId = formats.values().iterator().next().path("id").asText();
    for (Map.Entry<Path, JsonNode> format : formats.entrySet()) {
      add(format.getKey(), format.getValue());
    }
    drives.sort(Comparator.comparingInt(Drive::position));
    requireHalfOfEachErasureSet();
    requireAllPools();
  }

  /** The drives of one pool, for reading only. */
  private MinioDrives(MinioDrives all, Collection<Drive> pool) {
    this.deploymentId = all.deploymentId;
    all.drives.stream().filter(pool::contains).forEach(drives::add);
  }

  /** The {@code format.json} of a drive; empty for a drive that has failed. */
  private Optional<JsonNode> readFormatJson(Path drive) throws CommandFailure {
    Path file = drive.resolve(SYSTEM_DIRECTORY).resolve("format.json");
    JsonNode format;
    try {
      format = WireJson.read(Files.readAllBytes(file), JsonNode.class);
      // A drive whose buckets cannot be listed must not count as one without buckets.
      var _ = directoriesIn(drive);
    } catch (IOException e) {
      failureReasonsByDrive.put(
          drive, file + (Files.exists(file) ? " or its drive cannot be read" : " is missing"));
      return Optional.empty();
    }
    if (format.path("format").asText().equals("fs")) {
      throw new CommandFailure(
          drive
              + " has MinIO's format from before October 2022, with plain files. Start KittenFS on another directory, and copy each bucket: kittenfs cp "
              + drive.resolve("BUCKET")
              + " kv:");
    }
    if (!format.path("format").asText().matches("xl|xl-single")
        || erasureSetOfDrive(format).isEmpty()) {
      failureReasonsByDrive.put(drive, file + " is damaged");
      return Optional.empty();
    }
    return Optional.of(format);
  }

  private static List<List<String>> erasureSetsOf(JsonNode format) {
    return format
        .at("/xl/sets")
        .valueStream()
        .map(set -> set.valueStream().map(JsonNode::asText).toList())
        .toList();
  }

  private static Optional<List<String>> erasureSetOfDrive(JsonNode format) {
    return erasureSetsOf(format).stream()
        .filter(set -> set.contains(format.at("/xl/this").asText()))
        .findFirst();
  }

  private void add(Path path, JsonNode format) throws CommandFailure {
    List<String> set = erasureSetOfDrive(format).orElseThrow();
    int position = set.indexOf(format.at("/xl/this").asText());
    if (!format.path("id").asText().equals(deploymentId)
        || drives.stream().anyMatch(it -> it.set().equals(set) && it.position() == position)) {
      throw new CommandFailure(path + " belongs to another MinIO, or is named twice.");
    }
    Drive drive = new Drive(path, set, position, isHealing(path));
    drives.add(drive);
    erasureSets.addAll(erasureSetsOf(format));
    pools.put(format.at("/xl/sets"), drive);
  }

  private static boolean isHealing(Path drive) {
    Path tracker = drive.resolve(SYSTEM_DIRECTORY).resolve("buckets").resolve(".healing.bin");
    try {
      return Files.exists(tracker)
          && !MessageReader.treeOf(Files.readAllBytes(tracker)).path("Finished").asBoolean();
    } catch (IOException | MessagePackException e) {
      return true;
    }
  }

  /**
   * Fails unless half of each erasure set can be read. Otherwise an object could be on the missing
   * drives alone, and be lost unnoticed.
   */
  private void requireHalfOfEachErasureSet() throws CommandFailure {
    for (List<String> set : erasureSets) {
      if (Quorum.of(set, drives).mayHideKeys()) {
        throw new CommandFailure(
            "This MinIO has %s, of which %s named and can be read. Like MinIO, the import needs at least half of each erasure set.%s"
                .formatted(
                    Display.count(size(), "drive"),
                    Display.count(drives.size(), "is", "are"),
                    failureReasonsByDrive.values().stream()
                        .findFirst()
                        .map(why -> " " + why + ".")
                        .orElse("")));
      }
    }
  }

  private void requireAllPools() throws IOException {
    try {
      new MinioPools(
              this, pools.asMap().values().stream().map(it -> new MinioDrives(this, it)).toList())
          .requireAllInUse();
    } catch (Loss.LossException e) {
      if (areSeveral()) {
        throw new CommandFailure("MinIO's list of pools cannot be read: " + e.getMessage());
      }
    }
  }

  /**
   * Fails if a MinIO can be seen to run on these drives, because its later writes would be lost.
   */
  public void requireStopped() throws CommandFailure {
    Optional<Long> process = RunningMinio.processOn(drives.stream().map(Drive::path).toList());
    if (process.isPresent()) {
      throw new CommandFailure(
          "MinIO is running on these drives, as process %d, and an import cannot catch up with it later. Stop MinIO first. Nothing was written."
              .formatted(process.get()));
    }
  }

  public String deploymentId() {
    return deploymentId;
  }

  /** How many drives MinIO had. */
  private int size() {
    return erasureSets.stream().mapToInt(List::size).sum();
  }

  /** Whether MinIO had more than one drive, and so could survive the loss of one. */
  public boolean areSeveral() {
    return size() > 1;
  }

  /**
   * Reports a note for each drive that cannot be read, and one with the number of missing drives.
   */
  public void reportFailed(Findings findings) {
    failureReasonsByDrive.forEach(
        (path, why) -> findings.note(path.toString(), "is not read: " + why + "."));
    if (drives.size() < size()) {
      findings.note(
          "drives",
          "MinIO lacks %d of its %d drives, so the missing shards are rebuilt from the parity."
              .formatted(size() - drives.size(), size()));
    }
  }

  /** A text that changes whenever MinIO starts or stores something. Far cheaper than a walk. */
  public static String changeStamp(List<Path> drives) {
    return drives.stream()
        .map(drive -> drive.resolve(SYSTEM_DIRECTORY).resolve("tmp").toFile().lastModified())
        .toList()
        .toString();
  }

  /** The names of all directories that may be buckets. */
  public NavigableSet<String> buckets() throws IOException {
    NavigableSet<String> names = new TreeSet<>();
    for (Drive drive : drives) {
      directoriesIn(drive.path()).stream()
          .filter(name -> name.matches(BUCKET_NAME))
          .forEach(names::add);
    }
    return names;
  }

  private static List<String> directoriesIn(Path drive) throws IOException {
    try (Stream<Path> entries = Files.list(drive)) {
      return entries
          .filter(MinioDrives::mayBeDirectory)
          .map(it -> it.getFileName().toString())
          .toList();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /** A link that leads nowhere may stand for a bucket on a disk that is not mounted. */
  private static boolean mayBeDirectory(Path entry) {
    return Files.isDirectory(entry) || (Files.isSymbolicLink(entry) && !Files.exists(entry));
  }

  /** Whether a bucket was deleted while the drives that still have it were away. */
  public boolean isRemnant(String bucket) {
    List<Drive> having =
        drives.stream().filter(it -> mayBeDirectory(it.path().resolve(bucket))).toList();
    return Multimaps.index(having, Drive::set).asMap().entrySet().stream()
        .allMatch(
            set -> Quorum.forData(set.getKey(), drives, having).isRemnant(set.getValue().size()));
  }

  /**
   * The number of directories at a depth below a folder of {@link #SYSTEM_DIRECTORY}, on the drive
   * that has the most.
   */
  public long countDirectories(String folder, int depth) {
    long most = 0;
    for (Drive drive : drives) {
      Path root = drive.path().resolve(SYSTEM_DIRECTORY).resolve(folder);
      try (Stream<Path> found = Files.find(root, depth, (path, file) -> file.isDirectory())) {
        most =
            Math.max(
                most, found.filter(it -> it.getNameCount() == root.getNameCount() + depth).count());
      } catch (IOException | UncheckedIOException e) {
        // Skip this drive: the folder does not exist or cannot be read here, and the other drives
        // are counted too.
      }
    }
    return most;
  }

  /** A number that changes with any object, setting or user, but not when a drive fails. */
  public long fingerprint() throws IOException {
    long sum = fingerprintOfSystem();
    for (String bucket : buckets()) {
      sum += fingerprint(bucket);
    }
    return sum;
  }

  /**
   * The fingerprint of users and bucket settings. Adding the fingerprints of all keys in all
   * buckets to it gives {@link #fingerprint()}.
   */
  public long fingerprintOfSystem() throws IOException {
    long sum = fingerprint(SYSTEM_DIRECTORY + "/config/iam");
    for (String bucket : buckets()) {
      sum += fingerprint(SYSTEM_DIRECTORY + "/buckets/" + bucket + "/.metadata.bin");
    }
    return sum;
  }

  public long fingerprint(String folder) throws IOException {
    LongAdder sum = new LongAdder();
    walk(folder, (key, versions) -> sum.add(fingerprint(key, versions)), Findings.IGNORED);
    return sum.sum();
  }

  public static long fingerprint(String key, List<MinioVersion> versions) {
    return versions.stream()
        .map(MinioVersion::facts)
        .map(facts -> key + facts.id() + facts.nanos() + facts.headers())
        .mapToLong(text -> Hashing.murmur3_128().hashUnencodedChars(text).asLong())
        .sum();
  }

  /** The content of an object that MinIO keeps for itself. */
  public static byte[] contentOf(List<MinioVersion> versions) throws IOException {
    MinioVersion newest = versions.get(0);
    newest.requireReadable();
    if (newest.size() > XlMeta.MAX_BYTES) {
      throw Loss.UNSUPPORTED.because("it is too large.");
    }
    return newest.bytes();
  }

  /** The content of an object below {@link #SYSTEM_DIRECTORY}; empty if there is none. */
  public Optional<byte[]> read(String key) throws IOException {
    List<byte[]> found = new ArrayList<>();
    List<Loss.LossException> losses = new ArrayList<>();
    walk(
        SYSTEM_DIRECTORY + "/" + key,
        (name, versions) -> found.add(contentOf(versions)),
        (name, loss) -> losses.add(loss));
    if (found.isEmpty() && !losses.isEmpty()) {
      throw losses.get(0);
    }
    return found.stream().findFirst();
  }

  /**
   * Parses an object below {@link #SYSTEM_DIRECTORY} that consists of a four-byte header and
   * MessagePack. Returns Jackson's missing node if the object does not exist.
   */
  public JsonNode readMessagePack(String key) throws IOException {
    try {
      return read(key)
          .map(
              bytes -> MessageReader.treeOf(Arrays.copyOfRange(bytes, Integer.BYTES, bytes.length)))
          .orElse(MissingNode.getInstance());
    } catch (MessagePackException | IllegalArgumentException e) {
      throw Loss.DAMAGED.because(key + " is malformed.", e);
    }
  }

  /** Visits a key and all below it, in any order. */
  public void walk(String key, DriveWalk.Visitor visitor, Findings findings) throws IOException {
    new DriveWalk(drives, visitor, findings).walkFrom(key);
  }
}
