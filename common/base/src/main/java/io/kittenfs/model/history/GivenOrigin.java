package io.kittenfs.model.history;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.google.common.base.Splitter;
import com.google.common.base.Strings;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Maps;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.Span;
import io.kittenfs.model.Timeline;
import io.kittenfs.model.VersionId;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The {@code Origin} of a version as a backup has recorded it: which tokens stored and deleted it,
 * and when it was current. A restore sends it with the version. Immutable; null arguments count as
 * empty.
 *
 * @param spans when the version was the present value; empty if its id and its end imply these
 *     times
 * @param sameAs the id of a newer version whose bytes it shares
 * @param undone whether the version is a delete marker whose key was restored ({@code
 *     Origin.Trait#UNDONE})
 * @param held whether an old version has {@code Origin.Trait#HELD}
 * @param storedAt when the version got its id; null if the id implies this time
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@RecordBuilder
public record GivenOrigin(
    String storedBy,
    String endedBy,
    List<Span> spans,
    String sameAs,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        boolean undone,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY) boolean held,
    Instant storedAt)
    implements GivenOriginBuilder.With {

  /** The names of its {@link #parameters}. */
  public static final ImmutableList<String> PARAMETERS =
      ImmutableList.of("stored_by", "ended_by", "spans", "same_as", "undone", "held", "stored_at");

  private static final Pattern TOKEN_NAME_PATTERN = Pattern.compile("[ -~]{0,128}");
  private static final Pattern SPAN_PATTERN = Pattern.compile("([0-9]{1,15})-([0-9]{1,15})");

  /** For a backup that has recorded no origin. */
  public static final GivenOrigin NONE = new GivenOrigin("", "", List.of(), "", false);

  /** Refuses with INVALID_REQUEST what a record cannot hold. */
  public GivenOrigin {
    storedBy = Strings.nullToEmpty(storedBy);
    endedBy = Strings.nullToEmpty(endedBy);
    spans = spans == null ? List.of() : List.copyOf(spans);
    sameAs = Strings.isNullOrEmpty(sameAs) ? "" : VersionId.of(sameAs).text();
    if (!TOKEN_NAME_PATTERN.matcher(storedBy).matches()
        || !TOKEN_NAME_PATTERN.matcher(endedBy).matches()) {
      throw KittenException.invalid(
          "The name of a token has at most 128 characters of ASCII. Nothing was stored.");
    }
    if (spans.size() > Timeline.MAX_SPANS + 1) {
      throw KittenException.invalid("These are too many ?spans=. Nothing was stored.");
    }
  }

  /** The origin of a version that is not held, and was stored at the time in its id. */
  public GivenOrigin(
      String storedBy, String endedBy, List<Span> spans, String sameAs, boolean undone) {
    this(storedBy, endedBy, spans, sameAs, undone, false, null);
  }

  /** Reads spans in the form of {@link #parameters}. */
  public static List<Span> parseSpans(String text) {
    return Splitter.on(',')
        .omitEmptyStrings()
        .splitToStream(text)
        .map(GivenOrigin::parseSpan)
        .toList();
  }

  private static Span parseSpan(String text) {
    Matcher ends = SPAN_PATTERN.matcher(text);
    if (!ends.matches()) {
      throw KittenException.invalid(
          "Give ?spans= in milliseconds since 1970, as in 100-200,300-400. Nothing was stored.");
    }
    return new Span(Long.parseLong(ends.group(1)), Long.parseLong(ends.group(2)));
  }

  /** The parameters of a PUT that sends this origin. */
  public Map<String, String> parameters() {
    return Maps.filterValues(
        Map.of(
            "stored_by",
            storedBy,
            "ended_by",
            endedBy,
            "spans",
            spans.stream()
                .map(span -> span.from() + "-" + span.to())
                .collect(Collectors.joining(",")),
            "same_as",
            sameAs,
            "undone",
            undone ? "true" : "",
            "held",
            held ? "true" : "",
            "stored_at",
            Objects.toString(storedAt, "")),
        value -> !value.isEmpty());
  }

  /** Replaces the names of the tokens. */
  public GivenOrigin withTokenNames(String storingTokenName, String deletingTokenName) {
    return with().storedBy(storingTokenName).endedBy(deletingTokenName).build();
  }

  /**
   * The author to record for a version that had this id in MinIO. No token can have such a name.
   */
  public static String minioAuthorName(String id) {
    return "minio:" + id;
  }

  /**
   * The author to record for a version that had this id in a running S3 server.
   *
   * @param mark what the import needs to recognise the version; has no colon
   */
  public static String s3AuthorName(String mark, String id) {
    return "s3:" + mark + ":" + id;
  }

  /** Whether an import has recorded this author for a version that had this id in its source. */
  public static boolean isAuthorOfImported(String author, String id) {
    return author.equals(minioAuthorName(id))
        || (author.startsWith("s3:") && author.endsWith(":" + id));
  }
}
