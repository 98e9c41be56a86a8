package io.kittenfs.master.registry;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.kittenfs.model.cluster.Member;
import io.kittenfs.wire.cluster.Heartbeat;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/**
 * An index that is assigned to a worker, or reserved for a worker at an address. Immutable.
 *
 * @param index the index
 * @param url the address of its worker
 * @param uuid the id of its worker; null while the index is only reserved
 * @param process the process that registered last; null when the worker is known only from other
 *     workers
 * @param incarnation the incarnation of that process; 0 when there is none
 * @param createdAt when the worker's data directory was created; null while the index is only
 *     reserved
 * @param removed whether the worker was removed, so that this is a tombstone
 * @param draining whether the worker is being drained
 * @param vote how the worker votes in replicated groups; omitted while it is in none
 * @param zone the zone that the worker reported; omitted when it is its host
 * @param replaced whether a new worker has taken its address since it last registered; omitted if
 *     not
 * @param encrypted the value of {@link Member#encrypted}, as the worker last reported it for its
 *     disk
 * @param format the newest format that the worker has reported to read; 0, and omitted, if that is
 *     unknown
 */
@RecordBuilder
public record MemberRecord(
    int index,
    String url,
    UUID uuid,
    String process,
    long incarnation,
    Instant createdAt,
    boolean removed,
    @JsonSetter(nulls = Nulls.AS_EMPTY) boolean draining,
    @JsonInclude(JsonInclude.Include.NON_NULL) Member.Vote vote,
    @JsonInclude(JsonInclude.Include.NON_NULL) String zone,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        boolean replaced,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        boolean encrypted,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY) int format)
    implements MemberRecordBuilder.With {

  static MemberRecord reserved(int index, String url) {
    return new MemberRecord(
        index, url, null, null, 0, null, false, false, null, null, false, false, 0);
  }

  static MemberRecord fromView(Member member) {
    return new MemberRecord(
        member.index(),
        member.url(),
        member.uuid(),
        null,
        0,
        member.createdAt(),
        member.removed(),
        member.draining(),
        member.vote(),
        null,
        false,
        member.encrypted(),
        0);
  }

  /**
   * The record of a worker that registers.
   *
   * @param before what was known of the index; null when it is new
   */
  static MemberRecord fromHeartbeat(int index, Heartbeat heartbeat, MemberRecord before) {
    return new MemberRecord(
        index,
        heartbeat.url(),
        heartbeat.uuid(),
        heartbeat.process(),
        heartbeat.incarnation(),
        heartbeat.createdAt(),
        false,
        before != null && before.draining,
        voteOf(index, heartbeat, before),
        heartbeat.zone(),
        false,
        heartbeat.disk() == null
            ? before != null && before.encrypted
            : heartbeat.disk().encrypted(),
        Objects.requireNonNullElse(heartbeat.format(), 0));
  }

  /**
   * Returns the voting id and Raft port to record for a worker. A worker that reports none, because
   * it is starting or stopping, keeps its previous one.
   */
  private static Member.Vote voteOf(int index, Heartbeat heartbeat, MemberRecord before) {
    if (heartbeat.vote() != null && heartbeat.vote().peer().worker() == index) {
      return heartbeat.vote();
    }
    return before != null && heartbeat.uuid().equals(before.uuid) ? before.vote : null;
  }

  /** The record after a new worker has taken this worker's address. */
  MemberRecord asReplaced() {
    return withReplaced(true);
  }

  /** The record corrected by a newer view. */
  MemberRecord correctedBy(Member member) {
    return new MemberRecord(
        index,
        member.url(),
        member.uuid(),
        member.uuid().equals(uuid) ? process : null,
        member.uuid().equals(uuid) ? incarnation : 0,
        member.createdAt(),
        removed || member.removed(),
        member.draining(),
        member.vote() == null && member.uuid().equals(uuid) ? vote : member.vote(),
        zone,
        replaced,
        member.encrypted(),
        member.uuid().equals(uuid) ? format : 0);
  }

  public MemberRecord tombstone() {
    return new MemberRecord(
        index,
        url,
        uuid,
        process,
        incarnation,
        createdAt,
        true,
        false,
        null,
        null,
        false,
        false,
        0);
  }

  boolean isReservation() {
    return uuid == null;
  }

  /** The worker, as the cluster sees it; empty while the index is only reserved. */
  public Optional<Member> member() {
    return isReservation()
        ? Optional.empty()
        : Optional.of(new Member(index, uuid, url, createdAt, removed, draining, vote, encrypted));
  }
}
