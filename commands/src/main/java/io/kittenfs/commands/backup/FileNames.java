package io.kittenfs.commands.backup;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.base.Utf8;
import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Turns keys into paths that every program unpacks as regular files inside its directory. */
final class FileNames {
  private static final CharMatcher UNSAFE = CharMatcher.javaIsoControl().or(CharMatcher.is('\\'));

  /** The limit of file systems. */
  private static final int MAX_NAME_BYTES = 255;

  private static final int HASH_DIGITS = 12;

  private FileNames() {}

  /** The path for a key. Several keys may get the same one. */
  static String pathOf(String key) {
    return String.join("/", namesOf(key.endsWith("/") ? key + "value" : key));
  }

  static List<String> namesOf(String path) {
    return Splitter.on('/').splitToStream(path).map(FileNames::safe).toList();
  }

  private static String safe(String name) {
    if (name.isEmpty() || name.equals(".") || name.equals("..")) {
      return "_".repeat(Math.max(1, name.length()));
    }
    String plain = UNSAFE.replaceFrom(name, '_');
    return Utf8.encodedLength(plain) <= MAX_NAME_BYTES ? plain : withSuffix(plain, name);
  }

  /** Another path in the same folder, for a file whose path is taken. */
  static String another(String path, String identity) {
    int start = path.lastIndexOf('/') + 1;
    return path.substring(0, start) + withSuffix(path.substring(start), identity);
  }

  private static String withSuffix(String name, String identity) {
    String start = name;
    while (Utf8.encodedLength(start) >= MAX_NAME_BYTES - HASH_DIGITS) {
      start = start.substring(0, start.offsetByCodePoints(start.length(), -1));
    }
    String hash = Hashing.sha256().hashString(name + identity, StandardCharsets.UTF_8).toString();
    return start + "~" + hash.substring(0, HASH_DIGITS);
  }
}
