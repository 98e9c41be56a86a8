package io.kittenfs.wire;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kittenfs.access.Grant;
import java.util.List;
import java.util.Objects;

/**
 * The body of {@code POST /tokens/ID/change}. It names only what changes, so that two admins do not
 * overwrite each other. Immutable.
 *
 * @param give grants, each of which replaces the user's grant for the same prefix
 * @param take prefixes in which the user loses all rights; the empty one is the grant for all
 *     buckets
 * @param remove prefixes whose grant is removed, whatever other grants allow there
 * @param join the names of groups, as in {@code leave}
 * @param admin null for no change, as for {@code disabled}
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record UserChange(
    List<Grant.PrefixAndVerbs> give,
    List<String> take,
    List<String> remove,
    List<String> join,
    List<String> leave,
    Boolean admin,
    Boolean disabled) {
  /** Copies the lists; null stands for an empty one. */
  public UserChange {
    give = give == null ? List.of() : List.copyOf(give);
    take = take == null ? List.of() : List.copyOf(take);
    remove = remove == null ? List.of() : List.copyOf(remove);
    join = join == null ? List.of() : List.copyOf(join);
    leave = leave == null ? List.of() : List.copyOf(leave);
  }

  /** Whether it changes the user's own rights. */
  public boolean changesOwnRights() {
    return !give.isEmpty() || !take.isEmpty() || !remove.isEmpty() || admin != null;
  }

  /** Whether it changes the user's groups. */
  public boolean changesGroups() {
    return !join.isEmpty() || !leave.isEmpty();
  }

  /** Whether the user may have more rights afterwards. Leaving a group can lift a Deny. */
  public boolean mayAddRights() {
    return !give.isEmpty()
        || changesGroups()
        || Objects.equals(admin, true)
        || Objects.equals(disabled, false);
  }
}
