package io.kittenfs.raft.ratis;

import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * Passes the positions of a leader's entries to this member's copy, so that it notices if it has
 * diverged. Ratis refuses entries that contradict committed ones, but reports nothing.
 */
final class ComparedEntries implements RequestFilter {
  private final Function<UUID, Optional<RatisGroup>> groups;

  ComparedEntries(Function<UUID, Optional<RatisGroup>> groups) {
    this.groups = groups;
  }

  @Override
  public Object filter(Object message) {
    if (message instanceof AppendEntriesRequestProto request) {
      groups
          .apply(RaftGroupId.valueOf(request.getServerRequest().getRaftGroupId().getId()).getUuid())
          .ifPresent(group -> compare(request, group));
    }
    return message;
  }

  private static void compare(AppendEntriesRequestProto request, RatisGroup group) {
    long term = request.getLeaderTerm();
    if (request.hasPreviousLog()) {
      group.checkForDivergence(term, TermIndex.valueOf(request.getPreviousLog()));
    }
    request
        .getEntriesList()
        .forEach(entry -> group.checkForDivergence(term, TermIndex.valueOf(entry)));
  }
}
