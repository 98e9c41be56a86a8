package io.kittenfs.model.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/**
 * One worker as the whole cluster knows it. Immutable.
 *
 * @param index its number, from 0 to {@link #MAX_INDEX}, never reused
 * @param uuid the identity in its data directory
 * @param url its URL, as {@link NodeUrl} writes it
 * @param createdAt when its data directory was created
 * @param removed whether it was removed for good; it stays as a tombstone, so that its index is not
 *     reused
 * @param draining whether its slots move to the others
 * @param vote how it takes part in replicated groups; null while it takes part in none
 * @param encrypted whether its operator states that its disk is encrypted; not written when false
 */
public record Member(
    int index,
    UUID uuid,
    String url,
    Instant createdAt,
    boolean removed,
    @JsonSetter(nulls = Nulls.AS_EMPTY) boolean draining,
    @JsonInclude(JsonInclude.Include.NON_NULL) Vote vote,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        boolean encrypted) {
  /** The largest index that a worker may have. */
  public static final int MAX_INDEX = 65_535;

  /**
   * How a worker takes part in replicated groups.
   *
   * @param peer its name in all of them
   * @param port on which the other members reach it, at the host of its url
   * @param incarnation how often its data directory was started
   */
  public record Vote(PeerId peer, int port, long incarnation) {
    /** Checks what arrives from other nodes. */
    public Vote {
      Objects.requireNonNull(peer, "peer");
      if (port < 1 || port > 65_535) {
        throw new IllegalArgumentException("a port is a number from 1 to 65535");
      }
    }
  }

  /** Checks what arrives from other nodes. */
  public Member {
    requireIndex(index);
    Objects.requireNonNull(uuid, "uuid");
    Objects.requireNonNull(createdAt, "created_at");
    url = NodeUrl.parse(url).toString();
  }

  /** A worker whose disk is not declared as encrypted. */
  public Member(
      int index,
      UUID uuid,
      String url,
      Instant createdAt,
      boolean removed,
      boolean draining,
      Vote vote) {
    this(index, uuid, url, createdAt, removed, draining, vote, false);
  }

  /** How it takes part in replicated groups; empty while it takes part in none. */
  public Optional<Vote> voting() {
    return Optional.ofNullable(vote);
  }

  /** Its URL and identity. */
  public NodeAddress address() {
    return NodeAddress.of(NodeUrl.parse(url), uuid);
  }

  /** Throws an IllegalArgumentException unless this is an index of a worker. */
  public static void requireIndex(int index) {
    if (index < 0 || index > MAX_INDEX) {
      throw new IllegalArgumentException("an index is a number from 0 to " + MAX_INDEX);
    }
  }
}
