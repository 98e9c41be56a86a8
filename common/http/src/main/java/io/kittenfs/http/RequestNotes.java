package io.kittenfs.http;

import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.IntConsumer;

/**
 * What the access log cannot see in the head of a request: who sent it, and what only its route
 * knows. Safe for use by many threads.
 */
public final class RequestNotes {
  /** For a read that is not logged. It keeps nothing. */
  public static final RequestNotes NONE = new RequestNotes(false);

  private final boolean isLogged;

  private volatile Sender sender;
  private volatile String operation;
  private volatile String key;
  private final Queue<NamedKey> listed = new ConcurrentLinkedQueue<>();

  /**
   * The owner of valid credentials.
   *
   * @param name null for the cluster's secret
   */
  public record Sender(String id, String name) {
    /** A sender of the cluster's secret. */
    public static final Sender SECRET = new Sender("secret", null);

    /** What the history of a key calls it. */
    public String author() {
      return name == null ? id : name + " (" + id + ")";
    }

    /** Whether an {@link #author} is a token with this name or this id. */
    public static boolean isNamed(String author, String nameOrId) {
      int end = author.lastIndexOf(" (");
      return end >= 0
          && (author.substring(0, end).equals(nameOrId) || author.endsWith(" (" + nameOrId + ")"));
    }
  }

  /** One of the keys that the body of a request lists. */
  public static final class NamedKey {
    private final String method;
    private final String key;
    private volatile int status;

    private NamedKey(String method, String key) {
      this.method = method;
      this.key = key;
    }

    public String method() {
      return method;
    }

    public String key() {
      return key;
    }

    /** The status of the same request for this key alone; 0 while it is unknown. */
    public int status() {
      return status;
    }
  }

  /** Those of a request that is logged. */
  public RequestNotes() {
    this(true);
  }

  private RequestNotes(boolean isLogged) {
    this.isLogged = isLogged;
  }

  /** Those of any other request. They keep only its sender, whom the history of a key names. */
  public static RequestNotes ofSender() {
    return new RequestNotes(false);
  }

  /** Notes whose credentials the request has. */
  public void sentBy(Sender owner) {
    if (this != NONE) {
      sender = owner;
    }
  }

  /**
   * Notes what a request of S3 asks for.
   *
   * @param name of the operation, such as {@code DELETE_OBJECT}
   * @param fullKey with its bucket; empty for none
   */
  public void about(String name, String fullKey) {
    if (isLogged) {
      operation = name;
      key = fullKey;
    }
  }

  /**
   * Notes a key that the body lists. Call this before anything happens to it, since the request may
   * end at any time.
   *
   * @param method of the same request for this key alone
   * @return takes the status of such a request
   */
  public IntConsumer list(String method, String fullKey) {
    if (!isLogged) {
      return status -> {};
    }
    NamedKey one = new NamedKey(method, fullKey);
    listed.add(one);
    return status -> one.status = status;
  }

  public Optional<Sender> sender() {
    return Optional.ofNullable(sender);
  }

  public Optional<String> operation() {
    return Optional.ofNullable(operation);
  }

  public Optional<String> key() {
    return Optional.ofNullable(key);
  }

  /** The listed keys, in their order. */
  public List<NamedKey> listed() {
    return listed.isEmpty() ? List.of() : List.copyOf(listed);
  }
}
