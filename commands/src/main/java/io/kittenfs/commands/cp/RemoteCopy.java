package io.kittenfs.commands.cp;

import io.kittenfs.client.Value;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.StoredFields;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.keys.ValueHeaders;
import io.kittenfs.model.history.GivenTimes;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/** The copy of one value within the cluster. The bytes do not pass through this program. */
record RemoteCopy(RemoteKeys keys, RemoteKeys.Entry source, String target)
    implements RemoteCopies.KeyTransfer {

  /** Storing the same value again would push the earlier one out of undo. */
  @Override
  public boolean isNeeded() throws IOException {
    if (!hasTarget()) {
      return false;
    }
    Optional<Map<String, String>> fields = fieldsOfSameBytes();
    if (fields.isEmpty()) {
      return true;
    }
    try (Value head = keys.send(source.call("HEAD"))) {
      return !fields.get().equals(StoredFields.of(head));
    }
  }

  @Override
  public boolean run() throws IOException {
    boolean isNeeded = isNeeded();
    if (isNeeded) {
      keys.copy(source, target, Map.of(), GivenTimes.NONE);
    }
    return isNeeded;
  }

  /**
   * The fields of the target, if it has the bytes of the source and never expires. Empty also if
   * the token may not read it.
   */
  private Optional<Map<String, String>> fieldsOfSameBytes() throws IOException {
    try (Value head = keys.send("HEAD", target)) {
      return source.hasDigest(head.header(ValueHeaders.DIGEST).orElse(""))
              && head.expiresAt().isEmpty()
              && !RemoteKeys.isDamaged(head)
          ? Optional.of(StoredFields.of(head))
          : Optional.empty();
    } catch (CommandFailure e) {
      if (e.hasStatusOf(ErrorCode.NOT_FOUND) || e.hasStatusOf(ErrorCode.FORBIDDEN)) {
        return Optional.empty();
      }
      // A failed HEAD has no body with a reason, so let a listing throw the failure.
      var _ = keys.find(target);
      throw e;
    }
  }
}
