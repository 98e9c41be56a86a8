package io.kittenfs.commands.legacy;

import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The states that the mirrors of earlier releases have left in their copies. */
public final class OldMirrorStates {
  private OldMirrorStates() {}

  /** Adds the members that earlier releases did not write. */
  public static byte[] translate(byte[] stored) throws IOException {
    Map<?, ?> written = WireJson.read(stored, Map.class);
    Map<Object, Object> members = new HashMap<>(written);
    members.putIfAbsent("more_failed", 0);
    members.putIfAbsent("excluded", List.of());
    members.putIfAbsent("last_changes", List.of());
    return WireJson.write(members);
  }
}
