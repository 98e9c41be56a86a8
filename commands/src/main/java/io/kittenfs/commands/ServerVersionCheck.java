package io.kittenfs.commands;

import io.kittenfs.cli.NodeVersion;
import io.kittenfs.client.internal.Call;
import io.kittenfs.client.internal.NodeCheck;
import io.kittenfs.client.internal.RequestFailure;
import io.kittenfs.client.internal.RequestFailure.Kind;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.wire.Releases;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import okhttp3.HttpUrl;

/**
 * Keeps a command from using a server that is {@linkplain Releases#isTooOld too old}. No response
 * has the version in a header, so each server is asked for it once. Plain reads of objects and
 * lists work with any server, and do not pay for that request. A server passes if the answer is not
 * one of KittenFS, since a proxy may block the route. Thread-safe.
 */
final class ServerVersionCheck implements NodeCheck {
  /** The HTTP status that stands for the refusal. */
  static final int UPGRADE_REQUIRED = 426;

  private static final Set<String> PLAIN_READ_PARAMETERS =
      Set.of("key", "prefix", "delimiter", "after", "limit");

  /** The servers that were asked, each with its version if that is too old. */
  private final Map<HttpUrl, Optional<String>> tooOldVersions = new ConcurrentHashMap<>();

  /** A part of a master's answer to {@code GET /whoami}. */
  record Sender(String kind, String version) {
    boolean isFromKittenFs() {
      return kind != null && Set.of("token", "secret", "anybody").contains(kind);
    }
  }

  /** A part of a worker's answer to {@code GET /}. */
  record Worker(String node, String version) {
    boolean isFromKittenFs() {
      return "worker".equals(node);
    }
  }

  @Override
  public void require(HttpUrl node, Call call, Reader reader) {
    if (!tooOldVersions.containsKey(node) && !isPlainRead(call)) {
      ask(node, reader);
    }
    Optional<String> tooOld = tooOldVersions.getOrDefault(node, Optional.empty());
    if (tooOld.isPresent()) {
      throw RequestFailure.ofStatus(
          Kind.REFUSED,
          "The server at %s runs KittenFS %s, which is too old for kittenfs %s. Upgrade the server, or use the kittenfs command that came with it."
              .formatted(node, tooOld.get(), NodeVersion.text()),
          UPGRADE_REQUIRED,
          false);
    }
  }

  private static boolean isPlainRead(Call call) {
    return call.isRead()
        && call.path().equals("/kv")
        && PLAIN_READ_PARAMETERS.containsAll(call.parameters().keySet());
  }

  private void ask(HttpUrl node, Reader reader) {
    try {
      tooOldVersions.put(node, tooOldVersion(reader));
    } catch (RequestFailure e) {
      if (e.kind() != Kind.REFUSED && e.kind() != Kind.FOREIGN) {
        throw e;
      }
      // Some requests, such as a takeover, are meant for a server that is unavailable otherwise.
      // They pass, and the next request asks again.
      if (!e.isOutage()) {
        tooOldVersions.put(node, Optional.empty());
      }
    }
  }

  private static Optional<String> tooOldVersion(Reader reader) {
    try {
      return Optional.of(reader.get("/whoami", Sender.class))
          .filter(Sender::isFromKittenFs)
          .flatMap(sender -> ifTooOld(sender.version()));
    } catch (RequestFailure e) {
      if (e.kind() != Kind.REFUSED || e.code() != ErrorCode.NOT_FOUND.status()) {
        throw e;
      }
      return Optional.of(reader.get("/", Worker.class))
          .filter(Worker::isFromKittenFs)
          .flatMap(worker -> ifTooOld(worker.version()));
    }
  }

  private static Optional<String> ifTooOld(String reportedVersion) {
    return Releases.isTooOld(reportedVersion)
        ? Optional.of(Objects.requireNonNullElse(reportedVersion, "without a version number"))
        : Optional.empty();
  }
}
