package io.kittenfs.app.imports;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.kittenfs.access.policy.PolicyStatement;
import io.kittenfs.access.policy.UserPolicy;
import io.kittenfs.error.KittenException;
import io.kittenfs.wire.WireJson;
import java.util.List;
import java.util.stream.Stream;

/** The statements of a policy, including those that KittenFS cannot enforce. */
public record PolicyDocument(List<JsonNode> statements) {
  private static final JsonNode DENY_ALL =
      JsonNodeFactory.instance
          .objectNode()
          .put("Effect", "Deny")
          .put("Action", "s3:*")
          .put("Resource", PolicyStatement.ARN + "*");

  public static PolicyDocument of(byte[] document) {
    return of(PolicyStatement.read(document));
  }

  public static PolicyDocument of(JsonNode document) {
    JsonNode all = document.path("Statement");
    return new PolicyDocument(all.isObject() ? List.of(all) : ImmutableList.copyOf(all));
  }

  public List<JsonNode> allowStatements() {
    return statements.stream().filter(PolicyDocument::allows).toList();
  }

  /** All statements that may take a right away. */
  public List<JsonNode> denyStatements() {
    return statements.stream().filter(statement -> !allows(statement)).toList();
  }

  /**
   * The policy that KittenFS can enforce, and that allows no more than this one. An unsupported
   * Allow is left out. An unsupported Deny loses its condition, or else denies everything.
   */
  public PolicyDocument enforceable() {
    return new PolicyDocument(
        statements.stream()
            .flatMap(it ->
                (allows(it) ? Stream.of(it) : Stream.of(it, withoutCondition(it), DENY_ALL))
                    .filter(PolicyDocument::isSupported)
                    .limit(1))
            .toList());
  }

  public boolean deniesEverything() {
    return statements.contains(DENY_ALL);
  }

  private static JsonNode withoutCondition(JsonNode statement) {
    return statement instanceof ObjectNode object
        ? object.deepCopy().without("Condition")
        : statement;
  }

  private static boolean isSupported(JsonNode statement) {
    try {
      UserPolicy.check(new PolicyDocument(List.of(statement)).text());
      UserPolicy.checkCondition(new PolicyStatement("", statement));
      return true;
    } catch (KittenException e) {
      return false;
    }
  }

  private static boolean allows(JsonNode statement) {
    return statement.path("Effect").asText().equals("Allow");
  }

  public String text() {
    return WireJson.text(
        ImmutableMap.of(
            "Version", PolicyStatement.POLICY_LANGUAGE_VERSION, "Statement", statements));
  }
}
