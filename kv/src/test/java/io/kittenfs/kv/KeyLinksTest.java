package io.kittenfs.kv;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The links of a page lead to the keys that they name, whatever the URL of the page is. */
class KeyLinksTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        // The usual case, also behind a proxy that serves the pages at another path.
        "/kv/      | ''    | a b        | ./a%20b",
        "/kv/a/b/  | a/b/  | a/b/c/     | ./c/",
        "/kv/a/b/  | a/b/  | a/         | ../",
        "/kv/a/b/  | a/b/  | ''         | ../../",
        "/kv/a//   | a//   | a///       | .//",
        // A browser would read dots as the way up.
        "/kv/a/    | a/    | a/..       | ../../kv?key=a%2F..",
        "/kv/      | ''    | ../        | ../kv?key=..%2F",
        "/kv/a/    | a/    | a/...      | ./...",
        // Servers refuse it in a path.
        "/kv/      | ''    | a\0b       | ../kv?key=a%00b",
        // Pages whose key is not in the path, or is a single segment of it.
        "/kv       | a/../ | a/../b+c   | kv?key=a%2F..%2Fb%2Bc",
        "/kv       | a/../ | a/         | kv/a/",
        "/kv       | a/b/  | a/b/c      | kv/a/b/c",
        "/kv/a%2F  | a/    | a/b        | ../kv/a/b",
        "/kv/a%2Fb/| a/b/  | a/         | ../../kv/a/"
      })
  void leadThere(String page, String prefix, String key, String url) {
    assertThat(new KeyLinks(page, prefix).urlOf(key)).isEqualTo(url);
  }
}
