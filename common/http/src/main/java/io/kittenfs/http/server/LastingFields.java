package io.kittenfs.http.server;

import com.google.common.net.HttpHeaders;
import io.kittenfs.model.NodeIdentity;
import io.kittenfs.model.RequestId;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;

/**
 * The header fields that a response keeps when it is reset: the ids of the request and of the
 * cluster, and which sites may read it.
 */
final class LastingFields {
  private LastingFields() {}

  /** Those of these fields that are kept. */
  static List<HttpField> of(HttpFields fields) {
    return Stream.of(
            RequestId.HEADER, NodeIdentity.CLUSTER, HttpHeaders.ACCESS_CONTROL_ALLOW_ORIGIN)
        .map(fields::getField)
        .filter(Objects::nonNull)
        .toList();
  }
}
