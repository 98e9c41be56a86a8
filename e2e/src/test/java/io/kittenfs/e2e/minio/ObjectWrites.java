package io.kittenfs.e2e.minio;

import com.google.common.base.Ascii;
import com.google.common.collect.ObjectArrays;
import com.google.common.xml.XmlEscapers;
import io.kittenfs.fixture.Choices;
import io.kittenfs.http.Reply;
import io.kittenfs.s3.Operation;
import java.util.List;
import java.util.function.Predicate;

/** The steps of an {@link ImportHistory} that write objects. */
record ObjectWrites(ImportHistory history, Choices choices, ObjectOptions options) {
  private static final String BYPASS = "x-amz-bypass-governance-retention";
  private static final String CHECKSUM = "x-amz-checksum-";
  private static final int MIN_PART_BYTES = 5 << 20;

  List<Drawer> drawers() {
    return List.of(
        new Drawer(Operation.PUT_OBJECT, 70, this::put),
        new Drawer(Operation.PUT_OBJECT, 5, this::putInChunks),
        new Drawer(Operation.PUT_OBJECT, 2, this::putWithLatin1),
        new Drawer("form upload", 5, this::postForm),
        new Drawer(Operation.COPY_OBJECT, 20, () -> copy(existing(), options.name())),
        new Drawer(Operation.COPY_OBJECT, 30, this::copyOntoItself),
        new Drawer(Operation.DELETE_OBJECT, 25, this::delete),
        new Drawer(Operation.DELETE_OBJECTS, 4, this::deleteSeveral),
        new Drawer(Operation.PUT_OBJECT_ACL, 1, this::putAcl),
        new Drawer(Operation.PUT_OBJECT_TAGGING, 12, this::putTags),
        new Drawer(Operation.DELETE_OBJECT_TAGGING, 4, this::deleteTags),
        new Drawer(Operation.PUT_OBJECT_RETENTION, 6, this::putRetention),
        new Drawer(Operation.PUT_OBJECT_LEGAL_HOLD, 5, this::putLegalHold),
        inParts(Operation.CREATE_MULTIPART_UPLOAD, 1),
        inParts(Operation.UPLOAD_PART, 1),
        inParts(Operation.UPLOAD_PART_COPY, 2),
        inParts(Operation.ABORT_MULTIPART_UPLOAD, 1),
        inParts(Operation.COMPLETE_MULTIPART_UPLOAD, 4));
  }

  private ObjectName existing() {
    return existing(name -> true, options.name());
  }

  /** A key that was written, with or without a version. */
  private ObjectName existing(Predicate<ObjectName> filter, ObjectName otherwise) {
    ObjectName name =
        history.anyCreated(filter.and(it -> ObjectOptions.isDrawn(it.key())), otherwise);
    if (choices.nextBoolean()) {
      return name.present();
    }
    return name.version().isEmpty() && choices.nextBoolean() ? name.withVersion() : name;
  }

  private ObjectName locked() {
    return existing(it -> it.bucket().equals("locked"), new ObjectName("locked", "a", ""));
  }

  private static S3Request request(Operation operation, ObjectName name) {
    S3Request request = new S3Request(operation.name(), operation.method(), name.key());
    if (!operation.parameter().isEmpty()) {
      request.with(operation.parameter(), "");
    }
    return name.version().isEmpty() ? request : request.with("versionId", name.version());
  }

  private void put() {
    ObjectName name = options.name();
    S3Request request = request(Operation.PUT_OBJECT, name).body(options.body(name.key()));
    request.fields.putAll(options.headers(name.bucket()));
    addChecksum(request, options.checksumAlgorithm());
    if (choices.nextInt(10) == 0) {
      request.way = S3Request.Way.URL;
      request.label("presigned " + request.label);
    }
    history.send(name.bucket(), request);
  }

  private static void addChecksum(S3Request request, String algorithm) {
    if (!algorithm.isEmpty()) {
      request.fields.put(
          CHECKSUM + Ascii.toLowerCase(algorithm), FieldValues.checksum(algorithm, request.body));
    }
  }

  /** With a trailing checksum, as the SDKs of AWS upload. */
  private void putInChunks() {
    ObjectName name = options.name();
    String body = options.body(name.key());
    String algorithm = choices.of("CRC32", "CRC32C", "SHA1", "SHA256");
    String trailer = CHECKSUM + Ascii.toLowerCase(algorithm);
    S3Request request =
        request(Operation.PUT_OBJECT, name)
            .body(
                (body.isEmpty() ? "" : "%x\r\n%s\r\n".formatted(body.length(), body))
                    + "0\r\n%s:%s\r\n\r\n"
                        .formatted(trailer, FieldValues.checksum(algorithm, body)));
    request.headers.put("Content-MD5", FieldValues.checksum("MD5", body));
    request.fields.put("X-Amz-Content-Sha256", "STREAMING-UNSIGNED-PAYLOAD-TRAILER");
    request.fields.put("Content-Encoding", choices.of("aws-chunked", "aws-chunked,gzip"));
    request.fields.put("x-amz-decoded-content-length", Integer.toString(body.length()));
    request.fields.put("x-amz-trailer", trailer);
    history.send(name.bucket(), request);
  }

  private void putWithLatin1() {
    ObjectName name = options.name();
    String body = options.body(name.key());
    String[] headers =
        ObjectArrays.concat(
            history.server().root().signed("PUT", name.target(), body),
            "Content-Disposition: attachment; filename=\"café.txt\"");
    Reply reply = history.server().client().sendText("PUT", name.target(), body, headers);
    history.record("PUT_OBJECT with Latin-1 /" + name, reply);
    history.remember(name.bucket(), name.key(), reply);
  }

  private void postForm() {
    ObjectName name = options.name();
    S3Request request = new S3Request("form", "POST", name.key()).body(options.body(name.key()));
    request.way = S3Request.Way.FORM;
    request.fields.putAll(options.headers(name.bucket()));
    if (request.fields.remove("x-amz-tagging") != null) {
      request.fields.put("tagging", ObjectOptions.tagging(choices));
    }
    history.send(name.bucket(), request);
  }

  /** Replaces the metadata of a version, or makes an old version the present one. */
  private void copyOntoItself() {
    ObjectName source = existing();
    copy(source, source.present());
  }

  private void copy(ObjectName source, ObjectName target) {
    S3Request request = request(Operation.COPY_OBJECT, target);
    request.fields.putAll(options.headers(target.bucket()));
    request.fields.put("x-amz-copy-source", source.target());
    request.fields.put(
        "x-amz-metadata-directive",
        source.equals(target) ? "REPLACE" : choices.of("COPY", "REPLACE"));
    request.fields.put("x-amz-tagging-directive", choices.of("COPY", "REPLACE"));
    String algorithm = options.checksumAlgorithm();
    if (!algorithm.isEmpty()) {
      request.fields.put(CHECKSUM + "algorithm", algorithm);
    }
    history.send(target.bucket(), request);
  }

  private void delete() {
    ObjectName name = existing();
    S3Request request = request(Operation.DELETE_OBJECT, name);
    request.fields.put(BYPASS, Boolean.toString(choices.nextBoolean()));
    history.send(name.bucket(), request);
  }

  private void deleteSeveral() {
    ObjectName first = existing();
    StringBuilder body = new StringBuilder("<Delete><Quiet>" + choices.nextBoolean() + "</Quiet>");
    for (ObjectName name :
        choices.list(1, 3, () -> existing(it -> it.bucket().equals(first.bucket()), first))) {
      body.append(
          "<Object><Key>%s</Key><VersionId>%s</VersionId></Object>"
              .formatted(XmlEscapers.xmlContentEscaper().escape(name.key()), name.version()));
    }
    history.send(
        first.bucket(),
        request(Operation.DELETE_OBJECTS, new ObjectName(first.bucket(), "", ""))
            .body(body + "</Delete>"));
  }

  private void putAcl() {
    ObjectName name = existing();
    S3Request request = request(Operation.PUT_OBJECT_ACL, name);
    request.fields.put("x-amz-acl", choices.of("private", "public-read"));
    history.send(name.bucket(), request);
  }

  private void putTags() {
    ObjectName name = existing();
    history.send(
        name.bucket(),
        request(Operation.PUT_OBJECT_TAGGING, name).body(ObjectOptions.tagging(choices)));
  }

  private void deleteTags() {
    ObjectName name = existing();
    history.send(name.bucket(), request(Operation.DELETE_OBJECT_TAGGING, name));
  }

  private void putRetention() {
    S3Request request =
        request(Operation.PUT_OBJECT_RETENTION, locked())
            .body(
                choices.nextInt(4) == 0
                    ? "<Retention></Retention>"
                    : "<Retention><Mode>%s</Mode><RetainUntilDate>%s</RetainUntilDate></Retention>"
                        .formatted(options.lockMode(), options.futureTime()));
    request.fields.put(BYPASS, "true");
    history.send("locked", request);
  }

  private void putLegalHold() {
    history.send(
        "locked",
        request(Operation.PUT_OBJECT_LEGAL_HOLD, locked())
            .body("<LegalHold><Status>%s</Status></LegalHold>".formatted(choices.of("ON", "OFF"))));
  }

  private Drawer inParts(Operation operation, int times) {
    return new Drawer(operation, times, () -> upload(operation));
  }

  /** An upload that ends with this operation, except that a copied part is completed. */
  private void upload(Operation last) {
    ObjectName name = options.name();
    String algorithm = last == Operation.UPLOAD_PART_COPY ? "" : options.checksumAlgorithm();
    S3Request begin = request(Operation.CREATE_MULTIPART_UPLOAD, name);
    begin.fields.putAll(options.headers(name.bucket()));
    if (!algorithm.isEmpty()) {
      begin.fields.put(CHECKSUM + "algorithm", algorithm);
    }
    if (algorithm.startsWith("CRC") && (algorithm.endsWith("NVME") || choices.nextBoolean())) {
      begin.fields.put(CHECKSUM + "type", "FULL_OBJECT");
    }
    Reply begun = history.send(name.bucket(), begin);
    if (begun.status() != 200 || last == Operation.CREATE_MULTIPART_UPLOAD) {
      return;
    }
    String id = SigningClient.uploadId(begun);
    StringBuilder parts = new StringBuilder();
    int number = 0;
    for (int left = choices.of(1, 1, 1, 1, 2, 2, 2, 3); left > 0; left--) {
      number += choices.of(1, 1, 6);
      S3Request part = part(name, left == 1, last == Operation.UPLOAD_PART_COPY);
      addChecksum(part, algorithm);
      Reply reply = history.send(name.bucket(), part.with("partNumber", "" + number), id);
      // A completion may leave out a part that was uploaded.
      if (left == 1 || choices.nextInt(6) > 0) {
        parts.append(entry(number, reply, algorithm));
      }
    }
    if (last == Operation.ABORT_MULTIPART_UPLOAD) {
      history.send(name.bucket(), request(last, name), id);
    } else if (last != Operation.UPLOAD_PART) {
      history.send(
          name.bucket(),
          request(Operation.COMPLETE_MULTIPART_UPLOAD, name)
              .body("<CompleteMultipartUpload>" + parts + "</CompleteMultipartUpload>"),
          id);
    }
  }

  private S3Request part(ObjectName name, boolean isLast, boolean copiesLast) {
    if (!isLast || !copiesLast) {
      return request(Operation.UPLOAD_PART, name)
          .body(isLast ? options.body("") : options.text(MIN_PART_BYTES + choices.nextInt(3)));
    }
    S3Request copy = request(Operation.UPLOAD_PART_COPY, name);
    copy.fields.put("x-amz-copy-source", existing().target());
    if (choices.nextBoolean()) {
      copy.fields.put("x-amz-copy-source-range", "bytes=1-20");
    }
    return copy;
  }

  private static String entry(int number, Reply part, String algorithm) {
    String etag =
        part.header("ETag") != null
            ? part.header("ETag")
            : part.text().replaceAll("(?s).*<ETag>(.*)</ETag>.*|.*", "$1");
    String sum = part.header(CHECKSUM + algorithm);
    return "<Part><PartNumber>%d</PartNumber><ETag>%s</ETag>%s</Part>"
        .formatted(
            number,
            etag,
            sum == null ? "" : "<Checksum%s>%s</Checksum%s>".formatted(algorithm, sum, algorithm));
  }
}
