package io.kittenfs.kv.zip;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Pattern;

/**
 * Turns keys into names that stay inside the folder into which an archive is unpacked, on any
 * system. Different keys get different names. Used by one thread, with the keys in their order.
 */
final class ZipNames {
  /**
   * Characters that some system may read as part of a path, and a percent sign that looks like the
   * escape of such a character.
   */
  private static final Pattern UNSAFE_CHARACTERS =
      Pattern.compile("[\\\\:\\p{Cntrl}]|\\A\\.(?=[. ]*\\z)|%(?=[01][0-9A-F]|2[5EF]|3A|5C|7F)");

  private static final String ESCAPED_SLASH = "%2F";

  /**
   * The earlier files whose keys are prefixes of the latest key, longest first. Only these files
   * can have the same name as a later folder.
   */
  private final Deque<String> filesThatPrefixLatestKey = new ArrayDeque<>();

  /**
   * @param path a key without the prefix of the archive
   */
  String ofFile(String path) {
    int start = path.lastIndexOf('/') + 1;
    String name = escapedFolderPart(path) + escape(path.substring(start));
    filesThatPrefixLatestKey.push(path);
    return name;
  }

  /**
   * The escaped name of a path up to its last slash. A folder that has the same name as a file gets
   * the suffix {@code %2F}.
   */
  String escapedFolderPart(String path) {
    while (!filesThatPrefixLatestKey.isEmpty()
        && !path.startsWith(filesThatPrefixLatestKey.peek())) {
      filesThatPrefixLatestKey.pop();
    }
    StringBuilder name = new StringBuilder();
    for (int start = 0, end; (end = path.indexOf('/', start)) >= 0; start = end + 1) {
      name.append(escape(path.substring(start, end)));
      name.append(filesThatPrefixLatestKey.contains(path.substring(0, end)) ? ESCAPED_SLASH : "")
          .append('/');
    }
    return name.toString();
  }

  private static String escape(String segment) {
    return segment.isEmpty()
        ? ESCAPED_SLASH
        : UNSAFE_CHARACTERS
            .matcher(segment)
            .replaceAll(found -> "%%%02X".formatted((int) found.group().charAt(0)));
  }
}
