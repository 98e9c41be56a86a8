package io.kittenfs.model.cluster;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.kittenfs.text.WireName;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Workers that hold the same slots. Every slot belongs to a group, and one worker leads each group:
 * only the leader answers requests for its slots and reports on it to the master. Immutable.
 *
 * @param id its number, never reused: up to {@link Member#MAX_INDEX} for solo groups, above that
 *     for replicated ones, up to {@link #MAX_ID}
 * @param kind how its members hold its slots; never changes
 * @param members the indices of its workers; empty for a replicated group that was dissolved
 * @param uuid the identity of a replicated group, which changes only when it is recovered; null for
 *     a solo group
 * @param peers the voters of a replicated group, in the order of the members; else empty
 * @param preferred the index of the member that should lead a replicated group while all is well;
 *     null for a solo group
 * @param led the leader of a replicated group; null when unknown
 * @param copies how many members a replicated group should have; never changes. It has one more or
 *     one less while members are replaced. 0, and not written, for a solo group
 * @param change the next change to the members of a replicated group; null for none
 * @param configuration the index of the log entry that gave a replicated group these members, or of
 *     a later one; 0, and not written, when it began with them
 * @param recoveries how often the group was recovered from the copy of one member, each time with a
 *     new identity; of two statements about a group, the one with more recoveries is right. Not
 *     written while it is 0
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@RecordBuilder
public record Group(
    int id,
    Kind kind,
    List<Integer> members,
    UUID uuid,
    List<PeerId> peers,
    Integer preferred,
    Leader led,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY) int copies,
    @JsonProperty("next") Change change,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        long configuration,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        int recoveries)
    implements GroupBuilder.With {
  /**
   * The configuration index of a dissolved group. It is above the index of any entry, so that no
   * report about members can override the dissolution.
   */
  private static final long DISSOLVED_CONFIGURATION_INDEX = Long.MAX_VALUE;

  /** The largest id that a group may have. */
  public static final int MAX_ID = 131_071;

  /** How a group holds its slots. */
  public enum Kind implements WireName {
    /** One worker has the only copy; the group's id is that worker's index. */
    SOLO,
    /** Each of several workers has a copy. */
    REPLICATED;
  }

  /**
   * The leader of a group.
   *
   * @param worker the index of the worker
   * @param term in which it was elected; the leader of the highest term is the present one
   */
  public record Leader(int worker, long term) {
    /** Checks what arrives from other nodes. */
    public Leader {
      Member.requireIndex(worker);
    }
  }

  /**
   * The next change of the voters. Each step adds or removes one voter, so that any majority before
   * it and any majority after it have a member in common. If both are set, the removal comes first,
   * and the new member is prepared meanwhile. A new member catches up with the others before the
   * group makes it a voter.
   *
   * @param add the voter to add; null, and not written, for none
   * @param remove the voter to remove; null, and not written, for none
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Change(PeerId add, PeerId remove) {
    /** Checks what arrives from other nodes. */
    public Change {
      if (add == null && remove == null) {
        throw new IllegalArgumentException("a change adds or removes a member");
      }
    }

    /** Adds this member. */
    public static Change adding(PeerId peer) {
      return new Change(peer, null);
    }

    /** Removes this member. */
    public static Change removing(PeerId peer) {
      return new Change(null, peer);
    }

    private boolean isPossible(Collection<PeerId> peers) {
      return (add == null || !peers.contains(add)) && (remove == null || peers.contains(remove));
    }

    /**
     * The part of this change that is still to do once the group has these members; null if none
     * is. Only an addition is kept, because a removal is planned again for the new members.
     */
    private Change remainingFor(List<Integer> members) {
      return add == null || members.contains(add.worker()) ? null : adding(add);
    }
  }

  /** Checks what arrives from other nodes, and copies the lists. */
  public Group {
    peers = peers == null ? List.of() : List.copyOf(peers);
    Objects.requireNonNull(kind, "kind");
    members = members == null ? List.of() : List.copyOf(members);
    members.forEach(Member::requireIndex);
    if (kind == Kind.REPLICATED && copies == 0) {
      // A group that is stored without the field copies has the intended number of members.
      copies = members.size();
    }
    boolean fits =
        kind == Kind.SOLO
            ? members.equals(List.of(id))
                && uuid == null
                && led == null
                && copies == 0
                && change == null
            : uuid != null
                && id > Member.MAX_INDEX
                && id <= MAX_ID
                && copies % 2 == 1
                && members.isEmpty() == (configuration == DISSOLVED_CONFIGURATION_INDEX)
                && new HashSet<>(members).size() == members.size()
                && peers.stream().map(PeerId::worker).toList().equals(members)
                && (members.isEmpty() ? preferred == null : members.contains(preferred))
                && (led == null || members.contains(led.worker()))
                && (change == null || change.isPossible(peers));
    if (!fits) {
      throw new IllegalArgumentException("no group: " + id + ", " + kind + ", of " + members);
    }
  }

  /** The group of which this worker is the only member. */
  public static Group solo(int worker) {
    return new Group(
        worker, Kind.SOLO, List.of(worker), null, List.of(), null, null, 0, null, 0, 0);
  }

  /**
   * A replicated group whose leader is not known yet.
   *
   * @param preferredLeader the index of the member that should lead it
   */
  public static Group replicated(int id, UUID uuid, List<PeerId> peers, int preferredLeader) {
    List<Integer> members = peers.stream().map(PeerId::worker).toList();
    return new Group(
        id,
        Kind.REPLICATED,
        members,
        uuid,
        peers,
        preferredLeader,
        null,
        members.size(),
        null,
        0,
        0);
  }

  /** The solo group with this id; empty when no worker can have that index. */
  public static Optional<Group> soloWithId(int id) {
    return id >= 0 && id <= Member.MAX_INDEX ? Optional.of(solo(id)) : Optional.empty();
  }

  /** This group led by this worker, unless a leader of a higher term is known. */
  public Group led(Leader leader) {
    return led == null || leader.term() > led.term() ? withLed(leader) : this;
  }

  /**
   * This group with the members that it has agreed on, unless newer ones are known. A change that
   * was made, or has become impossible, is dropped.
   *
   * @param agreed the configuration, as any of its members has it
   */
  public Group withAgreedConfiguration(Configuration agreed) {
    List<PeerId> sorted =
        agreed.peers().stream().sorted(Comparator.comparingInt(PeerId::worker)).toList();
    List<Integer> workers = sorted.stream().map(PeerId::worker).toList();
    boolean isGroup = !workers.isEmpty() && new HashSet<>(workers).size() == workers.size();
    if (agreed.index() == DISSOLVED_CONFIGURATION_INDEX) {
      return dissolved();
    }
    if (agreed.index() <= configuration || !isGroup) {
      return this;
    }
    boolean isSame = agreed.hasVoters(peers);
    return new Group(
        id,
        kind,
        isSame ? members : workers,
        uuid,
        isSame ? peers : sorted,
        workers.contains(preferred) ? preferred : workers.get(0),
        led != null && workers.contains(led.worker()) ? led : null,
        copies,
        isSame || change == null ? change : change.remainingFor(workers),
        agreed.index(),
        recoveries);
  }

  /**
   * This replicated group recovered from the copy of one member, after the others were lost for
   * good. It gets a new identity.
   *
   * @param newUuid the new identity
   */
  public Group recovered(UUID newUuid, PeerId survivor) {
    return new Group(
        id,
        kind,
        List.of(survivor.worker()),
        newUuid,
        List.of(survivor),
        survivor.worker(),
        null,
        copies,
        null,
        0,
        recoveries + 1);
  }

  /** A copy of this replicated group that is permanently dissolved and has no members. */
  public Group dissolved() {
    return new Group(
        id,
        kind,
        List.of(),
        uuid,
        List.of(),
        null,
        null,
        copies,
        null,
        DISSOLVED_CONFIGURATION_INDEX,
        recoveries);
  }

  /** Whether it is a replicated group that was dissolved. */
  @JsonIgnore
  public boolean isDissolved() {
    return configuration == DISSOLVED_CONFIGURATION_INDEX;
  }

  /** The voters, as far as this record knows them. */
  public Configuration voterConfiguration() {
    return new Configuration(configuration, peers);
  }

  /** The member to add; empty for none. */
  @JsonIgnore
  public Optional<PeerId> joining() {
    return Optional.ofNullable(change).map(Change::add);
  }

  /** The member to remove; empty for none. */
  @JsonIgnore
  public Optional<PeerId> leaving() {
    return Optional.ofNullable(change).map(Change::remove);
  }

  /** The members without the one to remove. */
  @JsonIgnore
  public List<PeerId> stayingPeers() {
    return peers.stream().filter(peer -> !leaving().equals(Optional.of(peer))).toList();
  }

  /**
   * The voters after the next change: one less while there is a member to remove, else one more.
   */
  @JsonIgnore
  public List<PeerId> votersAfterChange() {
    return leaving().isPresent()
        ? stayingPeers()
        : Stream.concat(peers.stream(), joining().stream()).toList();
  }

  /** Whether a worker is a member, or will be added. */
  public boolean involves(int worker) {
    return members.contains(worker) || joining().filter(add -> add.worker() == worker).isPresent();
  }

  /**
   * The index of the worker that leads the group, which in a solo group is the only member. Empty
   * when the leader is not known: the members of a replicated group elect their leader.
   */
  public Optional<Integer> leader() {
    return kind == Kind.SOLO
        ? Optional.of(members.get(0))
        : Optional.ofNullable(led).map(Leader::worker);
  }

  /** Whether each member has a separate copy. */
  @JsonIgnore
  public boolean isReplicated() {
    return kind == Kind.REPLICATED;
  }

  /** The peer id with which a worker votes in this group; empty if the worker is no member. */
  public Optional<PeerId> peerOf(int worker) {
    return peers.stream().filter(peer -> peer.worker() == worker).findAny();
  }

  /** Whether this worker is known to lead the group. */
  public boolean isLedBy(int worker) {
    return leader().filter(leader -> leader == worker).isPresent();
  }

  /** Throws an IllegalArgumentException unless this is an id of a group. */
  public static void requireId(int id) {
    if (id < 0 || id > MAX_ID) {
      throw new IllegalArgumentException("the id of a group is a number from 0 to " + MAX_ID);
    }
  }
}
