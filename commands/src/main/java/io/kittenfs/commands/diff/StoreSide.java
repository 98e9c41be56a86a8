package io.kittenfs.commands.diff;

import com.google.common.base.Splitter;
import io.kittenfs.api.ListingEntry;
import io.kittenfs.api.VersionEntry;
import io.kittenfs.client.Value;
import io.kittenfs.client.internal.Call;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.diff.Item.Kind;
import io.kittenfs.commands.selection.KeyVersions;
import io.kittenfs.commands.selection.Sources;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.PercentDecoding;
import io.kittenfs.keys.ValueHeaders;
import io.kittenfs.model.ObjectLock;
import io.kittenfs.model.PartKey;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.wire.KvProtocol;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A folder of the store.
 *
 * @param folder ends in a slash, or is empty for the whole store
 */
record StoreSide(RemoteKeys keys, String folder, Instant now) implements Side {
  private static final String SHA256_PREFIX = "sha-256:";
  private static final String DAMAGED = "it is damaged in the store. Store a good copy again.";

  @Override
  public void list(boolean withVersions, Consumer<Item> all) throws IOException {
    Consumer<Item> items =
        item -> {
          if (!folder.isEmpty() || !item.name().startsWith(PartKey.PREFIX)) {
            all.accept(item);
          }
        };
    KeyVersions versions = new KeyVersions(keys);
    if (!withVersions
        || !versions.hasAny(folder, entry -> entry.kind() != VersionEntry.Kind.UNDO)) {
      new Sources(keys).requireFolder(folder);
    }
    if (withVersions) {
      versions
          .history(folder, Map.of())
          .filter(entry -> entry.kind() != VersionEntry.Kind.UNDO)
          .forEach(entry -> items.accept(item(entry)));
    } else {
      keys.list(folder, Map.of(), entry -> items.accept(item(entry, null)));
    }
  }

  private Item item(VersionEntry entry) {
    return entry.kind() == VersionEntry.Kind.MARKER
        ? Item.withoutContent(
            entry.key().substring(folder.length()), Kind.DELETE_MARKER, entry.version())
        : item(entry.value(), entry.latest() ? null : entry.version());
  }

  private Item item(ListingEntry value, String version) {
    String digest = String.valueOf(value.digest());
    ContentDigests digests =
        new ContentDigests(
            digest.startsWith(SHA256_PREFIX) ? digest.substring(SHA256_PREFIX.length()) : null,
            value.md5(),
            value.partsMd5());
    String name = value.key().substring(folder.length());
    return new Item(
        name,
        Kind.CONTENT,
        version,
        value.size(),
        value.etag(),
        digests,
        value.damaged() ? DAMAGED : null);
  }

  @Override
  public Map<String, String> properties(Item item) throws IOException {
    try (Value head = send("HEAD", item)) {
      // A list of versions does not show damage.
      if (head.header(ValueHeaders.DAMAGED_HEADER).isPresent()) {
        throw new CommandFailure(DAMAGED);
      }
      if (head.header(KvProtocol.TAGS_WITHHELD_HEADER).isPresent()
          || head.header(KvProtocol.LOCK_WITHHELD_HEADER).isPresent()) {
        throw new CommandFailure(
            "this token may not read its tags or its lock. Use another, or add --contents-only.");
      }
      Map<String, String> headers = new HashMap<>();
      for (String name : ObjectProperties.HEADERS) {
        head.header(name.equals("expires") ? RepresentationFields.S3_EXPIRES : name)
            .ifPresent(value -> headers.put(name, value));
      }
      pairs(head.header(RepresentationFields.METADATA).orElse(""))
          .forEach((name, value) -> headers.put(ObjectProperties.METADATA_PREFIX + name, value));
      return ObjectProperties.of(
          headers,
          pairs(head.header(RepresentationFields.TAGS).orElse("").replace("+", "%20")),
          ObjectLock.parse(head.header(RepresentationFields.LOCK).orElse("")),
          now);
    }
  }

  /** Decodes metadata or tags. Clients of {@code /kv} may store any text, which gets no name. */
  private static Map<String, String> pairs(String field) {
    try {
      Map<String, String> pairs = new HashMap<>();
      Splitter.on('&')
          .omitEmptyStrings()
          .withKeyValueSeparator('=')
          .split(field)
          .forEach((name, value) ->
              pairs.put(
                  PercentDecoding.decode(name, "name"), PercentDecoding.decode(value, "value")));
      return Map.copyOf(pairs);
    } catch (IllegalArgumentException | KittenException e) {
      return Map.of("", field);
    }
  }

  @Override
  public void read(Item item, OutputStream out) throws IOException {
    try (Value value = send("GET", item)) {
      RemoteKeys.copy(value, out);
    }
  }

  private Value send(String method, Item item) throws IOException {
    String key = folder + item.name();
    try {
      return keys.send(
          item.version() == null
              ? Call.ofKey(method, key).withHeaders(Map.of("If-Match", item.etag()))
              : Call.ofVersion(method, key, item.version()));
    } catch (CommandFailure e) {
      if (e.hasStatusOf(ErrorCode.PRECONDITION_FAILED) || e.hasStatusOf(ErrorCode.NOT_FOUND)) {
        throw new CommandFailure("it has changed since it was listed.");
      }
      throw e.hasStatusOf(ErrorCode.INTERNAL)
          ? e.withHint("kittenfs status shows whether the object is damaged.")
          : e;
    }
  }
}
