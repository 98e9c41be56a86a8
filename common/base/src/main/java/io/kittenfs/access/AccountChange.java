package io.kittenfs.access;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;

/**
 * Stores tokens, a policy and a group in one step.
 *
 * @param tokens each with the revision that was read. The change fails with PRECONDITION_FAILED if
 *     a token has changed since
 * @param policy the name of a policy to store or remove; null for none
 * @param document the document of that policy; null to remove the policy
 * @param byUser whether the sender of the change lacks the admin right
 * @param group the change of a user group; null for none
 */
@RecordBuilder
public record AccountChange(
    List<Credential> tokens,
    List<String> deleted,
    String policy,
    String document,
    boolean byUser,
    @JsonInclude(JsonInclude.Include.NON_NULL) GroupChange group)
    implements AccountChangeBuilder.With {
  /**
   * Stores or removes a group, unless it has changed since it was read.
   *
   * @param before null if there was no such group
   * @param after null to remove it
   */
  public record GroupChange(String name, UserGroup before, UserGroup after) {}

  /** Creates or changes tokens. */
  public static AccountChange of(Credential... tokens) {
    return new AccountChange(List.of(tokens), List.of(), null, null, false, null);
  }

  /** Deletes a token with its children. */
  public static AccountChange deleting(Credential token) {
    return new AccountChange(List.of(), List.of(token.id()), null, null, false, null);
  }

  /** Stores or removes a policy. */
  public static AccountChange ofPolicy(String name, String document) {
    return new AccountChange(List.of(), List.of(), name, document, false, null);
  }

  /** A copy of this change that records whether its sender is an admin. */
  public AccountChange sentBy(Credential sender) {
    return withByUser(!sender.has(Credential.Right.ADMIN));
  }
}
