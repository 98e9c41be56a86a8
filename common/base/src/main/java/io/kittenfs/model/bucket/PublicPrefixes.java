package io.kittenfs.model.bucket;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.annotation.Nulls;
import com.google.common.base.CharMatcher;
import io.kittenfs.error.KittenException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The prefixes of keys that need no token. Immutable.
 *
 * @param read anybody may read the values below these prefixes. An entry with a star is a pattern
 *     for whole keys
 * @param list anybody may list these
 * @param put anybody may store objects below these through S3, on nodes with {@code --minio}
 * @param delete anybody may delete objects below these through S3, on nodes with {@code --minio}
 * @param byPolicy the buckets, each with its slash, whose {@link PublicPolicy} opens more than the
 *     other lists say. An entry opens nothing by itself
 */
public record PublicPrefixes(
    List<String> read,
    List<String> list,
    List<String> put,
    List<String> delete,
    List<String> byPolicy) {
  /** Everything is private. */
  public static final PublicPrefixes NONE = new PublicPrefixes(List.of(), List.of());

  /**
   * Sorts the lists. Throws a {@link KittenException} with INVALID_REQUEST for a prefix that cannot
   * be public.
   */
  public PublicPrefixes {
    read = checked(read, "?");
    list = checked(list, "*?");
    put = checked(put, "*?");
    delete = checked(delete, "*?");
    byPolicy = checked(byPolicy, "*?");
  }

  /** Prefixes that need no policy. */
  public PublicPrefixes(
      List<String> read, List<String> list, List<String> put, List<String> delete) {
    this(read, list, put, delete, List.of());
  }

  /** Prefixes that nobody may write. */
  public PublicPrefixes(List<String> read, List<String> list) {
    this(read, list, List.of(), List.of());
  }

  /** Builds each of the lists with a function, which receives the accessor of that list. */
  public static PublicPrefixes buildEachList(
      Function<Function<PublicPrefixes, List<String>>, List<String>> listForAccessor) {
    return new PublicPrefixes(
        listForAccessor.apply(PublicPrefixes::read),
        listForAccessor.apply(PublicPrefixes::list),
        listForAccessor.apply(PublicPrefixes::put),
        listForAccessor.apply(PublicPrefixes::delete),
        listForAccessor.apply(PublicPrefixes::byPolicy));
  }

  /** The prefixes of all kinds. */
  public Stream<String> all() {
    return Stream.of(read, list, put, delete, byPolicy).flatMap(List::stream);
  }

  /** Whether anybody may change something. */
  public boolean allowWrites() {
    return !put.isEmpty() || !delete.isEmpty();
  }

  /** The JSON form. Patterns have a separate member, so that no reader takes one for a prefix. */
  record Json(
      List<String> read,
      List<String> list,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
          List<String> patterns,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
          List<String> put,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
          List<String> delete,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
          List<String> byPolicy) {}

  @JsonValue
  Json json() {
    return new Json(
        read.stream().filter(it -> !it.contains("*")).toList(),
        list,
        patterns(),
        put,
        delete,
        byPolicy);
  }

  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  static PublicPrefixes of(Json json) {
    return new PublicPrefixes(
        Stream.concat(json.read().stream(), json.patterns().stream()).toList(),
        json.list(),
        json.put(),
        json.delete(),
        json.byPolicy());
  }

  /** The entries of {@code read} that contain a star. */
  public List<String> patterns() {
    return read.stream().filter(it -> it.contains("*")).toList();
  }

  private static List<String> checked(List<String> prefixes, String forbiddenCharacters) {
    for (String prefix : prefixes) {
      if (!prefix.matches("(?s)[^*]*/.*") || prefix.startsWith(".s3/")) {
        throw KittenException.invalid(
            "A public prefix begins with a folder other than .s3/, such as photos/. Nothing was changed.");
      }
      // A bucket policy could not express these characters. With a pattern that ends in a slash,
      // the page of a folder would show its index.html.
      if (CharMatcher.anyOf(forbiddenCharacters).matchesAnyOf(prefix)
          || (prefix.contains("*") && prefix.endsWith("/"))
          || prefix.contains("${")) {
        throw KittenException.invalid("A public prefix has no *, ? or ${. Nothing was changed.");
      }
    }
    return prefixes.stream().distinct().sorted().toList();
  }

  /** Whether anybody may read all keys with a prefix. */
  public boolean mayReadAll(String prefix) {
    return read.stream().anyMatch(it -> !it.contains("*") && prefix.startsWith(it));
  }

  /** The innermost folder around a key of which anybody may read all keys. */
  public Optional<String> publicFolderOf(String key) {
    return read.isEmpty()
        ? Optional.empty()
        : read.stream()
            .filter(it -> it.endsWith("/") && key.startsWith(it))
            .max(Comparator.comparingInt(String::length));
  }

  /**
   * Whether a wildcard pattern that starts above this prefix may make keys with the prefix public.
   */
  public boolean hasPatternStartingAbove(String prefix) {
    return patterns().stream()
        .anyMatch(it -> !it.startsWith(prefix) && prefix.startsWith(beforeFirstStar(it)));
  }

  /** Whether an entry of any kind may apply to a key. Of a pattern, only the start is compared. */
  public boolean mayCover(String key) {
    return all().anyMatch(it -> key.startsWith(beforeFirstStar(it)));
  }

  private static String beforeFirstStar(String entry) {
    return entry.split("\\*", 2)[0];
  }

  /** Whether anybody may list all keys with a prefix. */
  public boolean mayList(String prefix) {
    return list.stream().anyMatch(prefix::startsWith);
  }

  PublicPrefixes replacing(String scopePrefix, PublicPrefixes newPrefixes) {
    return buildEachList(kind -> replacing(kind.apply(this), scopePrefix, kind.apply(newPrefixes)));
  }

  private static List<String> replacing(
      List<String> oldPrefixes, String scopePrefix, List<String> newPrefixes) {
    return Stream.concat(
            oldPrefixes.stream().filter(it -> !it.startsWith(scopePrefix)), newPrefixes.stream())
        .toList();
  }
}
