package io.kittenfs.app.minio;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.collect.Iterables;
import com.google.common.hash.Hashing;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kittenfs.app.client.CommandFailure;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.msgpack.core.MessagePackException;

/**
 * All drives of one MinIO, as one tree of keys. It follows no link, and keeps no list of a
 * directory.
 */
public final class MinioDrives {
  /** The directory with MinIO's own data. */
  public static final String SYSTEM = ".minio.sys";

  private static final String FOLDER = "__XLDIR__";

  private final List<Path> drives;
  private final String deployment;
  private final int drivesOfSet;

  /** Receives what a walk finds. */
  interface Visitor {
    void visit(String key, List<MinioVersion> versions) throws IOException;
  }

  /** Whether MinIO has used a directory. */
  public static boolean isDrive(Path directory) {
    return Files.isDirectory(directory.resolve(SYSTEM));
  }

  /** Refuses anything but all drives of one MinIO. */
  public MinioDrives(List<Path> drives) throws IOException {
    this.drives = List.copyOf(drives);
    this.deployment = format(drives.get(0)).path("id").asText();
    Set<String> given = new HashSet<>();
    Set<String> needed = new HashSet<>();
    int smallest = Integer.MAX_VALUE;
    for (Path drive : drives) {
      JsonNode format = format(drive);
      if (!format.path("id").asText().equals(deployment)
          || !given.add(format.at("/xl/this").asText())) {
        throw new CommandFailure(drive + " belongs to another MinIO, or is named twice.");
      }
      for (JsonNode set : format.at("/xl/sets")) {
        set.forEach(id -> needed.add(id.asText()));
        smallest = Math.min(smallest, set.size());
      }
    }
    if (!given.equals(needed)) {
      throw new CommandFailure(
          "This MinIO has %d drives, and %d are given. Name all; for a store, use mc mirror."
              .formatted(needed.size(), given.size()));
    }
    this.drivesOfSet = smallest;
    requireAllPools();
  }

  /** The drives of one pool do not name those of the others. */
  private void requireAllPools() throws IOException {
    Set<JsonNode> given = new HashSet<>();
    for (Path drive : drives) {
      given.add(format(drive).at("/xl/sets"));
    }
    try {
      if (readMessage("pool.bin").path("pls").size() > given.size()) {
        throw new CommandFailure("This MinIO has further pools. Name the drives of all.");
      }
    } catch (Loss.Found e) {
      if (drivesOfSet > 1) {
        throw new CommandFailure("MinIO's list of pools cannot be read: " + e.getMessage());
      }
    }
  }

  private static JsonNode format(Path drive) throws IOException {
    Path file = drive.resolve(SYSTEM).resolve("format.json");
    if (!Files.isReadable(file)) {
      throw new CommandFailure(
          drive + " is no drive of MinIO, or this user cannot read " + file + ".");
    }
    JsonNode format;
    try {
      format = WireJson.read(Files.readAllBytes(file), JsonNode.class);
    } catch (JsonProcessingException e) {
      throw Loss.DAMAGED.because(file + " is damaged.", e);
    }
    if (!format.path("format").asText().matches("xl|xl-single")) {
      throw new CommandFailure(
          drive
              + " has MinIO's format from before October 2022, with plain files. Start KittenFS on another directory, and copy each bucket: kittenfs cp "
              + drive.resolve("BUCKET")
              + " kv:");
    }
    return format;
  }

  String deployment() {
    return deployment;
  }

  /** Changes whenever MinIO starts or stores something. Far cheaper than a walk. */
  public static String stamp(List<Path> drives) {
    return drives.stream()
        .map(drive -> drive.resolve(SYSTEM).resolve("tmp").toFile().lastModified())
        .toList()
        .toString();
  }

  NavigableSet<String> buckets() throws IOException {
    NavigableSet<String> names = new TreeSet<>();
    for (Path drive : drives) {
      try (Stream<Path> entries = Files.list(drive)) {
        entries
            .filter(Files::isDirectory)
            .map(MinioDrives::nameOf)
            .filter(name -> name.matches("[A-Za-z0-9][\\w.:-]{1,61}[A-Za-z0-9]"))
            .forEach(names::add);
      }
    }
    return names;
  }

  /** Without a locale, only its URI has the bytes of a name. */
  private static String nameOf(Path entry) {
    String name = entry.getFileName().toString();
    return CharMatcher.inRange(' ', '~').matchesAllOf(name) && !name.contains("?")
        ? name
        : Iterables.getLast(Splitter.on('/').omitEmptyStrings().split(entry.toUri().getPath()));
  }

  /** A number that changes with any object, setting or user. */
  public long fingerprint() throws IOException {
    long sum = fingerprintOfSystem();
    for (String bucket : buckets()) {
      sum += fingerprint(bucket);
    }
    return sum;
  }

  /** With the results of {@link #walk} for all buckets, it adds up to the fingerprint. */
  long fingerprintOfSystem() throws IOException {
    long sum = fingerprint(SYSTEM + "/config/iam");
    for (String bucket : buckets()) {
      sum += fingerprint(SYSTEM + "/buckets/" + bucket + "/.metadata.bin");
    }
    return sum;
  }

  private long fingerprint(String folder) throws IOException {
    return walk(folder, (key, versions) -> {}, (name, loss) -> {});
  }

  /** The content of an object that MinIO keeps for itself. */
  static byte[] contentOf(List<MinioVersion> versions) throws IOException {
    MinioVersion newest = versions.get(0);
    newest.requireReadable();
    if (newest.length() > XlMeta.MAX_BYTES) {
      throw Loss.UNSUPPORTED.because("it is too large.");
    }
    return newest.bytes();
  }

  /** Such an object with MessagePack after four bytes; a missing node if there is none. */
  JsonNode readMessage(String key) throws IOException {
    List<byte[]> found = new ArrayList<>();
    List<Loss.Found> losses = new ArrayList<>();
    walk(
        SYSTEM + "/" + key,
        (name, versions) -> found.add(contentOf(versions)),
        (name, loss) -> losses.add(loss));
    if (!losses.isEmpty()) {
      throw losses.get(0);
    }
    try {
      return found.isEmpty()
          ? MissingNode.getInstance()
          : new MessageReader(Arrays.copyOfRange(found.get(0), Integer.BYTES, found.get(0).length))
              .tree();
    } catch (MessagePackException | IllegalArgumentException e) {
      throw Loss.DAMAGED.because(key + " is malformed.", e);
    }
  }

  /** Visits a key and all below it, in any order, and returns their fingerprint. */
  @CanIgnoreReturnValue
  long walk(String key, Visitor visitor, BiConsumer<String, Loss.Found> losses) throws IOException {
    return new Walk(visitor, losses, drivesOfSet)
        .enter(key, drives.stream().map(drive -> drive.resolve(key)).toList(), false);
  }

  private record Walk(Visitor visitor, BiConsumer<String, Loss.Found> losses, int drivesOfSet) {
    long enter(String key, List<Path> places, boolean isInObject) throws IOException {
      List<Path> directories = new ArrayList<>();
      for (Path place : places) {
        Optional<BasicFileAttributes> found = attributes(place);
        if (found.filter(BasicFileAttributes::isDirectory).isPresent()) {
          directories.add(place);
        } else if (found.isPresent() && !nameOf(place).matches("\\..*|xl\\.meta\\.bkp")) {
          losses.accept(
              key,
              nameOf(place).matches("part\\.[0-9]+")
                  ? Loss.DAMAGED.because("no " + XlMeta.NAME + " describes it.")
                  : Loss.FILES.because(place + " is a link, or a file that is no object."));
        }
      }
      List<Path> lists =
          directories.stream()
              .map(it -> it.resolve(XlMeta.NAME))
              .filter(it -> Files.isRegularFile(it, LinkOption.NOFOLLOW_LINKS))
              .toList();
      long sum =
          visit(
              key.endsWith(FOLDER) ? key.substring(0, key.length() - FOLDER.length()) + "/" : key,
              lists);
      for (int i = 0; i < directories.size(); i++) {
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directories.get(i))) {
          for (Path entry : entries) {
            String name = nameOf(entry);
            if (lists.contains(entry)
                || (isInObject && name.startsWith("part.") && !Files.isDirectory(entry))) {
              continue;
            }
            List<Path> same =
                directories.stream().map(it -> it.resolve(entry.getFileName())).toList();
            if (same.subList(0, i).stream()
                .noneMatch(it -> Files.exists(it, LinkOption.NOFOLLOW_LINKS))) {
              sum += enter(key + "/" + name, same.subList(i, same.size()), !lists.isEmpty());
            }
          }
        } catch (DirectoryIteratorException e) {
          throw e.getCause();
        }
      }
      return sum;
    }

    private static Optional<BasicFileAttributes> attributes(Path place) throws IOException {
      try {
        return Optional.of(
            Files.readAttributes(place, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS));
      } catch (NoSuchFileException e) {
        return Optional.empty();
      }
    }

    private long visit(String key, List<Path> lists) throws IOException {
      List<XlMeta> copies = new ArrayList<>();
      List<Loss.Found> faults = new ArrayList<>();
      for (Path list : lists) {
        try {
          copies.add(XlMeta.read(list));
        } catch (Loss.Found e) {
          faults.add(e);
        }
      }
      List<MinioVersion> versions = MinioVersion.allOf(copies, drivesOfSet);
      if (!faults.isEmpty() && faults.size() >= copies.size()) {
        losses.accept(key, faults.get(0));
      } else if (!versions.isEmpty()) {
        visitor.visit(key, versions);
      }
      return copies.stream()
          .mapToLong(
              copy -> Hashing.murmur3_128().hashUnencodedChars(copy.checksum() + key).asLong())
          .sum();
    }
  }
}
