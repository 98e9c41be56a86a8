package io.kittenfs.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Git can check the project out on Windows and macOS. */
class TrackedNamesIT {
  /** A device with any extension, a forbidden character, or an end that Windows removes. */
  private static final Pattern REFUSED =
      Pattern.compile(
          "(?is)(con|prn|aux|nul|conin\\$|conout\\$|(com|lpt)[0-9¹²³]) *(\\..*)?"
              + "|.*[<>:\"\\\\|?*\\x00-\\x1f].*|.*[. ]");

  /** Of the 259 characters of a path, this leaves 99 for the directory of the clone. */
  private static final int MAX_LENGTH = 160;

  /** The tracked files, and all directories above them. */
  private static Set<String> paths() throws Exception {
    EndedProcess listed = Repository.git("ls-files", "-z");
    assertThat(listed.exitCode()).as(listed.output()).isZero();
    Set<String> paths = new TreeSet<>();
    for (String file : Splitter.on('\0').omitEmptyStrings().split(listed.output())) {
      for (int end = file.length(); end > 0; end = file.lastIndexOf('/', end - 1)) {
        paths.add(file.substring(0, end));
      }
    }
    assertThat(paths).contains("pom.xml", "common/base");
    return paths;
  }

  private static boolean isRefused(String path) {
    return path.length() > MAX_LENGTH
        || REFUSED.matcher(path.substring(path.lastIndexOf('/') + 1)).matches();
  }

  @Test
  void windowsAcceptsEachName() throws Exception {
    assertThat(paths()).filteredOn(TrackedNamesIT::isRefused).isEmpty();
  }

  @Test
  void noTwoDifferOnlyInCase() throws Exception {
    List<String> folded = paths().stream().map(path -> path.toLowerCase(Locale.ROOT)).toList();
    assertThat(folded).doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @ValueSource(strings = {"keysInPaths/nul", "Aux.java", "com1.tar.gz", "a:b", "a?", "a.", "a "})
  void theCheckKnowsSuchNames(String path) {
    assertThat(isRefused(path)).isTrue();
  }
}
