package io.kittenfs.commands.restic;

import com.google.common.collect.Range;
import com.google.common.io.ByteSink;
import com.google.common.io.ByteSource;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** The files of a repository in memory, to which processes connect through a faulty network. */
public final class MemoryTarget {
  public final NavigableMap<String, byte[]> files = new TreeMap<>();

  /** The requests that have arrived. */
  public final List<Request> requests = new ArrayList<>();

  public boolean forbidsDeletion;

  /** What a request does. */
  public enum Verb {
    LIST,
    READ,
    WRITE,
    DELETE
  }

  /** A request for a file or folder. */
  public record Request(Verb verb, String path) {
    public boolean is(Verb wanted, String folder) {
      return verb == wanted && path.startsWith(folder + "/");
    }
  }

  /** What becomes of a request. */
  public enum Fate {
    ANSWERED,
    /** It fails without an effect. */
    LOST,
    /** It takes effect, and fails. */
    ANSWER_LOST,
    /** Neither it nor any later request of its process arrives. */
    KILLED
  }

  /** Decides the fate of each request, just before it would arrive. */
  @FunctionalInterface
  public interface Network {
    Network PERFECT = _ -> Fate.ANSWERED;

    Fate fateOf(Request request) throws IOException;

    /** A network with one fault, which meets the request with this number, from 0. */
    static Network failingAt(int number, Fate fate) {
      int[] count = {0};
      return _ -> count[0]++ == number ? fate : Fate.ANSWERED;
    }
  }

  /** The connection of one process. */
  public Connection connect(Network network) {
    return new Connection(network);
  }

  /** The paths in and below a folder that end in an id. */
  public List<String> pathsIn(String folder) {
    return below(folder).keySet().stream().filter(it -> Repository.idIn(it).isPresent()).toList();
  }

  private Map<String, byte[]> below(String folder) {
    return files.subMap(folder + "/", folder + "0");
  }

  /** The size of all packs. */
  public long packBytes() {
    return below(Repository.PACKS).values().stream().mapToLong(it -> it.length).sum();
  }

  public void flipBit(String path, int position) {
    byte[] bytes = files.get(path).clone();
    bytes[position] ^= 1;
    files.put(path, bytes);
  }

  public void flipAnyBit(String path, RandomGenerator random) {
    flipBit(path, random.nextInt(files.get(path).length));
  }

  /** Writes the files into a directory, where commands can read them. */
  public void copyTo(Path directory) throws IOException {
    for (Map.Entry<String, byte[]> file : files.entrySet()) {
      Path path = directory.resolve(file.getKey());
      Files.createDirectories(path.getParent());
      Files.write(path, file.getValue());
    }
  }

  /** The failure of a request whose fate it was to fail. */
  public static final class FaultException extends IOException {
    private static final long serialVersionUID = 1L;

    private FaultException(Request request, Fate fate) {
      super(request + " was " + fate);
    }
  }

  /** The target as one process reaches it. */
  public final class Connection implements Storage {
    private final Network network;
    private boolean isKilled;

    private interface Effect {
      void apply() throws IOException;
    }

    private Connection(Network network) {
      this.network = network;
    }

    public boolean isKilled() {
      return isKilled;
    }

    public void kill() {
      isKilled = true;
    }

    private void send(Verb verb, String path, Effect effect) throws IOException {
      Request request = new Request(verb, path);
      Fate fate = isKilled ? Fate.KILLED : network.fateOf(request);
      isKilled = fate == Fate.KILLED;
      if (fate == Fate.ANSWERED || (fate == Fate.ANSWER_LOST && verb != Verb.READ)) {
        requests.add(request);
        effect.apply();
      }
      if (fate != Fate.ANSWERED) {
        throw new FaultException(request, fate);
      }
    }

    @Override
    public void prepare() {}

    @Override
    public void list(String folder, Visitor visitor) throws IOException {
      send(
          Verb.LIST,
          folder + "/",
          () -> {
            for (Map.Entry<String, byte[]> file : new TreeMap<>(below(folder)).entrySet()) {
              visitor.visit(file.getKey(), file.getValue().length);
            }
          });
    }

    @Override
    public void read(String path, Optional<Range> range, ByteSink sink) throws IOException {
      send(
          Verb.READ,
          path,
          () -> {
            if (!files.containsKey(path)) {
              throw new NoSuchFileException(path);
            }
            ByteSource file = ByteSource.wrap(files.get(path));
            range.map(it -> file.slice(it.offset(), it.length())).orElse(file).copyTo(sink);
          });
    }

    @Override
    public void write(String path, ByteSource content) throws IOException {
      send(Verb.WRITE, path, () -> files.put(path, content.read()));
    }

    @Override
    public void delete(String path) throws IOException {
      send(
          Verb.DELETE,
          path,
          () -> {
            if (forbidsDeletion && files.containsKey(path)) {
              throw new AccessDeniedException(path);
            }
            files.remove(path);
          });
    }

    @Override
    public void close() {}
  }
}
