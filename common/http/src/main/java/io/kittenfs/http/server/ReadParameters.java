package io.kittenfs.http.server;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ObjectArrays;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Query;
import io.kittenfs.model.VersionId;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The parameters that one reading route obeys. It refuses the other parameters of the API, since
 * their sender expects another answer than the route would give. It ignores foreign ones, which
 * caches, mail programs and web pages add. Immutable.
 */
record ReadParameters(boolean isChecked, List<String> obeyed) {
  private static final String PREFIX = "prefix";

  /** The parameters in {@code openapi.yaml}, and S3's name for a version. */
  private static final Set<String> OF_THE_API =
      ImmutableSet.copyOf(
          Splitter.on(CharMatcher.anyOf("?= \n"))
              .omitEmptyStrings()
              .split(
                  """
                  ?accept_loss= ?after= ?after_version= ?at= ?back= ?ca_file= ?consistency=
                  ?days= ?deleted= ?delimiter= ?details= ?discard= ?dry_run= ?durable=
                  ?ended_at= ?ended_by= ?endpoint= ?exact= ?expires_at= ?folder= ?force=
                  ?forever= ?former= ?held= ?hold= ?keep_versions= ?key= ?kind= ?last= ?like=
                  ?limit= ?list= ?lock= ?lock_days= ?max_stale= ?modified_at= ?n= ?name=
                  ?noncurrent_days= ?null_version= ?only_notice= ?overlap= ?partial= ?prefix=
                  ?quota_bytes= ?quota_objects= ?remove= ?replace= ?replaced= ?restore=
                  ?salvage= ?same_as= ?since= ?spans= ?steps= ?stored_at= ?stored_by= ?to=
                  ?totals= ?ttl= ?undone= ?url= ?version= ?versionId= ?versioning= ?wait=
                  ?warnings= ?webhook= ?worker=
                  """));

  /** The routes between nodes and those of the console are no part of the API. */
  static ReadParameters of(String path, String... obeyed) {
    return new ReadParameters(
        Stream.of("/local/", "/entries", "/export", "/ui").noneMatch(path::startsWith),
        List.of(obeyed));
  }

  /** The same for a route that takes its key from the path, or from {@code ?key=}. */
  static ReadParameters ofKey(String path, String... obeyed) {
    return of(path, ObjectArrays.concat("key", obeyed));
  }

  void check(Query query) {
    if (isChecked && !query.raw().isEmpty()) {
      query.forEach((name, value) -> {
        if (!obeyed.contains(name) && (OF_THE_API.contains(name) || isMisspelledPrefix(name))) {
          throw refusal(name);
        }
      });
    }
  }

  /**
   * The check for a public object. It may belong to a web site, whose pages have their own
   * parameters, as in {@code style.css?version=2}. So only a request for the past is refused.
   */
  void checkPublic(Query query) {
    query.forEach((name, value) -> {
      if (asksForThePast(name) && (!name.equals("version") || VersionId.parse(value).isPresent())) {
        throw refusal(name);
      }
    });
  }

  /** Whether a name has nearly the letters of "prefix". Ignoring it would list all keys. */
  private boolean isMisspelledPrefix(String name) {
    if (!obeyed.contains(PREFIX)) {
      return false;
    }
    String lower = Ascii.toLowerCase(name);
    return name.length() <= PREFIX.length() + 2
        && PREFIX.chars().filter(letter -> lower.indexOf(letter) >= 0).count()
            >= PREFIX.length() - 1;
  }

  private static boolean asksForThePast(String name) {
    return List.of("version", "versionId", "at").contains(name);
  }

  private KittenException refusal(String name) {
    return KittenException.invalid(
        "This route does not take ?%s=. %s"
            .formatted(
                name,
                asksForThePast(name)
                    ? "Read an old version with /kv:versions/KEY?version=ID, and list the past with /kv:versions?prefix=FOLDER&at=TIME."
                    : Stream.concat(obeyed.stream().sorted(), Stream.of("pretty"))
                        .map(each -> "?" + each + "=")
                        .collect(Collectors.joining(", ", "Allowed are ", "."))));
  }
}
