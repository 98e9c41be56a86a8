package io.kittenfs.browser.drawn;

import java.util.List;
import java.util.stream.IntStream;

/** The parts of keys. An item is the key of an object, or a folder with its final slash. */
final class Items {
  private Items() {}

  /** The name of an item's bucket; empty for an object at the top. */
  static String bucketOf(String item) {
    return item.substring(0, Math.max(0, item.indexOf('/')));
  }

  /** The folder that has an item; empty at the top. */
  static String parentOf(String item) {
    return item.substring(0, item.lastIndexOf('/', item.length() - 2) + 1);
  }

  /** The last part of an item, without a slash. */
  static String nameOf(String item) {
    return item.substring(parentOf(item).length()).replace("/", "");
  }

  static boolean isFolder(String item) {
    return item.endsWith("/");
  }

  static boolean isBucket(String item) {
    return isFolder(item) && parentOf(item).isEmpty();
  }

  /** Whether a key is this object, or is inside this folder. */
  static boolean covers(String item, String key) {
    return isFolder(item) ? key.startsWith(item) : key.equals(item);
  }

  /** The folders above a key, beginning with its bucket. */
  static List<String> foldersAbove(String key) {
    return IntStream.range(0, key.length())
        .filter(index -> key.charAt(index) == '/')
        .mapToObj(index -> key.substring(0, index + 1))
        .toList();
  }
}
