package io.kittenfs.s3.events;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kittenfs.api.ListingEntry;
import io.kittenfs.feed.FeedReader;
import io.kittenfs.http.RequestNotes;
import io.kittenfs.model.event.EventFilter;
import io.kittenfs.model.event.EventType;
import io.kittenfs.s3.operations.Listings;
import io.kittenfs.s3.operations.ObjectFields;
import io.kittenfs.wire.feed.ObjectChange;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * A change of an object, with the fields that MinIO sends. The fields about the request are empty,
 * since no write stores them.
 */
public record S3Event(EventType type, ObjectChange change) {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  /**
   * The events of a page of the feed, the oldest first. The feed records only the resulting states,
   * so a copy or a form upload is reported as an ordinary or multipart upload.
   */
  public static Stream<S3Event> of(FeedReader.Page page) {
    return page.changes().stream()
        .map(ObjectChange::of)
        .sorted(Comparator.comparingLong(ObjectChange::sequence))
        .map(change -> new S3Event(likelyTypeOf(change), change));
  }

  private static EventType likelyTypeOf(ObjectChange change) {
    if (change.value() == null) {
      return change.version() == null ? EventType.DELETE : EventType.DELETE_MARKER_CREATED;
    }
    return change.value().partsMd5() == null ? EventType.PUT : EventType.COMPLETE_MULTIPART_UPLOAD;
  }

  private String object() {
    return change.key().substring(change.key().indexOf('/') + 1);
  }

  /**
   * Whether a filter may match this event of the feed. The feed does not tell uploads from copies
   * and forms, so filters for those match, too.
   */
  public boolean mayBeWantedBy(EventFilter filter) {
    return filter.matches(type, change.key())
        || (type.creates() && filter.matches(EventType.COPY, change.key()))
        || (type == EventType.PUT && filter.matches(EventType.POST, change.key()));
  }

  /** The body for a webhook. */
  public String forWebhook() {
    ObjectNode body =
        JsonNodeFactory.instance
            .objectNode()
            .put("EventName", type.s3Name())
            .put("Key", change.key());
    // Escapes the key as Go escapes a query, to match MinIO.
    String key =
        URLEncoder.encode(object(), StandardCharsets.UTF_8).replace("*", "%2A").replace("%7E", "~");
    describe(body.putArray("Records").addObject(), key, true, true);
    return body.toString();
  }

  /** The line for a listener, in which MinIO does not escape the key. */
  String forListener(boolean withAuthor, boolean withMetadata) {
    ObjectNode line = JsonNodeFactory.instance.objectNode();
    describe(line.putArray("Records").addObject(), object(), withAuthor, withMetadata);
    return line + "\n";
  }

  private void describe(ObjectNode record, String key, boolean withAuthor, boolean withMetadata) {
    String author = withAuthor ? RequestNotes.Sender.nameIn(change.author()) : "";
    String bucket = change.key().substring(0, change.key().indexOf('/'));
    record
        .put("eventVersion", "2.0")
        .put("eventSource", "minio:s3")
        .put("awsRegion", "")
        .put("eventTime", TIME.format(change.happenedAt()))
        .put("eventName", type.s3Name());
    record.putObject("userIdentity").put("principalId", author);
    record
        .putObject("requestParameters")
        .put("principalId", author)
        .put("region", "")
        .put("sourceIPAddress", "");
    ObjectNode response = record.putObject("responseElements");
    Stream.of("x-amz-id-2", "x-amz-request-id", "x-minio-deployment-id", "x-minio-origin-endpoint")
        .forEach(name -> response.put(name, ""));
    ObjectNode s3 =
        record.putObject("s3").put("s3SchemaVersion", "1.0").put("configurationId", "Config");
    s3.putObject("bucket")
        .put("name", bucket)
        .put("arn", "arn:aws:s3:::" + bucket)
        .putObject("ownerIdentity")
        .put("principalId", author);
    describeObject(s3.putObject("object").put("key", key), withMetadata);
    record.putObject("source").put("host", "").put("port", "").put("userAgent", "");
  }

  private void describeObject(ObjectNode object, boolean withMetadata) {
    ListingEntry value = change.value();
    if (value != null) {
      if (value.size() > 0) {
        object.put("size", value.size());
      }
      object
          .put("eTag", ObjectFields.etag(value).replace("\"", ""))
          .put("contentType", value.contentType());
      if (withMetadata) {
        ObjectNode metadata = object.putObject("userMetadata");
        Listings.userMetadata(change.fields()).forEach(metadata::put);
      }
    }
    if (change.version() != null) {
      object.put("versionId", change.version());
    }
    object.put("sequencer", HexFormat.of().withUpperCase().toHexDigits(change.sequence()));
  }
}
