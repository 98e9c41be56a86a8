package io.kittenfs.commands.diff;

import com.google.common.base.Ascii;
import com.google.common.base.Strings;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.diff.Item.Kind;
import io.kittenfs.commands.foreign.BucketDocument;
import io.kittenfs.commands.foreign.ForeignFailure;
import io.kittenfs.commands.foreign.ForeignS3;
import io.kittenfs.commands.foreign.ListedVersion;
import io.kittenfs.commands.targets.S3Address;
import io.kittenfs.model.ObjectLock;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** A folder or a bucket of an S3 server, or all its buckets, each as a folder. */
final class S3Side implements Side {
  private static final Pattern MD5_ETAG = Pattern.compile("[0-9a-fA-F]{32}");
  private static final Pattern PARTS_ETAG = Pattern.compile("[0-9a-f]{32}-[0-9]+");

  private final ForeignS3 s3;
  private final S3Address address;
  private final Instant now;
  private final Set<String> bucketsWithLocks = ConcurrentHashMap.newKeySet();

  /** What a name lacks to be a bucket and a key. */
  private final String prefix;

  S3Side(ForeignS3 s3, Instant now) {
    this.s3 = s3;
    this.address = s3.address();
    this.now = now;
    this.prefix = address.bucket().isEmpty() ? "" : address.bucket() + "/" + address.folder();
  }

  @Override
  public void list(boolean withVersions, Consumer<Item> items) throws IOException {
    AtomicBoolean hasAny = new AtomicBoolean();
    try {
      for (String bucket : s3.buckets()) {
        boolean hasVersions = withVersions && s3.hasVersions(bucket);
        if (hasVersions && s3.setting(bucket, BucketDocument.LOCK).isPresent()) {
          bucketsWithLocks.add(bucket);
        }
        s3.listUnsorted(
            bucket,
            address.folder(),
            hasVersions,
            version -> {
              hasAny.set(true);
              items.accept(item(version));
            });
      }
    } catch (ForeignFailure e) {
      throw failure(e);
    }
    if (!hasAny.get() && !address.folder().isEmpty()) {
      throw new CommandFailure("There is nothing under " + address + ".", CommandFailure.NOT_FOUND);
    }
  }

  private Item item(ListedVersion version) {
    String etag = version.etag();
    return new Item(
        version.path().substring(prefix.length()),
        version.marker() ? Kind.DELETE_MARKER : Kind.CONTENT,
        Strings.emptyToNull(version.id()),
        version.size(),
        etag,
        new ContentDigests(
            null,
            MD5_ETAG.matcher(etag).matches() ? Ascii.toLowerCase(etag) : null,
            PARTS_ETAG.matcher(etag).matches() ? etag : null),
        null);
  }

  private ListedVersion version(Item item) {
    String[] path = (prefix + item.name()).split("/", 2);
    String id = Strings.nullToEmpty(item.version());
    return new ListedVersion(path[0], path[1], id, false, false, item.size(), item.etag(), now);
  }

  @Override
  public Map<String, String> properties(Item item) throws IOException {
    ListedVersion version = version(item);
    try {
      ObjectLock lock =
          bucketsWithLocks.contains(version.bucket()) ? s3.lock(version) : ObjectLock.NONE;
      return ObjectProperties.of(s3.headers(version), s3.tags(version), lock, now);
    } catch (ForeignFailure e) {
      throw failure(e);
    }
  }

  @Override
  public void read(Item item, OutputStream out) throws IOException {
    try (InputStream bytes = s3.open(version(item))) {
      bytes.transferTo(out);
    } catch (ForeignFailure e) {
      throw failure(e);
    }
  }

  private static CommandFailure failure(ForeignFailure cause) {
    return new CommandFailure(
        cause.getMessage(),
        switch (cause.kind()) {
          case NO_ANSWER -> CommandFailure.UNAVAILABLE;
          case GONE -> CommandFailure.NOT_FOUND;
          default -> CommandFailure.FAILED;
        });
  }
}
