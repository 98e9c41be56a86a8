package io.kittenfs.keys.folders;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.kittenfs.text.WireName;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The move of one object, as a line of a plan.
 *
 * @param to empty for the marker of a folder that is dissolved at the top level
 * @param expiresAt the expiry that the replaced value loses by becoming an old version; may be null
 * @param line the line that runs this step in a batch, unless the source or the target has changed
 */
public record MoveStep(
    String key,
    String to,
    long bytes,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        List<Effect> effects,
    @JsonInclude(JsonInclude.Include.NON_NULL) Instant expiresAt,
    Map<String, String> line) {

  /**
   * What a move does to an object, beside changing its name.
   *
   * @param detail completes the sentence of its kind; may be empty
   */
  public record Effect(
      Kind kind,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
          String detail) {}

  /** The kinds of effects, in the order in which users read them. */
  public enum Kind implements WireName {
    REPLACED("%2$s will be replaced."),
    REPLACED_VERSION("%2$s will be replaced. The bucket keeps the old content as a version."),
    PUBLIC("%2$s will be public, so anybody can read there."),
    SHARED("A shared link that exists already will lead to %2$s."),
    RULE("A lifecycle rule will delete %2$s %3$s."),
    LOCK("%2$s will get the lock of the bucket %3$s."),
    OUTSIDE("%2$s will be outside any bucket, where S3 programs find nothing. %3$s."),
    PRIVATE("%1$s will no longer be public."),
    UNSHARED("Shared links to %1$s will %3$s."),
    OLD_VERSION("The versions of %1$s will stay under the old name, and keep taking space.");

    /** Its arguments are the sources, the targets and the detail. */
    private final String sentence;

    Kind(String sentence) {
      this.sentence = sentence;
    }

    String describe(String sources, String targets, String detail) {
      return sentence.formatted(sources, targets, detail);
    }
  }
}
