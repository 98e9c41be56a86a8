package io.kittenfs.app.imports;

import com.google.common.base.Ascii;
import com.google.common.base.Strings;
import com.google.common.base.Utf8;
import com.google.common.collect.ImmutableList;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.request.MediaTypes;
import io.kittenfs.model.ObjectLock;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.s3.operations.ObjectFields;
import io.kittenfs.s3.protocol.S3Error;
import io.kittenfs.s3.protocol.Tags;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Translates the S3 headers of a version. A header that KittenFS cannot store is reported, and the
 * others are imported.
 */
public final class ObjectHeaders {
  private static final String LOCK_HEADER_PREFIX = "x-amz-object-lock-";
  private static final String USER_METADATA_PREFIX = "x-amz-meta-";

  /** The headers that have the same name in KittenFS. */
  private static final ImmutableList<String> SAME_NAME_HEADERS =
      ImmutableList.of(
          RepresentationFields.CONTENT_TYPE,
          "Content-Encoding",
          "Content-Language",
          RepresentationFields.CACHE_CONTROL);

  private final String objectName;
  private final Findings findings;

  /** The stored headers that are not translated yet. */
  private final Map<String, String> untranslatedHeaders;

  private RepresentationFields fields = RepresentationFields.ofType(MediaTypes.BYTES);

  private ObjectHeaders(String objectName, Map<String, String> headers, Findings findings) {
    this.objectName = objectName;
    this.findings = findings;
    this.untranslatedHeaders = new HashMap<>(headers);
  }

  /**
   * The header fields that a version keeps in KittenFS.
   *
   * @param objectName the name under which problems with this version are reported
   * @param headers with names in lower case, and one character for each byte of their values
   * @param checksum such as {@code crc32=NhCmhg==}, or empty
   */
  public static RepresentationFields of(
      String objectName, Map<String, String> headers, String checksum, Findings findings) {
    return new ObjectHeaders(objectName, headers, findings).translate(checksum);
  }

  /**
   * Translates all headers. The stored fields of an object share one size limit, so the most
   * important ones are added first.
   */
  private RepresentationFields translate(String checksum) {
    String etag = removeHeader("etag");
    boolean isMd5 = RecordedDigest.ofEtag(etag).isPresent();
    // The store computes a missing MD5 itself. The zeros reserve the room for it.
    fields =
        fields.with(
            isMd5 ? RepresentationFields.fieldNameForMd5(etag) : RepresentationFields.MD5,
            isMd5 ? etag : "0".repeat(32));
    addLock();
    add("checksum", RepresentationFields.S3_CHECKSUM, checksum, UnaryOperator.identity());
    SAME_NAME_HEADERS.forEach(
        name -> add(name, name, removeHeader(Ascii.toLowerCase(name)), UnaryOperator.identity()));
    add(
        "Expires",
        RepresentationFields.S3_EXPIRES,
        removeHeader("expires"),
        UnaryOperator.identity());
    add(
        RepresentationFields.DISPOSITION,
        RepresentationFields.DISPOSITION,
        removeHeader("content-disposition"),
        this::inUtf8);
    add(
        "tags",
        RepresentationFields.TAGS,
        removeHeader("x-amz-tagging"),
        it -> Tags.ofQuery(it).text());
    addMetadata();
    untranslatedHeaders.remove("x-amz-storage-class", "STANDARD");
    untranslatedHeaders.forEach((name, value) -> {
      if (!value.isEmpty() && !name.startsWith("x-minio-internal-")) {
        findings.noteGrouped(objectName, "KittenFS does not keep the header " + name + ".");
      }
    });
    return fields;
  }

  private String removeHeader(String header) {
    return Strings.nullToEmpty(untranslatedHeaders.remove(header));
  }

  /** Adds a field, or reports its loss and returns false. Empty text needs no field. */
  private boolean tryAdd(
      String nameInMessage, String field, String storedValue, UnaryOperator<String> convert) {
    try {
      String value = storedValue.isEmpty() ? "" : convert.apply(storedValue);
      fields = value.isEmpty() ? fields : fields.with(field, value);
      return true;
    } catch (KittenException | S3Error | DateTimeException | IllegalArgumentException e) {
      findings.reportLoss(
          objectName,
          Loss.HEADERS.because(
              "KittenFS cannot store its %s, which is too long or has an unusual character. The object can come without it."
                  .formatted(nameInMessage),
              e));
      return false;
    }
  }

  private void add(
      String nameInMessage, String field, String storedValue, UnaryOperator<String> convert) {
    var _ = tryAdd(nameInMessage, field, storedValue, convert);
  }

  private void addLock() {
    String until = removeHeader(LOCK_HEADER_PREFIX + "retain-until-date");
    Optional<Boolean> hold =
        Optional.ofNullable(Strings.emptyToNull(removeHeader(LOCK_HEADER_PREFIX + "legal-hold")))
            .map(text -> Ascii.equalsIgnoreCase(text, "ON"));
    add(
        "legal hold",
        RepresentationFields.LOCK,
        new ObjectLock(Optional.empty(), hold, 0).text(),
        UnaryOperator.identity());
    add(
        "retention",
        RepresentationFields.LOCK,
        removeHeader(LOCK_HEADER_PREFIX + "mode"),
        mode ->
            new ObjectLock(
                    Optional.of(
                        new ObjectLock.RetentionPeriod(
                            ObjectLock.Mode.valueOf(Ascii.toUpperCase(mode)),
                            Instant.parse(Ascii.toUpperCase(until)))),
                    hold,
                    0)
                .text());
  }

  /**
   * Converts a header that is not UTF-8 from Latin-1. Browsers read such bytes as Latin-1, so they
   * show the same file name.
   */
  private String inUtf8(String latin1Text) {
    if (Utf8.isWellFormed(latin1Text.getBytes(StandardCharsets.ISO_8859_1))) {
      return latin1Text;
    }
    findings.note(objectName, "its Content-Disposition is converted from Latin-1 to UTF-8.");
    return new String(latin1Text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
  }

  /** Adds the user's metadata, the shortest first, so that as few entries as possible are lost. */
  private void addMetadata() {
    List<String> kept = new ArrayList<>();
    List<String> names =
        untranslatedHeaders.keySet().stream()
            .filter(name -> name.startsWith(USER_METADATA_PREFIX))
            .sorted(
                Comparator.comparingInt((String name) -> untranslatedHeaders.get(name).length())
                    .thenComparing(Comparator.naturalOrder()))
            .toList();
    for (String name : names) {
      if (tryAdd(
          name,
          RepresentationFields.METADATA,
          name,
          next ->
              ObjectFields.encodeMetadata(
                  Stream.concat(kept.stream(), Stream.of(next)).toList(),
                  untranslatedHeaders::get))) {
        kept.add(name);
      }
    }
    names.forEach(untranslatedHeaders::remove);
  }
}
