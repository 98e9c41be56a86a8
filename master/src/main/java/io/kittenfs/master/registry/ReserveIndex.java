package io.kittenfs.master.registry;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.Refusal;
import io.kittenfs.model.cluster.Member;

/** Reserves an index for the worker that will register from an address, and returns it. */
public record ReserveIndex(String url) implements RegistryCommand<Integer> {

  @Override
  public Applied<Integer> applyTo(RegistrySnapshot snapshot) {
    MemberRecord reserved = snapshot.reservedFor(url);
    if (reserved != null) {
      return snapshot.answer(reserved.index());
    }
    int index = nextIndex(snapshot);
    return snapshot.with(MemberRecord.reserved(index, url)).withNextVersion().answer(index);
  }

  /** The index of the next new worker. */
  static int nextIndex(RegistrySnapshot snapshot) {
    int next = snapshot.cluster().nextIndex();
    if (next > Member.MAX_INDEX) {
      throw new Refusal(
          ErrorCode.CONFLICT,
          "Every index up to " + Member.MAX_INDEX + " has been used. Start a new store.");
    }
    return next;
  }
}
