package io.kittenfs.keys;

import io.kittenfs.error.KittenException;
import io.kittenfs.error.PreconditionFailedException;
import io.kittenfs.error.UnsatisfiableRangeException;
import io.kittenfs.http.RequestHeaders;
import io.kittenfs.http.request.ByteRange;
import io.kittenfs.http.request.Conditions;
import io.kittenfs.http.request.EntityTags;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The conditions and the range of a read (RFC 9110, sections 13 and 14).
 *
 * @param range such as {@code bytes=0-99}; the size of the value decides what it means
 * @param wantsContent false for a HEAD, which ignores the range
 */
@RecordBuilder
public record ReadOptions(
    Optional<EntityTags> ifMatch,
    Optional<EntityTags> ifNoneMatch,
    Optional<Instant> ifModifiedSince,
    Optional<Instant> ifUnmodifiedSince,
    Optional<String> range,
    Optional<String> ifRange,
    boolean wantsContent,
    ReadSource source)
    implements ReadOptionsBuilder.With {
  /** Reads the whole current value, without conditions. */
  public static final ReadOptions NONE = of(name -> List.of());

  /** The result of checking the conditions against a value. */
  public enum ConditionOutcome {
    /** Answer with the value. */
    SEND,
    /** The client already has the value: 304. */
    NOT_MODIFIED,
    /** A condition does not hold: 412. */
    FAILED
  }

  /**
   * Reads the options from the headers of a GET.
   *
   * @throws KittenException INVALID_REQUEST when a list of entity tags is malformed
   */
  public static ReadOptions of(RequestHeaders request) {
    List<String> ranges = request.headers("Range");
    boolean hasRange = ranges.size() == 1 && request.headers("If-Range").size() <= 1;
    return new ReadOptions(
        EntityTags.of(request, "If-Match"),
        EntityTags.of(request, "If-None-Match"),
        Conditions.date(request, "If-Modified-Since"),
        Conditions.date(request, "If-Unmodified-Since"),
        hasRange ? Optional.of(ranges.get(0)) : Optional.empty(),
        hasRange ? request.header("If-Range") : Optional.empty(),
        true,
        ReadSource.CURRENT);
  }

  /** These options, only for a value with one of these tags. */
  public ReadOptions matching(EntityTags tags) {
    return withIfMatch(Optional.of(tags));
  }

  /** These options for a part of the value. */
  public ReadOptions withRange(ByteRange.Part part) {
    String text = "bytes=" + part.first() + "-" + (part.first() + part.length() - 1);
    return withRange(Optional.of(text));
  }

  /** These options for a HEAD. */
  public ReadOptions withoutContent() {
    return withWantsContent(false);
  }

  /** Checks the conditions, in the order of RFC 9110, section 13.2.2. */
  public ConditionOutcome check(ValueInfo present) {
    Instant modified = present.modified();
    boolean failed =
        ifMatch.isPresent()
            ? !ifMatch.get().matchStrongly(present::matchesEtag)
            : ifUnmodifiedSince.filter(modified::isAfter).isPresent();
    if (failed) {
      return ConditionOutcome.FAILED;
    }
    boolean known =
        ifNoneMatch.isPresent()
            ? ifNoneMatch.get().matchWeakly(present::matchesEtag)
            : ifModifiedSince.filter(since -> !modified.isAfter(since)).isPresent();
    return known ? ConditionOutcome.NOT_MODIFIED : ConditionOutcome.SEND;
  }

  /**
   * Returns the range of the value to send. If If-Range has a date instead of an ETag, the whole
   * value is sent: two values may have been stored within that second, and the client could then
   * combine parts of both.
   */
  private ByteRange rangeOf(ValueInfo present) {
    return wantsContent && range.isPresent() && ifRange.map(present::matchesEtag).orElse(true)
        ? ByteRange.of(List.of(range.get()), present.size())
        : new ByteRange.Whole();
  }

  /**
   * The part of a value that is asked for; empty for all. Throws as {@link KeyOperations#get} does.
   */
  public Optional<ByteRange.Part> select(ValueInfo present) {
    if (present.isMarker()) {
      return Optional.empty();
    }
    ConditionOutcome verdict = check(present);
    if (verdict == ConditionOutcome.NOT_MODIFIED) {
      throw new NotModifiedException(present.validators());
    }
    if (verdict == ConditionOutcome.FAILED) {
      throw new PreconditionFailedException(Optional.of(present.etag()));
    }
    ByteRange asked = rangeOf(present);
    if (asked instanceof ByteRange.Unsatisfiable) {
      throw new UnsatisfiableRangeException(present.size());
    }
    return asked instanceof ByteRange.Part part ? Optional.of(part) : Optional.empty();
  }
}
