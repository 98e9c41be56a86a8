package io.kittenfs.access.http;

import io.kittenfs.http.Exchange;
import io.kittenfs.http.ForwardingExchange;
import io.kittenfs.model.bucket.BucketSettings;
import io.kittenfs.model.bucket.PublicPrefixes;
import io.kittenfs.model.bucket.Setting;
import io.kittenfs.wire.KvProtocol;
import java.util.List;
import java.util.Optional;

/** The requests for {@code /kv} that public prefixes allow. */
final class PublicReads {
  /** Parameters that could show a value that is deleted, or the name of one. */
  static final List<String> PRIVATE_PARAMETERS =
      List.of("deleted", "salvage", KvProtocol.CONSISTENCY_PARAMETER);

  private PublicReads() {}

  /**
   * Admits a public request: returns the exchange that its route must use, and sets the CORS fields
   * of the response. Empty if the request is not public.
   *
   * @param keyOrPrefix the key, or the prefix of a list
   */
  static Optional<Exchange> admit(
      Exchange exchange, BucketSettings bucket, Access access, String keyOrPrefix) {
    PublicPrefixes open = bucket.publicPrefixes();
    boolean isPublic =
        switch (access) {
          case PER_KEY_OR_SIGNED -> open.mayRead(keyOrPrefix);
          case PER_LIST -> open.mayList(keyOrPrefix);
          case PER_FOLDER -> open.mayList(keyOrPrefix) && open.mayReadAll(keyOrPrefix);
          default -> false;
        };
    if (!isPublic
        || PRIVATE_PARAMETERS.stream().anyMatch(name -> exchange.query().get(name).isPresent())) {
      return Optional.empty();
    }
    CrossOrigin.allowCrossOriginReads(exchange, bucket.get(Setting.CORS));
    CrossOrigin.allowEmbedding(exchange);
    if (!keyOrPrefix.endsWith("/") || open.mayList(keyOrPrefix)) {
      return Optional.of(exchange);
    }
    return Optional.of(
        new ForwardingExchange(exchange) {
          @Override
          public boolean mayList() {
            return false;
          }
        });
  }
}
