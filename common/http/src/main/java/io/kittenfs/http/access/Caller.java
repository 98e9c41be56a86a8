package io.kittenfs.http.access;

import io.kittenfs.model.AccessToken;
import io.kittenfs.model.AccessToken.Right;
import io.kittenfs.model.Action;
import java.util.Optional;

/**
 * The sender of a request. Immutable.
 *
 * @param name human-readable; contains no line end
 * @param token the token that was sent; empty for a sender with the cluster's secret, which gives
 *     all rights
 */
record Caller(String name, Optional<AccessToken> token) {
  /** Another node of the cluster. */
  static final Caller NODE = new Caller("another node", Optional.empty());

  /** A sender of the cluster's secret itself. */
  static final Caller OPERATOR = new Caller("the cluster's secret", Optional.empty());

  static Caller of(AccessToken token) {
    return new Caller("token " + token.name() + " (" + token.id() + ")", Optional.of(token));
  }

  boolean mayDestroy() {
    return token.map(AccessToken::mayDestroy).orElse(true);
  }

  boolean has(Right right) {
    return token.map(known -> known.has(right)).orElse(true);
  }

  boolean may(Action action, String start, boolean isKey) {
    return token.isEmpty() || token.get().grants().allow(action, start, isKey);
  }
}
