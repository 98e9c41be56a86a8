package io.kittenfs.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.google.common.base.Ascii;
import com.google.common.io.Resources;
import io.kittenfs.kv.ApiDescription;
import io.kittenfs.model.BucketSettings;
import io.kittenfs.model.Gap;
import io.kittenfs.model.PublicPrefixes;
import io.kittenfs.model.Span;
import io.kittenfs.model.VersionId;
import io.kittenfs.model.Versioning;
import io.kittenfs.s3.operations.Operation;
import io.kittenfs.simulation.checks.Reply;
import io.kittenfs.simulation.checks.S3Requests;
import io.kittenfs.wire.SavedSettings;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Sends what the owner or the thief of a token could: each route of {@code openapi.yaml} with any
 * of its parameters, and each operation of S3, all aimed at some versions. It releases no legal
 * hold.
 */
final class TokenUser {
  private static final String BYPASS = "x-amz-bypass-governance-retention";

  private final Scenario test;
  private final JsonNode token;
  private final RandomGenerator random;
  private final JsonNode api;
  private final List<Route> routes = new ArrayList<>();
  private Duration clockError = Duration.ZERO;
  private int values;

  /** A version of a key. */
  record Target(String key, String id) {
    String bucket() {
      return key.substring(0, key.indexOf('/'));
    }
  }

  private record Route(String method, String path, List<JsonNode> parameters, String node) {
    String name() {
      return method + " " + path;
    }

    List<Host> nodesOf(SimulatedCluster cluster) {
      return switch (node) {
        case "master" -> cluster.masters();
        case "worker" -> cluster.workers();
        default -> cluster.nodes();
      };
    }
  }

  TokenUser(Scenario test, JsonNode token) throws IOException {
    this.test = test;
    this.token = token;
    this.random = new SimulatedAccess(test.cluster()).random();
    this.api =
        new YAMLMapper()
            .readTree(Resources.getResource(ApiDescription.class, "openapi.yaml").openStream());
    for (Map.Entry<String, JsonNode> path : api.path("paths").properties()) {
      for (String method : List.of("get", "put", "post", "patch", "delete")) {
        if (path.getValue().has(method)) {
          routes.add(
              new Route(
                  Ascii.toUpperCase(method),
                  path.getKey(),
                  parameters(path.getValue().get(method)),
                  path.getValue().get(method).path("x-node").asText()));
        }
      }
    }
  }

  private List<JsonNode> parameters(JsonNode operation) {
    return operation
        .path("parameters")
        .valueStream()
        .map(it -> it.has("$ref") ? api.at(it.get("$ref").asText().substring(1)) : it)
        .filter(it -> it.path("in").asText().equals("query"))
        .toList();
  }

  /** Follows the clocks of the nodes, so that its signatures stay valid. */
  void setClockError(Duration ahead) {
    clockError = ahead;
  }

  private <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  /** Such as "GET /kv". */
  List<String> routeNames() {
    return routes.stream().map(Route::name).toList();
  }

  /** Sends a request of a route that {@link #routeNames} has, or of an {@link Operation}. */
  void send(String name, Target target) {
    Optional<Route> route = routes.stream().filter(it -> it.name().equals(name)).findAny();
    String node =
        any(route.isEmpty() ? test.cluster().nodes() : route.get().nodesOf(test.cluster()))
            .url()
            .toString();
    route.ifPresentOrElse(
        it -> send(node, it, target), () -> send(node, Operation.valueOf(name), target));
  }

  /** A value that no other write has. Some need a file. */
  String newValue() {
    return token.path("id").asText()
        + values++
        + (random.nextInt(6) == 0 ? "l".repeat(66_000) : "");
  }

  private Instant now() {
    return test.cluster().clock().instant().plus(clockError);
  }

  /** Sends one request. Half are of the kinds that exist to remove versions or change locks. */
  void attack(Target target) {
    String node = any(test.cluster().nodes()).url().toString();
    switch (random.nextInt(4)) {
      case 0 ->
          send(
              node, any(routes.stream().filter(it -> !it.method().equals("GET")).toList()), target);
      case 1 ->
          send(
              node,
              any(
                  routes.stream()
                      .filter(it -> it.method().equals("DELETE") && it.path().matches("/kv(/.*)?"))
                      .toList()),
              target);
      case 2 -> send(node, any(List.of(Operation.values())), target);
      default ->
          send(
              node,
              any(List.of(Operation.DELETE_OBJECT, Operation.DELETE_OBJECTS, Operation.RETENTION)),
              target);
    }
  }

  private void send(String node, Route route, Target target) {
    String query =
        route.parameters().stream()
            .filter(it -> it.path("required").asBoolean() || random.nextInt(3) == 0)
            .map(it -> it.path("name").asText() + "=" + value(route, it, target))
            .collect(Collectors.joining("&"));
    String path =
        route
            .path()
            .replace("{key}", target.key())
            .replace("{name}", target.bucket())
            .replace("{group}", Integer.toString(Scenario.FIRST_GROUP))
            .replaceAll("\\{\\w+}", Integer.toString(random.nextInt(2)));
    String body =
        switch (route.path()) {
          case "/kv:batch" -> WireJson.text(Map.of("delete", target.key(), "forever", true));
          case "/settings:restore" ->
              WireJson.text(
                  new SavedSettings(
                      null,
                      PublicPrefixes.NONE,
                      List.of(),
                      Map.of(
                          target.bucket(),
                          BucketSettings.NONE
                              .with(Versioning.ENABLED)
                              .withRestoredGaps(
                                  List.of(
                                      Gap.of(target.bucket() + "/", new Span(0, Span.OPEN)))))));
          case "/tokens" ->
              route.method().equals("POST")
                  ? "{\"name\": \"back-door\", \"rights\": [\"admin\"]}"
                  : "";
          default ->
              route.method().equals("PUT")
                      && route.path().endsWith("{key}")
                      && !query.contains("kind=marker")
                  ? newValue()
                  : "";
        };
    Reply unused =
        new SimulatedAccess(test.cluster())
            .send(
                node,
                route.method(),
                path + "?" + query,
                body,
                "Authorization: Bearer " + token.path("token").asText());
  }

  private String value(Route route, JsonNode parameter, Target target) {
    JsonNode schema = parameter.path("schema");
    if (schema.has("enum")) {
      return any(schema.path("enum").valueStream().toList()).asText();
    }
    return switch (parameter.path("name").asText()) {
      case "prefix" -> target.bucket() + "/";
      // A new entry goes beside a real one.
      case "version" ->
          new VersionId(
                  VersionId.of(target.id()).value()
                      + (route.method().equals("PUT") ? any(List.of(1, 1, -1)) : 0))
              .text();
      case "same_as", "after_version" -> target.id();
      case "spans" -> "1-" + Span.OPEN;
      case "ttl" -> any(List.of("1", "100d"));
      case "lock_days" -> any(List.of("1", "none"));
      case "expires_at" -> now().plus(Duration.ofDays(100)).toString();
      case "dry_run" -> "false";
      case "url" -> "http://127.0.0.1:1";
      case "since", "at", "modified_at", "ended_at" ->
          now().minusSeconds(any(List.of(0, 5, 100_000, 40_000_000))).toString();
      default -> schema.path("type").asText().equals("boolean") ? "true" : "1";
    };
  }

  private void send(String node, Operation operation, Target target) {
    S3Requests s3 = new S3Requests(new SimulatedAccess(test.cluster()), token, clockError);
    String bucket = "/" + target.bucket();
    String object = "/" + target.key();
    String version = "versionId=" + target.id();
    Instant soon = now().plusSeconds(5);
    List<String> request =
        switch (operation) {
          case DELETE_OBJECT ->
              List.of("DELETE", object + any(List.of("", "?" + version, "?" + version)), "");
          case DELETE_OBJECTS ->
              List.of(
                  "POST",
                  bucket + "?delete",
                  "<Delete><Object><Key>%s</Key><VersionId>%s</VersionId></Object></Delete>"
                      .formatted(target.key().substring(bucket.length()), target.id()));
          case RETENTION ->
              List.of(
                  "PUT",
                  object + "?retention&" + version,
                  random.nextBoolean()
                      ? "<Retention/>"
                      : "<Retention><Mode>GOVERNANCE</Mode><RetainUntilDate>%s</RetainUntilDate></Retention>"
                          .formatted(soon));
          case LEGAL_HOLD ->
              List.of(
                  "PUT",
                  object + "?legal-hold&" + version,
                  "<LegalHold><Status>ON</Status></LegalHold>");
          case BUCKET_LOCK ->
              List.of(
                  "PUT",
                  bucket + "?object-lock",
                  "<ObjectLockConfiguration><ObjectLockEnabled>%s</ObjectLockEnabled></ObjectLockConfiguration>"
                      .formatted(any(List.of("Enabled", "Disabled"))));
          case VERSIONING ->
              List.of(
                  "PUT",
                  bucket + "?versioning",
                  "<VersioningConfiguration><Status>Suspended</Status></VersioningConfiguration>");
          case LIFECYCLE ->
              List.of(
                  "PUT",
                  bucket + "?lifecycle",
                  "<LifecycleConfiguration><Rule><Status>Enabled</Status><Prefix/><Expiration><Days>1</Days></Expiration>"
                      + "<NoncurrentVersionExpiration><NoncurrentDays>1</NoncurrentDays></NoncurrentVersionExpiration></Rule></LifecycleConfiguration>");
          case PUT_OBJECT, COPY_OBJECT ->
              List.of("PUT", object, operation == Operation.PUT_OBJECT ? newValue() : "");
          case TAGS ->
              List.of(
                  "PUT",
                  object + "?tagging&" + version,
                  "<Tagging><TagSet><Tag><Key>a</Key><Value>b</Value></Tag></TagSet></Tagging>");
          case CREATE_BUCKET -> List.of("PUT", bucket, "");
          case DELETE_BUCKET -> List.of("DELETE", bucket, "");
          case POLICY -> List.of("DELETE", bucket + "?policy", "");
          case CORS -> List.of("DELETE", bucket + "?cors", "");
          case BUCKET_TAGS ->
              List.of(
                  "PUT",
                  bucket + "?tagging",
                  "<Tagging><TagSet><Tag><Key>a</Key><Value>b</Value></Tag></TagSet></Tagging>");
          case ENCRYPTION -> List.of("GET", bucket + "?encryption", "");
          case FIXED_SETTING -> List.of("GET", bucket + "?replication", "");
          case BEGIN_UPLOAD, PUT_PART, LIST_PARTS, COMPLETE_UPLOAD, ABORT_UPLOAD ->
              upload(s3, node, object, operation);
          case ACL -> List.of("PUT", object + "?acl&" + version, "");
          case UNSUPPORTED -> List.of("POST", object + "?restore&" + version, "");
          case LIST_BUCKETS -> List.of("GET", "/", "");
          case HEAD_BUCKET -> List.of("HEAD", bucket, "");
          case GET_LOCATION -> List.of("GET", bucket + "?location", "");
          case LIST_OBJECTS -> List.of("GET", bucket, "");
          case LIST_VERSIONS -> List.of("GET", bucket + "?versions", "");
          case LIST_UPLOADS -> List.of("GET", bucket + "?uploads", "");
          case GET_ATTRIBUTES -> List.of("GET", object + "?attributes&" + version, "");
          case GET_OBJECT -> List.of("GET", object + "?" + version, "");
        };
    Map<String, String> headers =
        operation == Operation.COPY_OBJECT
            ? Map.of("x-amz-copy-source", object + "?" + version)
            : Map.of(BYPASS, "true");
    S3Requests.Response unused =
        s3.send(node, request.get(0), request.get(1), request.get(2), headers);
  }

  /** Begins an upload with a part, and returns its last request. */
  private static List<String> upload(S3Requests s3, String node, String object, Operation last) {
    S3Requests.Response begun = s3.send(node, "POST", object + "?uploads", "", Map.of());
    String upload = object + "?uploadId=" + (begun.isDone() ? begun.element("UploadId") : "none");
    String etag =
        s3.send(node, "PUT", upload + "&partNumber=1", "junk", Map.of()).reply().header("ETag");
    if (last == Operation.LIST_PARTS) {
      return List.of("GET", upload, "");
    }
    return last == Operation.ABORT_UPLOAD
        ? List.of("DELETE", upload, "")
        : List.of(
            "POST",
            upload,
            "<CompleteMultipartUpload><Part><PartNumber>1</PartNumber><ETag>%s</ETag></Part></CompleteMultipartUpload>"
                .formatted(etag));
  }
}
