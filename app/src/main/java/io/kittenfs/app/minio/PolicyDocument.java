package io.kittenfs.app.minio;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.kittenfs.access.policy.PolicyStatement;
import io.kittenfs.wire.WireJson;
import java.util.List;

/** The statements of a policy, including those that KittenFS cannot enforce. */
record PolicyDocument(List<JsonNode> statements) {
  static PolicyDocument of(byte[] document) {
    return of(PolicyStatement.read(document));
  }

  static PolicyDocument of(JsonNode document) {
    JsonNode all = document.path("Statement");
    return new PolicyDocument(all.isObject() ? List.of(all) : ImmutableList.copyOf(all));
  }

  List<JsonNode> allowances() {
    return statements.stream().filter(PolicyDocument::allows).toList();
  }

  /** All statements that may take a right away. */
  List<JsonNode> denials() {
    return statements.stream().filter(statement -> !allows(statement)).toList();
  }

  private static boolean allows(JsonNode statement) {
    return statement.path("Effect").asText().equals("Allow");
  }

  String text() {
    return WireJson.text(
        ImmutableMap.of("Version", PolicyStatement.VERSION, "Statement", statements));
  }
}
