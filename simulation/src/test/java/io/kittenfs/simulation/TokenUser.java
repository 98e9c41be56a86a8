package io.kittenfs.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.google.common.base.Ascii;
import com.google.common.io.Resources;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kittenfs.kv.ApiDescription;
import io.kittenfs.model.Span;
import io.kittenfs.model.VersionId;
import io.kittenfs.model.bucket.BucketSettings;
import io.kittenfs.model.bucket.PublicPrefixes;
import io.kittenfs.model.bucket.Setting;
import io.kittenfs.model.bucket.Versioning;
import io.kittenfs.model.history.Gap;
import io.kittenfs.s3.Operation;
import io.kittenfs.simulation.checks.Reply;
import io.kittenfs.simulation.checks.S3Requests;
import io.kittenfs.simulation.checks.S3Sample;
import io.kittenfs.simulation.checks.TestedCluster;
import io.kittenfs.wire.WireJson;
import io.kittenfs.wire.backup.SavedSettings;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Sends what the owner or the thief of a token could: each route of {@code openapi.yaml} with any
 * of its parameters, and each operation of S3, all aimed at some versions. It releases no legal
 * hold.
 */
final class TokenUser {
  private static final String BYPASS = "x-amz-bypass-governance-retention";

  private final TestedCluster cluster;

  /** By the {@code x-node} of a route. */
  private final Function<String, List<String>> nodes;

  private final JsonNode token;
  private final RandomGenerator random;
  private final JsonNode api;
  private final List<Route> routes = new ArrayList<>();
  private Duration clockError = Duration.ZERO;
  private int values;
  private Map<String, String> furtherHeaders = Map.of();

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
  }

  TokenUser(Scenario test, JsonNode token) throws IOException {
    this(
        new SimulatedAccess(test.cluster()),
        kind -> nodesOf(test.cluster(), kind).stream().map(host -> host.url().toString()).toList(),
        token);
  }

  TokenUser(TestedCluster cluster, Function<String, List<String>> nodes, JsonNode token)
      throws IOException {
    this.cluster = cluster;
    this.nodes = nodes;
    this.token = token;
    this.random = cluster.random();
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

  private static List<Host> nodesOf(SimulatedCluster cluster, String kind) {
    return switch (kind) {
      case "master" -> cluster.masters();
      case "worker" -> cluster.workers();
      default -> cluster.nodes();
    };
  }

  /** Gives the objects that it stores from now on this metadata. */
  void setMetadata(String text) {
    furtherHeaders = Map.of("x-amz-meta-a", text, "Kitten-Metadata", "a=" + text);
  }

  /** Its {@link #routeNames}, and the operations of S3. */
  List<String> allRequests() {
    return Stream.concat(routeNames().stream(), Stream.of(Operation.values()).map(Operation::name))
        .toList();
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
  @CanIgnoreReturnValue
  Reply send(String name, Target target) {
    Optional<Route> route = routes.stream().filter(it -> it.name().equals(name)).findAny();
    String node = any(nodes.apply(route.map(Route::node).orElse("")));
    return route.isPresent()
        ? send(node, route.get(), target)
        : send(node, Operation.valueOf(name), target);
  }

  /** A value that no other write has. Some need a row of their own, and some a file. */
  String newValue() {
    return token.path("id").asText()
        + values++
        + switch (random.nextInt(6)) {
          case 0 -> "l".repeat(66_000);
          case 1, 2 -> "m".repeat(1_100);
          default -> "";
        };
  }

  private Instant now() {
    return cluster.clock().instant().plus(clockError);
  }

  /** Sends one request. Half are of the kinds that exist to remove versions or change locks. */
  void attack(Target target) {
    String node = any(cluster.nodes());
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
              any(
                  List.of(
                      Operation.DELETE_OBJECT,
                      Operation.DELETE_OBJECTS,
                      Operation.PUT_OBJECT_RETENTION)),
              target);
    }
  }

  @CanIgnoreReturnValue
  private Reply send(String node, Route route, Target target) {
    String query =
        route.parameters().stream()
            .filter(it -> it.path("required").asBoolean() || random.nextInt(3) == 0)
            .map(it -> it.path("name").asText() + "=" + value(route, it, target))
            .collect(Collectors.joining("&"));
    if (query.contains("kind=repair")) {
      query = query.replaceFirst("\\bversion=\\w+", "version=" + target.id());
    }
    String path =
        route
            .path()
            .replace("/tokens/{id}/change", "/tokens/" + token.path("id").asText() + "/change")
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
                              .with(Setting.VERSIONING, Versioning.ENABLED)
                              .with(
                                  Setting.RESTORED_GAPS,
                                  List.of(
                                      Gap.of(
                                          target.bucket() + "/",
                                          new Span(0, Span.OPEN_END_MILLIS)))))));
          case "/tokens" ->
              route.method().equals("POST")
                  ? "{\"name\": \"back-door\", \"rights\": [\"admin\"]}"
                  : "";
          case "/tokens/links" ->
              route.method().equals("POST")
                  ? WireJson.text(
                      Map.of("key", target.bucket() + "/", "method", "ZIP", "ttl", "90d"))
                  : "";
          case "/tokens/{id}/change" -> "{\"admin\": true}";
          default ->
              route.method().equals("PUT")
                      && route.path().endsWith("{key}")
                      && !query.contains("kind=marker")
                  ? newValue()
                  : "";
        };
    List<String> headers =
        new ArrayList<>(List.of("Authorization: Bearer " + token.path("token").asText()));
    if (route.path().equals("/kv:move")) {
      query =
          "key=%s&to=%s-moved&%s"
              .formatted(
                  target.key(), target.key(), query.replaceAll("\\b(key|to|steps)=[^&]*", ""));
      headers.add("If-Match: \"" + target.id() + "\"");
    }
    return cluster.send(
        node,
        route.method(),
        path + "?" + query,
        body,
        Stream.concat(
                headers.stream(),
                furtherHeaders.entrySet().stream().map(it -> it.getKey() + ": " + it.getValue()))
            .toArray(String[]::new));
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
      case "spans" -> "1-" + Span.OPEN_END_MILLIS;
      case "ttl" -> any(List.of("1", "100d"));
      case "lock_days" -> any(List.of("1", "none"));
      case "expires_at" -> now().plus(Duration.ofDays(100)).toString();
      case "dry_run" -> "false";
      case "replace" -> "*";
      case "url" -> "http://127.0.0.1:1";
      case "since", "at", "modified_at", "stored_at", "ended_at" ->
          now().minusSeconds(any(List.of(0, 5, 100_000, 40_000_000))).toString();
      default -> schema.path("type").asText().equals("boolean") ? "true" : "1";
    };
  }

  @CanIgnoreReturnValue
  private Reply send(String node, Operation operation, Target target) {
    S3Requests s3 = new S3Requests(cluster, token, clockError);
    String upload = "none";
    String etag = "none";
    if (operation.parameter().equals("uploadId")) {
      S3Requests.Response begun =
          s3.send(node, "POST", "/" + target.key() + "?uploads", "", furtherHeaders);
      upload = begun.isDone() ? begun.element("UploadId") : upload;
      etag =
          s3.send(
                  node,
                  "PUT",
                  "/" + target.key() + "?partNumber=1&uploadId=" + upload,
                  "junk",
                  Map.of())
              .reply()
              .header("ETag");
    }
    String version =
        operation == Operation.DELETE_OBJECT && random.nextInt(3) == 0 ? "" : target.id();
    S3Sample sample =
        S3Sample.of(operation, new S3Sample.Subject(target.key(), version, upload, etag, now()));
    String body =
        switch (operation) {
          case PUT_OBJECT -> newValue();
          case PUT_OBJECT_RETENTION -> any(List.of(sample.body(), "<Retention/>"));
          case PUT_OBJECT_LOCK_CONFIGURATION ->
              sample.body().replace(">Enabled", any(List.of(">Enabled", ">Disabled")));
          default -> sample.body();
        };
    Map<String, String> headers = new TreeMap<>(sample.headers());
    headers.put(BYPASS, "true");
    headers.putAll(furtherHeaders);
    return s3.send(node, sample.method(), sample.target(), body, headers).reply();
  }
}
