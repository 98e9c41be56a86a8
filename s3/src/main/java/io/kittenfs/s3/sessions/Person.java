package io.kittenfs.s3.sessions;

import com.google.common.base.Splitter;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.AccessToken;
import io.kittenfs.model.PrefixRules;
import io.kittenfs.model.Session;
import io.kittenfs.wire.UserPolicy;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * What the identity provider says of somebody.
 *
 * @param claim the one that names policies
 */
record Person(Map<String, Object> claims, String claim) {
  String subject() {
    return String.valueOf(claims.get("sub"));
  }

  /** Refuses a person without a policy. */
  Session.Owner owner(PrefixRules rules) {
    String name =
        AccessToken.asName(
            Stream.of("preferred_username", "email")
                .map(claims::get)
                .filter(it -> it instanceof String text && !text.isBlank())
                .map(String::valueOf)
                .findFirst()
                .orElseGet(this::subject));
    List<String> named =
        claims.get(claim) instanceof List<?> list
            ? list.stream().map(String::valueOf).toList()
            : Splitter.on(',')
                .trimResults()
                .omitEmptyStrings()
                .splitToList(Objects.toString(claims.get(claim), ""));
    List<String> policies = named.stream().filter(UserPolicy.all(rules)::containsKey).toList();
    if (policies.isEmpty()) {
      throw new KittenException(
          ErrorCode.FORBIDDEN,
          "%s has no policy here: the claim \"%s\" has %s. An admin can add the name of a policy, such as readwrite, to that claim at the provider, or create a policy with one of these names."
              .formatted(name, claim, named.isEmpty() ? "nothing" : String.join(", ", named)));
    }
    return new Session.Owner(
        Session.Kind.PERSON,
        AccessToken.hashOf(claims.get("iss") + " " + subject())
            .toString()
            .substring(0, AccessToken.ROOT.length()),
        name,
        policies);
  }
}
