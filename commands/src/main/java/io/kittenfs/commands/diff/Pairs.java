package io.kittenfs.commands.diff;

import com.google.common.collect.PeekingIterator;
import com.google.common.io.Closer;
import io.kittenfs.commands.Sequence;
import io.kittenfs.commands.SortedSpool;
import io.kittenfs.commands.selection.KeyLookup;
import java.io.IOException;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Pairs the items of two lists that are sorted by name. Copies of a version have different ids, so
 * the versions of a name are paired in their order, beginning with the two newest. While one side
 * has more old versions left, its next one is paired only if it resembles that of the other side.
 */
record Pairs(SortedSpool<Item> firstList, SortedSpool<Item> secondList)
    implements Sequence<Pairs.Pair> {

  /**
   * Two items with the same name. One is null if its side has no counterpart.
   *
   * @param isNewest false for old versions
   */
  record Pair(Item first, Item second, boolean isNewest) {
    Item any() {
      return first == null ? second : first;
    }
  }

  @Override
  public void forEach(Visitor<? super Pair> visitor) throws IOException {
    try (Closer closer = Closer.create()) {
      // These two run ahead to count the versions of a name, which need not fit into memory.
      PeekingIterator<Item> firstAhead = firstList.iterator(closer);
      PeekingIterator<Item> secondAhead = secondList.iterator(closer);
      PeekingIterator<Item> first = firstList.iterator(closer);
      PeekingIterator<Item> second = secondList.iterator(closer);
      while (first.hasNext() || second.hasNext()) {
        String name = heads(first, second).map(Item::name).min(KeyLookup.ORDER).orElseThrow();
        Predicate<Item> hasName = item -> item.name().equals(name);
        Predicate<Item> isUnreadable = hasName.and(item -> item.kind() == Item.Kind.UNREADABLE);
        if (heads(first, second).noneMatch(isUnreadable)) {
          pairVersions(
              first, skip(firstAhead, hasName), second, skip(secondAhead, hasName), visitor);
          continue;
        }
        for (Item item : heads(first, second).filter(isUnreadable).toList()) {
          if (item.problem() != null) {
            visitor.visit(new Pair(item, null, true));
          }
        }
        Predicate<Item> isUnknown =
            name.endsWith("/") ? item -> item.name().startsWith(name) : hasName;
        Stream.of(first, second, firstAhead, secondAhead).forEach(items -> skip(items, isUnknown));
      }
    }
  }

  private static Stream<Item> heads(PeekingIterator<Item> first, PeekingIterator<Item> second) {
    return Stream.of(first, second).filter(PeekingIterator::hasNext).map(PeekingIterator::peek);
  }

  /** Skips the next items that meet a condition, and returns their number. */
  private static long skip(PeekingIterator<Item> items, Predicate<Item> condition) {
    long count = 0;
    for (; items.hasNext() && condition.test(items.peek()); items.next()) {
      count++;
    }
    return count;
  }

  private static void pairVersions(
      PeekingIterator<Item> first,
      long inFirst,
      PeekingIterator<Item> second,
      long inSecond,
      Visitor<? super Pair> visitor)
      throws IOException {
    for (boolean isNewest = true; inFirst > 0 || inSecond > 0; isNewest = false) {
      boolean areAlike =
          inFirst > 0 && inSecond > 0 && (isNewest || first.peek().resembles(second.peek()));
      Item one = areAlike || inFirst >= inSecond ? first.next() : null;
      Item other = areAlike || inSecond >= inFirst ? second.next() : null;
      inFirst -= one == null ? 0 : 1;
      inSecond -= other == null ? 0 : 1;
      visitor.visit(new Pair(one, other, isNewest));
    }
  }
}
