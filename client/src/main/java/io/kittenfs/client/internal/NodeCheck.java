package io.kittenfs.client.internal;

import okhttp3.HttpUrl;

/** Decides before each attempt whether a node may receive a request. */
@FunctionalInterface
public interface NodeCheck {
  NodeCheck NONE = (node, call, reader) -> {};

  /** Reads documents from the node that is checked, with one attempt for each. */
  interface Reader {
    <T> T get(String path, Class<T> type);
  }

  /** Throws a {@link RequestFailure} to fail this attempt before the request is sent. */
  void require(HttpUrl node, Call call, Reader reader);
}
