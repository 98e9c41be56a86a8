package io.kittenfs.master.registry;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.Refusal;
import io.kittenfs.model.cluster.Member;

/** Reserves an index for the worker that will register from an address, and returns it. */
public record ReserveIndex(String url) implements RegistryCommand<Integer> {

  @Override
  public Applied<Integer> applyTo(RegistrySnapshot now) {
    MemberRecord reserved = now.reservedFor(url);
    if (reserved != null) {
      return now.answer(reserved.index());
    }
    int index = nextIndex(now);
    return now.with(MemberRecord.reserved(index, url)).withNextVersion().answer(index);
  }

  /** The index of the next new worker. */
  static int nextIndex(RegistrySnapshot now) {
    int next = now.cluster().nextIndex();
    if (next > Member.MAX_INDEX) {
      throw new Refusal(
          ErrorCode.CONFLICT,
          "Every index up to " + Member.MAX_INDEX + " has been used. Start a new cluster.");
    }
    return next;
  }
}
