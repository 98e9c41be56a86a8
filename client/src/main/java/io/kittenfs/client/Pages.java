package io.kittenfs.client;

import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Function;

/**
 * Iterates over the items of pages, and fetches each page when it is needed. After a failure it can
 * go on.
 */
final class Pages<P, T> implements Iterator<T> {
  private final Function<P, List<T>> itemsOf;
  private final Function<P, Optional<P>> fetchNext;
  private P page;
  private Iterator<T> items;

  Pages(P first, Function<P, List<T>> itemsOf, Function<P, Optional<P>> fetchNext) {
    this.itemsOf = itemsOf;
    this.fetchNext = fetchNext;
    this.page = first;
    this.items = itemsOf.apply(first).iterator();
  }

  @Override
  public boolean hasNext() {
    while (!items.hasNext()) {
      Optional<P> next = fetchNext.apply(page);
      if (next.isEmpty()) {
        return false;
      }
      page = next.get();
      items = itemsOf.apply(page).iterator();
    }
    return true;
  }

  @Override
  public T next() {
    if (!hasNext()) {
      throw new NoSuchElementException();
    }
    return items.next();
  }
}
