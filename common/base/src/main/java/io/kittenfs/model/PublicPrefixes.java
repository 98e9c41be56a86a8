package io.kittenfs.model;

import com.google.common.base.CharMatcher;
import io.kittenfs.error.KittenException;
import java.util.List;
import java.util.stream.Stream;

/**
 * The prefixes of keys that need no token. Immutable.
 *
 * @param read anybody may read the values of these
 * @param list anybody may list these
 */
public record PublicPrefixes(List<String> read, List<String> list) {
  /** Everything is private. */
  public static final PublicPrefixes NONE = new PublicPrefixes(List.of(), List.of());

  /**
   * Sorts the lists. Throws a {@link KittenException} with INVALID_REQUEST for a prefix that cannot
   * be public.
   */
  public PublicPrefixes {
    read = checked(read);
    list = checked(list);
  }

  private static List<String> checked(List<String> prefixes) {
    for (String prefix : prefixes) {
      if (!prefix.contains("/") || prefix.startsWith(".s3/")) {
        throw KittenException.invalid(
            "A public prefix begins with a folder other than .s3/, such as photos/. Nothing was changed.");
      }
      // A bucket policy could not show it.
      if (CharMatcher.anyOf("*?").matchesAnyOf(prefix) || prefix.contains("${")) {
        throw KittenException.invalid("A public prefix has no *, ? or ${. Nothing was changed.");
      }
    }
    return prefixes.stream().distinct().sorted().toList();
  }

  /** Whether anybody may read a key. */
  public boolean mayRead(String key) {
    return !read.isEmpty() && read.stream().anyMatch(key::startsWith);
  }

  /** Whether anybody may list all keys with a prefix. */
  public boolean mayList(String prefix) {
    return list.stream().anyMatch(prefix::startsWith);
  }

  /** Whether any of them begins with a scope. */
  public boolean hasAnyWithin(String scope) {
    return Stream.concat(read.stream(), list.stream()).anyMatch(prefix -> prefix.startsWith(scope));
  }

  /** Those that begin with a scope. */
  public PublicPrefixes within(String scope) {
    return new PublicPrefixes(
        read.stream().filter(it -> it.startsWith(scope)).toList(),
        list.stream().filter(it -> it.startsWith(scope)).toList());
  }

  PublicPrefixes replacing(String scope, PublicPrefixes others) {
    return new PublicPrefixes(
        replacing(read, scope, others.read), replacing(list, scope, others.list));
  }

  private static List<String> replacing(List<String> before, String scope, List<String> others) {
    return Stream.concat(before.stream().filter(it -> !it.startsWith(scope)), others.stream())
        .toList();
  }
}
