package io.kittenfs.kv.request;

import io.kittenfs.http.Exchange;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.Member;
import io.kittenfs.wire.KvProtocol;
import java.util.OptionalInt;

/** Reads the groups and workers that requests name. */
public final class NamedIds {
  private NamedIds() {}

  /**
   * The id of the group in {@code ?group=}; empty when none is named.
   *
   * @throws io.kittenfs.error.KittenException INVALID_REQUEST when it is not a valid id
   */
  public static OptionalInt group(Exchange exchange) {
    return exchange.query().get(KvProtocol.GROUP_PARAMETER).isEmpty()
        ? OptionalInt.empty()
        : OptionalInt.of(exchange.query().number(KvProtocol.GROUP_PARAMETER, 0, 0, Group.MAX_ID));
  }

  /** The id in the segment {@code {group}} of the path. */
  public static int groupInPath(Exchange exchange) {
    return exchange.pathNumber("group", Group.MAX_ID, "The id of a group");
  }

  /** The index in the segment {@code {index}} of the path. */
  public static int workerInPath(Exchange exchange) {
    return exchange.pathNumber("index", Member.MAX_INDEX, "The index of a worker");
  }
}
