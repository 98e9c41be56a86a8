package io.kittenfs.cluster;

import io.kittenfs.keys.KeyCall;
import io.kittenfs.keys.KeyOutcome;
import io.kittenfs.model.Removal;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.VersionId;
import io.kittenfs.wire.KvProtocol;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Sends single {@link KeyCall}s as workers of 1.1.0 take them, while a cluster may have one. */
final class CallsOfFormat5 {
  private CallsOfFormat5() {}

  static KvRequest request(KeyCall call) {
    Map<String, String> query = new HashMap<>();
    Map<String, String> headers = new LinkedHashMap<>();
    Optional<VersionId> id = Optional.empty();
    if (call instanceof KeyCall.Delete delete) {
      Removal removal = delete.removal();
      query.putAll(KvRequests.parameters(delete.change()));
      headers = KvRequests.headers(delete.change());
      if (removal.equals(Removal.FOREVER) || removal.equals(Removal.HELD)) {
        query.put(removal.equals(Removal.HELD) ? KvProtocol.HELD : KvProtocol.FOREVER, "true");
      } else if (!removal.equals(Removal.PRESENT)) {
        (removal.isOrdinaryWithoutVersions() ? headers : query)
            .put(KvProtocol.REMOVAL, removal.text());
      }
    } else if (call instanceof KeyCall.Tag tag) {
      query.put(KvProtocol.TAGS, "true");
      headers.put(RepresentationFields.TAGS, tag.tags());
      id = tag.id();
    } else if (call instanceof KeyCall.Lock lock) {
      query.put(KvProtocol.LOCK, lock.change().text());
      query.put(KvProtocol.BYPASS, Boolean.toString(lock.bypasses()));
      id = lock.id();
    } else if (call instanceof KeyCall.Touch touch) {
      query.put(KvProtocol.TTL, KvRequests.text(touch.ttl().orElse(Duration.ZERO)));
      headers = KvRequests.headers(touch.change());
    } else {
      KeyCall.Undo undo = (KeyCall.Undo) call;
      query.put(KvProtocol.UNDO, "true");
      headers = KvRequests.headers(undo.change());
      id = undo.id();
    }
    id.ifPresent(it -> query.put(KvProtocol.VERSION, it.text()));
    return KvRequests.request(
        call instanceof KeyCall.Delete ? "DELETE" : "PATCH", call.key(), query, headers);
  }

  static KeyOutcome outcome(KeyCall call, OwnerResponse response) {
    if (call instanceof KeyCall.Delete) {
      return KeyOutcome.ofRemoval(response.removed());
    }
    return call instanceof KeyCall.Tag || call instanceof KeyCall.Lock
        ? KeyOutcome.ofVersion(response.tagged())
        : KeyOutcome.of(response.changed());
  }
}
