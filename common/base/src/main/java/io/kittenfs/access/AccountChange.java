package io.kittenfs.access;

import java.util.List;

/**
 * Stores tokens and a policy in one step.
 *
 * @param tokens each with the revision that was read. It fails with PRECONDITION_FAILED if one has
 *     changed since
 * @param policy the name of one to store or remove; null for none
 * @param document null to remove it
 * @param byUser whether its sender lacks the admin right
 */
public record AccountChange(
    List<AccessToken> tokens,
    List<String> deleted,
    String policy,
    String document,
    boolean byUser) {
  /** Creates or changes tokens. */
  public static AccountChange of(AccessToken... tokens) {
    return new AccountChange(List.of(tokens), List.of(), null, null, false);
  }

  /** Deletes a token with its children. */
  public static AccountChange deleting(AccessToken token) {
    return new AccountChange(List.of(), List.of(token.id()), null, null, false);
  }

  /** Stores or removes a policy. */
  public static AccountChange ofPolicy(String name, String document) {
    return new AccountChange(List.of(), List.of(), name, document, false);
  }

  /** Notes who asks for it. */
  public AccountChange by(AccessToken sender) {
    return new AccountChange(
        tokens, deleted, policy, document, !sender.has(AccessToken.Right.ADMIN));
  }
}
