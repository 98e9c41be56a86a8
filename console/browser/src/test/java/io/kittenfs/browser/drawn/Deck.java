package io.kittenfs.browser.drawn;

import static io.kittenfs.browser.drawn.Items.bucketOf;
import static io.kittenfs.browser.drawn.Items.foldersAbove;
import static io.kittenfs.browser.drawn.Items.isBucket;
import static io.kittenfs.browser.drawn.Items.isFolder;
import static io.kittenfs.browser.drawn.Items.nameOf;
import static io.kittenfs.browser.drawn.Items.parentOf;

import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.kittenfs.browser.drawn.Memory.Moment;
import io.kittenfs.browser.drawn.Stock.Kind;
import io.kittenfs.browser.drawn.StoreState.Lock;
import io.kittenfs.browser.drawn.StoreState.Version;
import io.kittenfs.fixture.Choices;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Draws actions that fit the present state. Like a deck of cards, it gives each kind once before
 * any comes again, so that a short sequence has all of them.
 */
final class Deck {
  private final Choices choices;
  private final Memory memory;
  private final Stock stock;
  private final Path directory;
  private final List<Function<ConsoleTab, Optional<? extends Action>>> cards = new ArrayList<>();

  /**
   * Creates a deck.
   *
   * @param directory for the files of uploads
   */
  Deck(Choices choices, Memory memory, Stock stock, Path directory) {
    this.choices = choices;
    this.memory = memory;
    this.stock = stock;
    this.directory = directory;
  }

  /** The next action. It may look at a page, but changes nothing. */
  Action draw(ConsoleTab tab) {
    Optional<? extends Action> action = Optional.empty();
    while (action.isEmpty()) {
      if (cards.isEmpty()) {
        shuffle();
      }
      action = cards.removeLast().apply(tab);
    }
    return action.get();
  }

  private void shuffle() {
    for (Predicate<String> level :
        List.<Predicate<String>>of(
            it -> !isFolder(it), it -> isFolder(it) && !isBucket(it), Items::isBucket)) {
      cards.add(tab -> item(level).map(this::rename));
      cards.add(tab -> item(level).map(this::move));
      cards.add(tab -> item(level).map(it -> new Delete(withNeighbour(it))));
    }
    cards.add(tab -> item(Items::isFolder).flatMap(it -> upload(it, false)));
    cards.add(tab -> item(it -> !isFolder(it)).flatMap(it -> upload(parentOf(it), true)));
    cards.add(tab -> deletedRow(tab, false).filter(DeletedRow::isKnown).map(Restore::new));
    cards.add(tab -> deletedRow(tab, true).filter(DeletedRow::isKnown).map(Restore::new));
    cards.add(tab -> deletedRow(tab, choices.nextBoolean()).map(FreeSpace::new));
    cards.add(tab -> putBack());
    cards.add(tab -> putBack());
    cards.add(tab -> item(it -> !isFolder(it)).map(this::expire));
    cards.add(tab -> item(Items::isFolder).map(it -> new Publish(it, choices.of("read", "list"))));
    cards.add(tab ->
        item(it -> isFolder(it) && settings().letRead(it)).map(it -> new Publish(it, "private")));
    cards.add(tab -> item(it -> !isFolder(it) && settings().allowLocksOn(it)).map(this::hold));
    cards.add(tab -> item(it -> !isFolder(it) && settings().allowLocksOn(it)).map(this::retain));
    cards.add(tab ->
        item(it -> isBucket(it) && Kind.of(it, settings()) == Kind.VERSIONED)
            .map(it -> new LockBucket(it, choices.nextInt(1, 9))));
    Collections.shuffle(cards, choices);
  }

  /** An action for the second tab, on an object or a folder that the first one is working on. */
  Action drawNear(Action other) {
    String place =
        other instanceof Move move && choices.nextBoolean() ? move.target() : other.subject();
    String key =
        pick(memory.now().keysOf(place))
            .orElse(isFolder(place) ? place + pick(Stock.FILES).orElseThrow() : place);
    boolean exists = memory.now().objects().containsKey(key);
    return switch (choices.nextInt(6)) {
      case 0 -> new Publish(parentOf(key), settings().letRead(key) ? "private" : "read");
      case 1 -> uploadOf(parentOf(key), List.of(stock.unique("new") + ".txt"), false);
      case 2 ->
          exists ? new Delete(List.of(key)) : uploadOf(parentOf(key), List.of(nameOf(key)), false);
      case 3 -> exists ? expire(key) : uploadOf(parentOf(key), List.of(nameOf(key)), false);
      default -> uploadOf(parentOf(key), List.of(nameOf(key)), exists);
    };
  }

  /** Fills a new folder with more objects than one request takes, and draws an action on it. */
  Action drawOnCrowd() {
    String folder = item(Items::isBucket).orElseThrow() + "many/";
    stock.addCrowd(folder);
    memory.update();
    return choices.of(
        new Delete(List.of(folder)), new Move(List.of(folder), parentOf(folder) + "more/", true));
  }

  private Settings settings() {
    return memory.now().settings();
  }

  private <T> Optional<T> pick(Collection<T> all) {
    return all.isEmpty()
        ? Optional.empty()
        : Optional.of(Iterables.get(all, choices.nextInt(all.size())));
  }

  /** All objects, and the folders above them. */
  private List<String> items(Predicate<String> isWanted) {
    return memory.now().objects().keySet().stream()
        .flatMap(key -> Stream.concat(foldersAbove(key).stream(), Stream.of(key)))
        .distinct()
        .filter(isWanted)
        .toList();
  }

  private Optional<String> item(Predicate<String> isWanted) {
    return pick(items(isWanted));
  }

  private List<String> withNeighbour(String item) {
    return isBucket(item) || choices.nextInt(3) > 0
        ? List.of(item)
        : Stream.concat(Stream.of(item), item(it -> parentOf(it).equals(parentOf(item))).stream())
            .distinct()
            .toList();
  }

  private Move rename(String item) {
    String fresh = parentOf(item) + stock.unique("new") + (isFolder(item) ? "/" : ".txt");
    Optional<String> taken =
        item(it ->
            !it.equals(item)
                && parentOf(it).equals(parentOf(item))
                && isFolder(it) == isFolder(item));
    return new Move(List.of(item), choices.nextBoolean() ? fresh : taken.orElse(fresh), true);
  }

  private Move move(String item) {
    String name = item.substring(parentOf(item).length());
    Optional<String> clashing =
        item(it -> isFolder(it) && !it.equals(parentOf(item)) && memory.now().has(it + name));
    String any = item(Items::isFolder).orElseThrow();
    return new Move(
        withNeighbour(item),
        choices.of(
            clashing.orElse(any), any, bucketOf(any) + "/" + pick(Stock.FOLDERS).orElseThrow()),
        false);
  }

  private Optional<Upload> upload(String folder, boolean replaces) {
    List<String> names =
        Stock.FILES.stream().filter(name -> memory.now().has(folder + name) == replaces).toList();
    return names.isEmpty() ? Optional.empty() : Optional.of(uploadOf(folder, names, replaces));
  }

  private Upload uploadOf(String folder, List<String> names, boolean replaces) {
    return new Upload(
        folder, Maps.toMap(names, name -> stock.unique("upload ")), replaces, directory);
  }

  private Optional<DeletedRow> deletedRow(ConsoleTab tab, boolean prefersFolder) {
    Set<String> keys = memory.deletions().keySet();
    Set<String> ofGoneFolders =
        Sets.filter(
            keys,
            key ->
                !memory.now().has(parentOf(key))
                    && Sets.filter(keys, it -> it.startsWith(parentOf(key))).size() > 1);
    return pick(prefersFolder && !ofGoneFolders.isEmpty() ? ofGoneFolders : keys)
        .map(key -> DeletedRow.find(tab, prefersFolder ? "" : parentOf(key), key, memory));
  }

  /** Takes a folder that differs from what it was at that moment. */
  private Optional<PutBack> putBack() {
    List<Moment> moments = memory.moments();
    Moment moment = moments.get(Math.max(1, moments.size() - choices.nextInt(2, 10)));
    return pick(Sets.union(moment.state().objects().keySet(), memory.now().objects().keySet())
            .stream()
            .filter(
                key -> !Objects.equals(moment.state().contentOf(key), memory.now().contentOf(key)))
            .toList())
        .flatMap(key -> pick(foldersAbove(key)))
        .map(folder -> new PutBack(folder, moment, memory));
  }

  private Expire expire(String key) {
    long days = memory.now().objects().get(key).days();
    return new Expire(key, days > 0 && choices.nextBoolean() ? 0 : days + choices.nextInt(2, 30));
  }

  private LockObject hold(String key) {
    Version shown = memory.now().historyOf(key).getFirst();
    Lock lock = shown.lock();
    return new LockObject(
        key, shown, new Lock(lock.mode(), lock.days(), !lock.hasHold(), lock.daysAfter()));
  }

  private LockObject retain(String key) {
    Version shown = memory.now().historyOf(key).getFirst();
    Lock lock = shown.lock();
    String mode =
        lock.mode().equals("compliance") ? lock.mode() : choices.of("governance", "compliance");
    return new LockObject(
        key,
        shown,
        new Lock(mode, lock.days() + choices.nextInt(10, 20), lock.hasHold(), lock.daysAfter()));
  }
}
