package io.kittenfs.commands.cp;

import io.kittenfs.client.internal.Call;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.legacy.OldMoves;
import io.kittenfs.wire.KvProtocol;
import java.io.IOException;
import java.util.Map;

/**
 * The move of one value within the cluster.
 *
 * @param isByServer false for a server that cannot move
 */
record RemoteMove(RemoteKeys keys, RemoteKeys.Entry source, String target, boolean isByServer)
    implements RemoteCopies.KeyTransfer {

  @Override
  public boolean run() throws IOException {
    if (!hasTarget()) {
      keys.delete(source);
    } else if (isByServer) {
      keys.copy(
          keys.asPartOfDeletion(
              Call.ofKey("POST", KvProtocol.MOVE_ROUTE, source.key())
                  .with("to", target)
                  .with("replace", "*")
                  .withAll(source.times().parameters())
                  .withHeaders(Map.of("If-Match", source.etag()))));
    } else {
      OldMoves.move(keys, source, target);
    }
    return true;
  }
}
