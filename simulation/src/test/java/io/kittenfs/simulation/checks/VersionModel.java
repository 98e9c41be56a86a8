package io.kittenfs.simulation.checks;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Strings;
import com.google.common.collect.Streams;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The versions of one object, as AWS specifies them. Immutable.
 *
 * @param versions the newest first
 */
record VersionModel(List<Version> versions) {
  static final VersionModel EMPTY = new VersionModel(List.of());
  static final String NULL = "null";

  /** Stands for the id of a version whose answer was lost. */
  static final String ANY_ID = "?";

  private static final Pattern ENTRY = Pattern.compile("<(Version|DeleteMarker)>(.*?)</\\1>");
  private static final Pattern FACTS =
      Pattern.compile(
          "(?:<ETag>&quot;(\\w+)&quot;.*)?<VersionId>(\\w+)</VersionId><IsLatest>(\\w+)<");

  /**
   * @param md5 of its value; empty for a delete marker
   */
  record Version(String id, String md5) {
    boolean isMarker() {
      return md5.isEmpty();
    }
  }

  /** After a put or a deletion. There is only one version null. */
  VersionModel with(Version newest) {
    return new VersionModel(
        Stream.concat(Stream.of(newest), without(newest.id()).versions.stream()).toList());
  }

  VersionModel without(String id) {
    return new VersionModel(versions.stream().filter(version -> !version.id().equals(id)).toList());
  }

  /** What a read without an id finds. */
  Optional<Version> present() {
    return versions.stream().findFirst().filter(newest -> !newest.isMarker());
  }

  /** Reads a ListVersionsResult with one key. */
  static VersionModel ofList(String xml) {
    List<Version> listed = new ArrayList<>();
    for (MatchResult entry : ENTRY.matcher(xml).results().toList()) {
      Matcher facts = FACTS.matcher(entry.group(2));
      assertThat(facts.find()).as(xml).isTrue();
      assertThat(Boolean.parseBoolean(facts.group(3)))
          .as("IsLatest in %s", xml)
          .isEqualTo(listed.isEmpty());
      listed.add(new Version(facts.group(2), Strings.nullToEmpty(facts.group(1))));
    }
    return new VersionModel(listed);
  }

  boolean allows(VersionModel actual) {
    return versions.size() == actual.versions.size()
        && Streams.zip(
                versions.stream(),
                actual.versions.stream(),
                (expected, found) ->
                    expected.md5().equals(found.md5())
                        && (expected.id().equals(ANY_ID)
                            ? !found.id().equals(NULL)
                            : expected.id().equals(found.id())))
            .allMatch(same -> same);
  }
}
