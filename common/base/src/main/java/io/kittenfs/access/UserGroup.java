package io.kittenfs.access;

import java.util.List;

/**
 * A group of users, who all have its policies. Its members name it in their accounts. Immutable.
 *
 * @param disabled as in MinIO, the members of a disabled group have no rights at all
 */
public record UserGroup(List<String> policies, boolean disabled) {
  /** A new group. */
  public static final UserGroup EMPTY = new UserGroup(List.of(), false);

  /** Sorts the policies. */
  public UserGroup {
    policies = policies.stream().distinct().sorted().toList();
  }
}
