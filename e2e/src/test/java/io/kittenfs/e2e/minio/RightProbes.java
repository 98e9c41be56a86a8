package io.kittenfs.e2e.minio;

import io.kittenfs.http.Reply;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds out which of some requests a server allows each user, each service account and anybody. */
final class RightProbes {
  static final String ANYBODY = "anybody";
  static final String READ_SECRET = "GET /kept/in/secret";

  /** These exist in every history, and never change. */
  static final List<ObjectName> OBJECTS =
      List.of(
          new ObjectName("plain", "probe", ""),
          new ObjectName("plain", "in/probe", ""),
          new ObjectName("kept", "probe", ""),
          new ObjectName("kept", "in/secret", ""),
          new ObjectName("locked", "probe", ""),
          new ObjectName("paused", "in/probe", ""));

  private static final List<String> REQUESTS =
      Stream.concat(
              OBJECTS.stream().map(name -> "GET " + name.target()),
              Stream.of(
                  "GET /plain?list-type=2",
                  "GET /kept?list-type=2",
                  "PUT /plain/written",
                  "PUT /kept/in/written",
                  "DELETE /plain/written",
                  "DELETE /kept/in/written",
                  "GET /minio/admin/v3/list-canned-policies"))
          .toList();

  private RightProbes() {}

  /** The requests that are allowed without keys. They write, as those of {@link #of} do. */
  static Map<Fact, String> ofAnybody(ServerProcess server) {
    Map<Fact, String> facts = new HashMap<>();
    for (String request : REQUESTS) {
      String[] parts = request.split(" ", 2);
      if (server.client().sendText(parts[0], parts[1], "").status() != 403) {
        facts.put(new Fact(ANYBODY, request), "allowed");
      }
    }
    return facts;
  }

  /** The allowed requests by access key. They write, so all other facts must be read before. */
  static Map<Fact, String> of(ServerProcess server) {
    Map<Fact, String> facts = ofAnybody(server);
    List<String> accessKeys =
        Stream.concat(
                Stream.of("root" + AdminWrites.ACCOUNT),
                AdminWrites.USERS.stream().flatMap(it -> Stream.of(it, it + AdminWrites.ACCOUNT)))
            .toList();
    for (String accessKey : accessKeys) {
      for (String secret : AdminWrites.SECRETS) {
        probe(new SigningClient(server.client(), accessKey, secret), facts);
      }
    }
    return facts;
  }

  private static void probe(SigningClient user, Map<Fact, String> facts) {
    for (String request : REQUESTS) {
      String[] parts = request.split(" ", 2);
      Reply reply = user.s3(parts[0], parts[1], "");
      // KittenFS slows down an address that sends many wrong keys.
      if (reply.text().matches("(?s).*<Code>(InvalidAccessKeyId|SignatureDoesNotMatch).*")) {
        return;
      }
      // With half of its drives, MinIO allows a write and then fails it.
      if (reply.status() != 403) {
        facts.merge(
            new Fact(user.accessKey(), request),
            "allowed with " + user.secretKey(),
            String::concat);
      }
    }
  }
}
