package io.kittenfs.commands.restic;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.google.common.collect.Comparators;
import com.google.common.hash.HashCode;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * An entry of a tree, with the components of restic's JSON.
 *
 * @param name with a backslash before each quotation mark and backslash
 * @param mtime null in a node that was read, like {@code atime}: parsing it is slow, and a restore
 *     takes the times from an attribute
 * @param content the ids of the chunks of a file; null for a folder
 * @param subtree the id of the tree of a folder; null for a file
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Node(
    String name,
    String type,
    Long mode,
    @JsonProperty(access = JsonProperty.Access.READ_ONLY) Instant mtime,
    @JsonProperty(access = JsonProperty.Access.READ_ONLY) Instant atime,
    Long size,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Attribute> extendedAttributes,
    List<String> content,
    String subtree) {

  private static final long FILE_MODE = 0600;

  /** Go marks a directory with the highest bit. */
  private static final long FOLDER_MODE = (1L << 31) | 0700;

  private static final Instant LAST_TIME = Instant.parse("9999-12-31T00:00:00Z");

  /** An extended attribute of a file. */
  public record Attribute(String name, byte[] value) {}

  /** A file that only its owner may read. The name must have no control character. */
  public static Node ofFile(
      String name, Instant time, long size, List<String> chunks, List<Attribute> attributes) {
    Instant valid = Comparators.min(time, LAST_TIME);
    return new Node(quote(name), "file", FILE_MODE, valid, valid, size, attributes, chunks, null);
  }

  static Node ofFolder(String name, Instant time, HashCode tree, List<Attribute> attributes) {
    return new Node(
        quote(name), "dir", FOLDER_MODE, time, time, null, attributes, null, tree.toString());
  }

  private static String quote(String name) {
    return name.replace("\\", "\\\\").replace("\"", "\\\"");
  }

  public boolean hasName(String plainName) {
    return name.equals(quote(plainName));
  }

  /** The tree of a folder; empty for anything else. */
  public Optional<HashCode> tree() {
    return Optional.ofNullable(subtree).map(HashCode::fromString);
  }

  public List<String> chunks() {
    return Objects.requireNonNullElse(content, List.of());
  }

  public Optional<byte[]> attribute(String attributeName) {
    for (Attribute attribute :
        Objects.requireNonNullElse(extendedAttributes, List.<Attribute>of())) {
      if (attribute.name().equals(attributeName)) {
        return Optional.ofNullable(attribute.value());
      }
    }
    return Optional.empty();
  }
}
