package io.kittenfs.e2e.minio;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.kittenfs.kv.ApiDescription;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** The routes of {@code openapi.yaml}, each with its parameters and headers. */
final class DescribedRequests {
  private static final List<String> METHODS = List.of("get", "put", "post", "patch", "delete");

  /**
   * @param path with placeholders such as {@code {key}}
   */
  record Route(String method, String path, List<Parameter> parameters) {}

  /**
   * @param values those that its description allows, or else a plausible one
   */
  record Parameter(String name, boolean isHeader, List<String> values) {}

  private DescribedRequests() {}

  static List<Route> all() throws IOException {
    JsonNode api;
    try (var in = ApiDescription.class.getResourceAsStream("openapi.yaml")) {
      api = new YAMLMapper().readTree(in);
    }
    List<Route> routes = new ArrayList<>();
    for (Map.Entry<String, JsonNode> path : api.path("paths").properties()) {
      for (String method : METHODS) {
        if (path.getValue().has(method)) {
          List<Parameter> parameters =
              Stream.of(path.getValue(), path.getValue().get(method))
                  .flatMap(level -> level.path("parameters").valueStream())
                  .map(it -> it.has("$ref") ? api.at(it.get("$ref").asText().substring(1)) : it)
                  .filter(it -> !it.path("in").asText().equals("path"))
                  .map(DescribedRequests::parameter)
                  .toList();
          routes.add(new Route(method.toUpperCase(Locale.ROOT), path.getKey(), parameters));
        }
      }
    }
    return routes;
  }

  private static Parameter parameter(JsonNode described) {
    JsonNode schema = described.path("schema");
    List<String> values = schema.path("enum").valueStream().map(JsonNode::asText).toList();
    String plausible =
        switch (schema.path("format").asText(schema.path("type").asText())) {
          case "boolean" -> "true";
          case "date-time" -> "2030-01-01T00:00:00Z";
          case "integer" -> "1";
          default -> described.path("example").asText("1s");
        };
    return new Parameter(
        described.path("name").asText(),
        described.path("in").asText().equals("header"),
        values.isEmpty() ? List.of(plausible) : values);
  }
}
