package io.kittenfs.wire;

import com.fasterxml.jackson.annotation.JsonRawValue;
import com.fasterxml.jackson.annotation.JsonValue;
import com.google.common.base.Ascii;
import io.kittenfs.api.Change;
import io.kittenfs.api.ListingEntry;
import io.kittenfs.api.VersionEntry;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.InternalKeys;
import io.kittenfs.model.Key;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.ObjectLock;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.ValueDigests;
import io.kittenfs.model.VersionId;
import io.kittenfs.model.bucket.LockRule;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;

/**
 * A key in a page, or a prefix that stands for several keys. A node that merges pages compares only
 * the keys, and passes on the rest unchanged, because converting it would be most of the cost of a
 * list. Immutable.
 */
public final class ListedKey {
  private final Key key;
  private final boolean isPrefix;

  /**
   * The JSON of the entry. Null if the entry was listed in this process; it is then converted to
   * JSON only on demand.
   */
  private final String json;

  private final ListingEntry entry;

  private ListedKey(Key key, boolean isPrefix, String json, ListingEntry entry) {
    this.key = key;
    this.isPrefix = isPrefix;
    this.json = json;
    this.entry = entry;
  }

  ListedKey(Key key, boolean isPrefix, String json) {
    this(key, isPrefix, json, null);
  }

  /** A key with its JSON. */
  public ListedKey(Key key, String json) {
    this(key, false, json);
  }

  /** The key, or the common beginning of several. */
  public Key key() {
    return key;
  }

  /** Whether this entry is the common beginning of several keys. */
  public boolean isPrefix() {
    return isPrefix;
  }

  /** Its {@link ListingEntry}; for a prefix, an object with only that. */
  @JsonValue
  @JsonRawValue
  public String json() {
    return json == null ? WireJson.text(entry) : json;
  }

  /** The properties of its value. */
  public ListingEntry entry() throws IOException {
    return json == null
        ? entry
        : WireJson.read(json.getBytes(StandardCharsets.UTF_8), ListingEntry.class);
  }

  /** As {@link #entry}, but throws BAD_GATEWAY if the disk has sent a malformed one. */
  public ListingEntry entryFromDisk() {
    try {
      return entry();
    } catch (IOException e) {
      throw new KittenException(ErrorCode.BAD_GATEWAY, "A disk sent a malformed list.", e);
    }
  }

  /** A key with its present value. */
  public static ListedKey of(Metadata metadata) {
    return of(metadata, false, false);
  }

  /**
   * A key with its present value. If its bucket has versions, the entry has an id even for the
   * version {@code null}.
   */
  public static ListedKey of(Metadata metadata, boolean hasVersions, boolean isDamaged) {
    return new ListedKey(
        metadata.key(),
        false,
        null,
        entryOf(metadata, null, hasVersions || metadata.hasId(), isDamaged));
  }

  /** A value under another key, without its place in a history and its expiry. */
  public static ListedKey renamed(Key key, ListingEntry value) {
    return new ListedKey(
        key,
        false,
        null,
        new ListingEntry(
            key.text(),
            value.size(),
            value.etag(),
            value.contentType(),
            value.digest(),
            value.md5(),
            value.partsMd5(),
            value.modifiedAt(),
            null,
            null,
            null,
            null,
            null,
            null,
            false));
  }

  /** A key with the value that undo would bring back. */
  public static ListedKey ofFormer(Metadata metadata, boolean isHeld) {
    return new ListedKey(metadata.key(), false, null, entryOf(metadata, isHeld, false, false));
  }

  /** Describes a value, without its place in the history. */
  public static ListingEntry entryOf(Metadata metadata) {
    return entryOf(metadata, null, false, false);
  }

  /** Describes the lock of a value; null if it has none. */
  public static VersionEntry.Lock lockOf(Metadata metadata) {
    ObjectLock lock = ObjectLock.of(metadata);
    return lock.period().isEmpty() && !lock.isHeld()
        ? null
        : new VersionEntry.Lock(
            lock.period().map(period -> period.mode().wireName()).orElse(null),
            lock.period().map(ObjectLock.RetentionPeriod::until).orElse(null),
            lock.isHeld(),
            lock.daysAfter());
  }

  /** Whether an entry is a present value without the lock that its bucket gives to new ones. */
  public static boolean isUnprotected(VersionEntry entry, LockRule rule, Instant now) {
    return entry.latest()
        && entry.value() != null
        && !InternalKeys.isMirrorState(Key.of(entry.key()))
        && rule.lacksDefaultProtection(lockOf(entry), now);
  }

  /** The inverse of {@link #lockOf(Metadata)}. */
  public static ObjectLock lockOf(VersionEntry entry) {
    VersionEntry.Lock lock = entry.lock();
    return lock == null
        ? ObjectLock.NONE
        : new ObjectLock(
            Optional.ofNullable(lock.mode())
                .map(mode ->
                    new ObjectLock.RetentionPeriod(
                        ObjectLock.Mode.valueOf(Ascii.toUpperCase(mode)), lock.until())),
            Optional.of(lock.legalHold()),
            lock.daysAfter());
  }

  /**
   * @param isHeld null for a present value
   */
  private static ListingEntry entryOf(
      Metadata metadata, Boolean isHeld, boolean withVersion, boolean isDamaged) {
    boolean isFormer = isHeld != null;
    long deletion = metadata.origin().deletion();
    return new ListingEntry(
        metadata.key().text(),
        metadata.size(),
        isFormer ? null : metadata.etag(),
        metadata.contentType(),
        ValueDigests.text(metadata.digest()),
        metadata.md5().orElse(null),
        metadata.fields().values().get(RepresentationFields.PARTS_MD5),
        metadata.modified(),
        metadata.expires().orElse(null),
        isFormer ? metadata.written() : null,
        isHeld,
        withVersion ? new VersionId(metadata.historyId()).text() : null,
        (withVersion && !metadata.hasId()) ? true : null,
        isFormer && deletion != 0 ? HexFormat.of().toHexDigits(deletion) : null,
        isDamaged);
  }

  /** A prefix that stands for all keys that begin with it. */
  public static ListedKey ofPrefix(Key prefix) {
    byte[] json = WireJson.write(Map.of("prefix", prefix.text()));
    return new ListedKey(prefix, true, new String(json, StandardCharsets.UTF_8));
  }

  /** A key without a value, in the feed of changes. */
  public static ListedKey ofRemoved(Key key, boolean hasExpired) {
    byte[] json = WireJson.write(new Change(key.text(), Optional.empty(), hasExpired));
    return new ListedKey(key, new String(json, StandardCharsets.UTF_8));
  }

  /** A key of which only the name is known; it has no {@link #entry}. */
  public static ListedKey withoutEntry(Key key) {
    byte[] json = WireJson.write(Map.of("key", key.text()));
    return new ListedKey(key, new String(json, StandardCharsets.UTF_8));
  }
}
