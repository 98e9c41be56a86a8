package io.kittenfs.access;

import java.util.List;

/**
 * Stores tokens and a policy in one step.
 *
 * @param tokens each with the revision that was read. The change fails with PRECONDITION_FAILED if
 *     a token has changed since
 * @param policy the name of a policy to store or remove; null for none
 * @param document the document of that policy; null to remove the policy
 * @param byUser whether the sender of the change lacks the admin right
 */
public record AccountChange(
    List<Credential> tokens, List<String> deleted, String policy, String document, boolean byUser) {
  /** Creates or changes tokens. */
  public static AccountChange of(Credential... tokens) {
    return new AccountChange(List.of(tokens), List.of(), null, null, false);
  }

  /** Deletes a token with its children. */
  public static AccountChange deleting(Credential token) {
    return new AccountChange(List.of(), List.of(token.id()), null, null, false);
  }

  /** Stores or removes a policy. */
  public static AccountChange ofPolicy(String name, String document) {
    return new AccountChange(List.of(), List.of(), name, document, false);
  }

  /** A copy of this change that records whether its sender is an admin. */
  public AccountChange by(Credential sender) {
    return new AccountChange(
        tokens, deleted, policy, document, !sender.has(Credential.Right.ADMIN));
  }
}
