package io.kittenfs.e2e.requests;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.google.common.base.Splitter;
import com.google.common.io.Resources;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.SpecificationVersion;
import io.kittenfs.http.Reply;
import io.kittenfs.kv.ApiDescription;
import java.io.IOException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Compares responses with their description in {@code openapi.yaml}, and checks that caches keep
 * none but values. Not thread-safe.
 */
final class DescribedAnswers {
  private static final String LINES = "application/x-ndjson";

  private final JsonNode description;
  private final Map<JsonNode, Schema> schemas = new HashMap<>();
  private final SchemaRegistry registry =
      SchemaRegistry.withDefaultDialect(
          SpecificationVersion.DRAFT_2020_12,
          builder ->
              builder.schemaRegistryConfig(
                  SchemaRegistryConfig.builder().formatAssertionsEnabled(true).build()));

  DescribedAnswers() throws IOException {
    this.description =
        new YAMLMapper()
            .readTree(
                Resources.toByteArray(Resources.getResource(ApiDescription.class, "openapi.yaml")));
  }

  /**
   * The first difference from the description; empty if there is none, or if the route is not
   * described.
   *
   * @param path as described, such as {@code /kv/{key}}
   */
  Optional<String> faultOf(String method, String path, Reply reply) {
    JsonNode operation = description.path("paths").path(path).path(method.toLowerCase(Locale.ROOT));
    if (operation.isMissingNode()) {
      return Optional.empty();
    }
    JsonNode responses = operation.path("responses");
    String status = Integer.toString(reply.status());
    if (reply.status() < 400 && !responses.has(status)) {
      return Optional.of("no response is described with status " + status);
    }
    JsonNode content =
        resolved(responses.has(status) ? responses.path(status) : responses.path("default"))
            .path("content");
    String type = Optional.ofNullable(reply.header("Content-Type")).orElse("");
    if (content.isMissingNode() || content.has("*/*")) {
      return Optional.empty();
    }
    if (method.equals("GET")
        && !path.equals("/openapi.yaml")
        && !"no-store".equals(reply.header("Cache-Control"))) {
      return Optional.of(status + " may be kept by caches");
    }
    JsonNode schema = content.path(Splitter.on(';').split(type).iterator().next()).path("schema");
    return schema.isMissingNode()
        ? Optional.of(status + " is not described with the type '" + type + "'")
        : documents(type, reply.text())
            .flatMap(document -> schema(schema).validate(document, InputFormat.JSON).stream())
            .findFirst()
            .map(error -> status + ": " + error);
  }

  private static Stream<String> documents(String type, String body) {
    if (type.equals(LINES)) {
      return body.lines();
    }
    return type.endsWith("json") ? Stream.of(body) : Stream.empty();
  }

  private JsonNode resolved(JsonNode part) {
    return part.has("$ref") ? description.at(part.path("$ref").asText().substring(1)) : part;
  }

  /** A separate schema document, with the referenced schemas where JSON Schema expects them. */
  private Schema schema(JsonNode part) {
    return schemas.computeIfAbsent(
        part,
        missing -> {
          ObjectNode whole = missing.deepCopy();
          whole.set("$defs", description.path("components").path("schemas"));
          String text = whole.toString().replace("#/components/schemas/", "#/$defs/");
          return registry.getSchema(text, InputFormat.JSON);
        });
  }

  /**
   * The described path of a target, even if its placeholders have other names; the path of the
   * target if it is not described.
   *
   * @param target with placeholders in braces, such as {@code /workers/{number}?pretty}
   */
  String pathOf(String target) {
    String path = Splitter.on('?').split(target).iterator().next();
    return description.path("paths").properties().stream()
        .map(Map.Entry::getKey)
        .filter(known -> unnamed(known).equals(unnamed(path)))
        .findFirst()
        .orElse(path);
  }

  private static String unnamed(String path) {
    return path.replaceAll("\\{\\w+}", "{}");
  }
}
