package io.kittenfs.s3;

import com.google.common.io.BaseEncoding;
import io.kittenfs.client.NodeStream;
import io.kittenfs.cluster.ClusterClient;
import io.kittenfs.cluster.ClusterListing;
import io.kittenfs.cluster.KvRequest;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.keys.ReplayableBody;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.wire.KvProtocol;
import io.kittenfs.wire.ListedKey;
import io.kittenfs.wire.ListingEntry;
import io.kittenfs.wire.ValuePart;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Uploads in parts. The key {@code .s3/ID} holds the target of an upload and the fields of its
 * value, {@code .s3/ID/00001-N} its first part, and {@code .s3/ID/done} the ETag of its value once
 * it is complete. N puts the part into the slot of the target, whose owner joins the parts. All
 * expire after a week. Safe for use by many threads.
 */
final class MultipartUploads {
  private static final Logger LOG = LoggerFactory.getLogger(MultipartUploads.class);

  private static final String PLACE = ".s3/";
  private static final String DONE = "/done";
  private static final Map<String, String> A_WEEK = Map.of("ttl", "7d");
  private static final Map<String, String> FOREVER = Map.of(KvProtocol.FOREVER, "true");
  private static final int MOST_PARTS = 10_000;
  private static final int ID_BYTES = 16;

  private final ClusterClient client;
  private final ObjectRoutes objects;
  private final RandomGenerator random;
  private final InstantSource clock;

  /** A part that was stored. */
  private record Part(Key key, ListingEntry entry) {
    int number() {
      int start = key.text().indexOf('/', PLACE.length()) + 1;
      return Integer.parseInt(key.text().substring(start, start + 5));
    }

    String etag() {
      return ObjectFields.etag(entry.md5(), entry.etag());
    }

    ValuePart listed() {
      return new ValuePart(key.text(), entry.etag());
    }
  }

  /**
   * @param random a secure source: anyone who knows the id of an upload can add parts
   */
  MultipartUploads(
      ClusterClient client, ObjectRoutes objects, RandomGenerator random, InstantSource clock) {
    this.client = client;
    this.objects = objects;
    this.random = random;
    this.clock = clock;
  }

  private static Key part(String id, int number, Target target) {
    int slot = target.key().slot();
    String start = PLACE + id + "/%05d-".formatted(number);
    // About a thousand attempts, which take a millisecond.
    return IntStream.iterate(0, i -> i + 1)
        .mapToObj(i -> Key.of(start + i))
        .filter(key -> key.slot() == slot)
        .findFirst()
        .orElseThrow();
  }

  /** Begins an upload. */
  void begin(Exchange exchange, Target target) throws IOException {
    byte[] bytes = new byte[ID_BYTES];
    random.nextBytes(bytes);
    String id = BaseEncoding.base16().lowerCase().encode(bytes);
    objects.store(
        Key.of(PLACE + id),
        ObjectFields.stored(exchange),
        A_WEEK,
        ReplayableBody.of(target.text().getBytes(StandardCharsets.UTF_8)));
    Xml.of("InitiateMultipartUploadResult")
        .add("Bucket", target.bucket())
        .add("Key", target.object())
        .add("UploadId", id)
        .write(exchange, 200);
  }

  /**
   * The header fields of an upload's value.
   *
   * @throws S3Error when there is no such upload for this target
   */
  private List<Map.Entry<String, String>> fields(String id, Target target) throws IOException {
    if (id.matches("[0-9a-f]{32}")) {
      try (NodeStream upload = client.send(KvRequest.of("GET", Key.of(PLACE + id)))) {
        if (text(upload).filter(target.text()::equals).isPresent()) {
          return ObjectFields.stored(
              name -> name.equals(RepresentationFields.MD5) ? null : upload.header(name));
        }
      }
    }
    throw new S3Error(
        404, "NoSuchUpload", "There is no upload " + id + ": it ended, or is older than a week.");
  }

  /** Stores a part, from the body or another object. */
  void put(Exchange exchange, Signer signer, Target target, String id) throws IOException {
    int number = Parameters.of(exchange).number("partNumber", 0, 1, MOST_PARTS);
    var unused = fields(id, target);
    List<Map.Entry<String, String>> raw =
        List.of(
            Map.entry(KvProtocol.RAW_BODY, "raw"), Map.entry(RepresentationFields.MD5, "wanted"));
    if (!ObjectRoutes.isCopy(exchange)) {
      objects.put(exchange, signer, part(id, number, target), raw, A_WEEK);
      return;
    }
    Target source = objects.source(exchange, signer);
    SlowAnswer answer = new SlowAnswer(exchange);
    try (NodeStream value = objects.open(source.key(), ObjectFields.conditionsOnSource(exchange))) {
      Optional<String> range = exchange.header("x-amz-copy-source-range");
      long whole = ObjectRoutes.length(value);
      long length = range.isPresent() ? length(range.get(), whole) : whole;
      JoinedValues body =
          new JoinedValues(client).add(source.key(), value.header("ETag"), range, length);
      String etag = answer.await(() -> objects.store(part(id, number, target), raw, A_WEEK, body));
      answer.end(Xml.of("CopyPartResult").add("LastModified", clock.instant()).add("ETag", etag));
    } catch (S3Error | KittenException error) {
      answer.refuse(S3Error.ofEither(error));
    }
  }

  private static long length(String range, long whole) {
    if (range.matches("bytes=[0-9]{1,18}-[0-9]{1,18}")) {
      String[] ends = range.substring("bytes=".length()).split("-", 2);
      long first = Long.parseLong(ends[0]);
      long last = Long.parseLong(ends[1]);
      if (first <= last && last < whole) {
        return last - first + 1;
      }
      throw new S3Error(416, "InvalidRange", "The source has " + whole + " bytes.");
    }
    throw S3Error.invalid("The range must have the form bytes=0-99.");
  }

  /** Joins the parts that the body lists. */
  void complete(Exchange exchange, Signer signer, Target target, String id) throws IOException {
    List<Map<String, String>> wanted =
        XmlBody.read(
            CheckedBody.document(exchange, signer, Checks.ofBody(exchange)),
            "Part",
            List.of("PartNumber", "ETag"),
            MOST_PARTS);
    List<Map.Entry<String, String>> headers = new ArrayList<>(ObjectFields.conditions(exchange));
    Optional<String> done = etagOfComplete(id, target);
    if (done.isPresent()) {
      completed(exchange, target, done.get()).write(exchange, 200);
      return;
    }
    headers.addAll(fields(id, target));
    headers.addAll(ObjectFields.once(exchange));
    List<ObjectChecksum> checksums = ObjectChecksum.of(exchange);
    SlowAnswer answer = new SlowAnswer(exchange);
    try {
      List<Part> uploaded = parts(id);
      List<Part> parts = chosen(uploaded, wanted);
      long bytes = parts.stream().mapToLong(part -> part.entry().size()).sum();
      Optional<String> size = exchange.header("x-amz-mp-object-size");
      if (size.isPresent() && !size.get().equals(Long.toString(bytes))) {
        throw new S3Error(400, "InvalidRequest", "The parts have " + bytes + " bytes.");
      }
      String etag =
          answer.await(
              () -> {
                for (ObjectChecksum checksum : checksums) {
                  checksum.verify(parts.stream().map(part -> read(List.of(part))).toList());
                }
                String stored = join(parts, bytes, target.key(), headers);
                objects.store(
                    Key.of(PLACE + id + DONE),
                    List.of(Map.entry(KvProtocol.RAW_BODY, "raw")),
                    A_WEEK,
                    ReplayableBody.of((stored + target.text()).getBytes(StandardCharsets.UTF_8)));
                forget(id, uploaded);
                return stored;
              });
      answer.end(completed(exchange, target, etag));
    } catch (S3Error | KittenException error) {
      answer.refuse(S3Error.ofEither(error));
    }
  }

  private static Xml completed(Exchange exchange, Target target, String etag) {
    return Xml.of("CompleteMultipartUploadResult")
        .add("Location", target.url(exchange))
        .add("Bucket", target.bucket())
        .add("Key", target.object())
        .add("ETag", etag);
  }

  /** The ETag of an upload that an earlier request has completed: clients repeat such requests. */
  private Optional<String> etagOfComplete(String id, Target target) throws IOException {
    if (!id.matches("[0-9a-f]{32}")) {
      return Optional.empty();
    }
    try (NodeStream done = client.send(KvRequest.of("GET", Key.of(PLACE + id + DONE)))) {
      return text(done)
          .filter(text -> text.endsWith('"' + target.text()))
          .map(text -> text.substring(0, text.length() - target.text().length()));
    }
  }

  /** The parts that a client lists, which must be there with these ETags. */
  private static List<Part> chosen(List<Part> there, List<Map<String, String>> wanted) {
    Map<Integer, Part> byNumber = new HashMap<>();
    there.forEach(part -> byNumber.put(part.number(), part));
    List<Part> chosen = new ArrayList<>();
    int last = 0;
    for (Map<String, String> each : wanted) {
      int number = number(each.get("PartNumber"));
      if (number <= last) {
        throw new S3Error(400, "InvalidPartOrder", "List the parts in their order.");
      }
      last = number;
      Part part = byNumber.get(number);
      String etag = each.getOrDefault("ETag", "").replace("\"", "");
      if (part == null || !part.etag().equals('"' + etag + '"')) {
        throw new S3Error(
            400, "InvalidPart", "Part " + number + " is missing, or has another ETag.");
      }
      chosen.add(part);
    }
    return chosen;
  }

  /** Stores parts under a key, one after the other, and returns the ETag. */
  private String join(
      List<Part> parts, long bytes, Key key, List<Map.Entry<String, String>> headers)
      throws IOException {
    if (parts.stream().allMatch(part -> part.key().slot() == key.slot())) {
      return objects.store(
          key,
          headers,
          Map.of(KvProtocol.JOINED, "true"),
          new PartList(parts.stream().map(Part::listed).toList(), bytes));
    }
    // An upload that an earlier release began: its parts are anywhere.
    return objects.store(key, headers, Map.of(), read(parts));
  }

  private JoinedValues read(List<Part> parts) {
    JoinedValues value = new JoinedValues(client);
    parts.forEach(
        part -> value.add(part.key(), part.entry().etag(), Optional.empty(), part.entry().size()));
    return value;
  }

  private static int number(String text) {
    if (text == null || !text.matches("[0-9]{1,5}")) {
      throw new S3Error(400, "MalformedXML", "Each part needs a PartNumber.");
    }
    return Integer.parseInt(text);
  }

  /** Ends an upload without a value. */
  void abort(Exchange exchange, Target target, String id) throws IOException {
    var unused = fields(id, target);
    delete(id, parts(id));
    exchange.status(204);
  }

  /** Deletes an upload, as far as that is possible now. Parts that stay expire. */
  private void forget(String id, List<Part> parts) throws IOException {
    try {
      delete(id, parts);
    } catch (KittenException | S3Error e) {
      LOG.info("Parts of the upload {} stay until they expire: {}", id, e.getMessage());
    }
  }

  /** The upload itself goes last, so that an abort can be repeated after a failure. */
  private void delete(String id, List<Part> parts) throws IOException {
    for (Part part : parts) {
      objects.delete(part.key(), FOREVER, List.of());
    }
    objects.delete(Key.of(PLACE + id), FOREVER, List.of());
  }

  /** The text of a key that describes an upload; empty if there is no such key. */
  private static Optional<String> text(NodeStream answer) throws IOException {
    if (answer.status() == 404) {
      return Optional.empty();
    }
    if (answer.status() != 200) {
      throw S3Error.of(answer);
    }
    return Optional.of(new String(answer.body().readAllBytes(), StandardCharsets.UTF_8));
  }

  private List<Part> parts(String id) throws IOException {
    List<Part> parts = new ArrayList<>();
    ClusterListing listing =
        client.list(ListScope.of(PLACE + id + "/"), Optional.empty(), MOST_PARTS);
    for (Optional<ListedKey> part = listing.next(); part.isPresent(); part = listing.next()) {
      if (!part.get().key().text().endsWith(DONE)) {
        parts.add(new Part(part.get().key(), part.get().entry()));
      }
    }
    return parts;
  }

  /** Lists the parts of an upload. */
  void list(Exchange exchange, Target target, String id) throws IOException {
    var unused = fields(id, target);
    Xml answer =
        Xml.of("ListPartsResult")
            .add("Bucket", target.bucket())
            .add("Key", target.object())
            .add("UploadId", id)
            .add("IsTruncated", false);
    for (Part part : parts(id)) {
      answer
          .begin("Part")
          .add("PartNumber", part.number())
          .add("LastModified", part.entry().modifiedAt())
          .add("ETag", part.etag())
          .add("Size", part.entry().size())
          .end("Part");
    }
    answer.write(exchange, 200);
  }

  /** Lists the uploads of a bucket that have not ended. */
  void listAll(Exchange exchange, Target bucket) throws IOException {
    Xml answer =
        Xml.of("ListMultipartUploadsResult")
            .add("Bucket", bucket.bucket())
            .add("IsTruncated", false);
    String start = bucket.text() + Parameters.of(exchange).text("prefix");
    ClusterListing listing = client.list(new ListScope(PLACE, "/"), Optional.empty(), MOST_PARTS);
    for (Optional<ListedKey> entry = listing.next(); entry.isPresent(); entry = listing.next()) {
      if (entry.get().isPrefix()) {
        continue;
      }
      try (NodeStream upload = client.send(KvRequest.of("GET", entry.get().key()))) {
        String text = text(upload).orElse("");
        if (text.startsWith(start)) {
          answer
              .begin("Upload")
              .add("Key", text.substring(bucket.text().length()))
              .add("UploadId", entry.get().key().text().substring(PLACE.length()))
              .add("Initiated", entry.get().entry().modifiedAt())
              .end("Upload");
        }
      }
    }
    answer.write(exchange, 200);
  }
}
