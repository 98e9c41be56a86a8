package io.kittenfs.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.google.common.base.Ascii;
import com.google.common.io.Resources;
import io.kittenfs.kv.ApiDescription;
import io.kittenfs.model.NodeUrl;
import io.kittenfs.s3.operations.Operation;
import io.kittenfs.simulation.checks.Reply;
import io.kittenfs.simulation.checks.S3Requests;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Sends what a thief with an admin token could: each route of {@code openapi.yaml} with any of its
 * parameters, and each operation of S3, all aimed at some versions. It releases no legal hold.
 */
final class StolenAdminToken {
  private static final String BYPASS = "x-amz-bypass-governance-retention";

  private final Scenario test;
  private final JsonNode token;
  private final RandomGenerator random;
  private final JsonNode api;
  private final List<Route> routes = new ArrayList<>();
  private Duration clockError = Duration.ZERO;

  /** A version of a key. */
  record Target(String key, String id) {
    String bucket() {
      return key.substring(0, key.indexOf('/'));
    }
  }

  private record Route(String method, String path, List<JsonNode> parameters) {}

  StolenAdminToken(Scenario test, JsonNode token) throws IOException {
    this.test = test;
    this.token = token;
    this.random = new SimulatedAccess(test.cluster()).random();
    this.api =
        new YAMLMapper()
            .readTree(Resources.getResource(ApiDescription.class, "openapi.yaml").openStream());
    for (Map.Entry<String, JsonNode> path : api.path("paths").properties()) {
      for (String method : List.of("put", "post", "patch", "delete")) {
        if (path.getValue().has(method)) {
          routes.add(
              new Route(
                  Ascii.toUpperCase(method),
                  path.getKey(),
                  parameters(path.getValue().get(method))));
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

  /** Sends one request. Half are of the kinds that exist to remove versions or change locks. */
  void attack(Target target) {
    String node = any(test.cluster().nodes()).url().toString();
    switch (random.nextInt(4)) {
      case 0 -> send(node, any(routes), target);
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
            .filter(it -> it.path("required").asBoolean() || random.nextBoolean())
            .map(it -> it.path("name").asText() + "=" + value(it, target))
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
          case "/settings:restore" -> "{}";
          default -> route.method().equals("PUT") && route.path().endsWith("{key}") ? "junk" : "";
        };
    Reply unused =
        test.client()
            .exchange(
                NodeUrl.parse(node),
                route.method(),
                path + "?" + query,
                body,
                "Authorization: Bearer " + token.path("token").asText());
  }

  private String value(JsonNode parameter, Target target) {
    JsonNode schema = parameter.path("schema");
    if (schema.has("enum")) {
      return any(schema.path("enum").valueStream().toList()).asText();
    }
    return switch (parameter.path("name").asText()) {
      case "prefix" -> target.bucket() + "/";
      case "version" -> target.id();
      case "dry_run" -> "false";
      case "url" -> "http://127.0.0.1:1";
      case "since", "at", "modified_at", "ended_at" -> "2019-01-01T00:00:00Z";
      default -> schema.path("type").asText().equals("boolean") ? "true" : "1";
    };
  }

  private void send(String node, Operation operation, Target target) {
    S3Requests s3 = new S3Requests(new SimulatedAccess(test.cluster()), token, clockError);
    String bucket = "/" + target.bucket();
    String object = "/" + target.key();
    String version = "versionId=" + target.id();
    Instant soon =
        new SimulatedAccess(test.cluster()).clock().instant().plus(clockError).plusSeconds(5);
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
          case LEGAL_HOLD -> List.of("GET", object + "?legal-hold&" + version, "");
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
              List.of("PUT", object, operation == Operation.PUT_OBJECT ? "junk" : "");
          case TAGS -> List.of("DELETE", object + "?tagging&" + version, "");
          case CREATE_BUCKET -> List.of("PUT", bucket, "");
          case DELETE_BUCKET -> List.of("DELETE", bucket, "");
          case POLICY, CORS, BUCKET_TAGS, ENCRYPTION, FIXED_SETTING ->
              List.of(
                  "DELETE",
                  bucket
                      + any(List.of("?policy", "?cors", "?tagging", "?encryption", "?replication")),
                  "");
          case BEGIN_UPLOAD, PUT_PART, COMPLETE_UPLOAD, ABORT_UPLOAD ->
              upload(s3, node, object, operation);
          case ACL, UNSUPPORTED ->
              List.of("PUT", object + any(List.of("?acl&", "?restore&")) + version, "");
          case LIST_BUCKETS,
              HEAD_BUCKET,
              GET_LOCATION,
              LIST_OBJECTS,
              LIST_VERSIONS,
              LIST_UPLOADS,
              GET_ATTRIBUTES,
              GET_OBJECT,
              LIST_PARTS ->
              List.of("GET", object + "?" + version, "");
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
    return last == Operation.ABORT_UPLOAD
        ? List.of("DELETE", upload, "")
        : List.of(
            "POST",
            upload,
            "<CompleteMultipartUpload><Part><PartNumber>1</PartNumber><ETag>%s</ETag></Part></CompleteMultipartUpload>"
                .formatted(etag));
  }
}
