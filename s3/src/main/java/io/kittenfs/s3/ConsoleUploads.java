package io.kittenfs.s3;

import com.google.common.base.Ascii;
import com.google.common.primitives.Longs;
import io.kittenfs.access.http.Access;
import io.kittenfs.access.http.AccessControl;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Bulkhead;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.server.Routes;
import io.kittenfs.model.InternalKeys;
import io.kittenfs.model.Key;
import io.kittenfs.model.PartKey;
import io.kittenfs.s3.protocol.S3Error;
import io.kittenfs.s3.protocol.S3Request;
import io.kittenfs.s3.protocol.Signer;
import io.kittenfs.s3.protocol.Target;
import io.kittenfs.wire.KvProtocol;
import java.io.IOException;
import java.util.Set;

/**
 * Offers S3's multipart uploads to the web console, authenticated with a token, and for any key.
 * The console cannot use S3 itself, because a proxy that strips a path prefix invalidates the
 * signature. POST begins an upload. PUT stores a part or, without a part number, completes the
 * upload. DELETE aborts it. Safe for use by many threads.
 */
record ConsoleUploads(
    Handlers handlers, AccessControl control, Permissions permissions, Bulkhead forwarding) {
  private static final String PATH = KvProtocol.CONSOLE_UPLOADS_ROUTE;
  private static final String UPLOAD_ID_PARAMETER = "uploadId";
  private static final String PART_NUMBER_PARAMETER = "partNumber";
  private static final String OBJECT_SIZE_HEADER = "x-amz-mp-object-size";

  /**
   * The allowed {@code x-amz-} headers. A header for a copy or a lock would bypass the checks of
   * the S3 routes.
   */
  private static final Set<String> AWS_HEADERS = Set.of("x-amz-content-sha256", OBJECT_SIZE_HEADER);

  void addTo(Routes routes) {
    routes
        .openTo(Access.PER_UPLOAD)
        .postKey(PATH, (exchange, key) -> answer(exchange, key, Operation.CREATE_MULTIPART_UPLOAD))
        .putKey(
            PATH,
            routes.withDocumentBudgetForKey(this::put),
            UPLOAD_ID_PARAMETER,
            PART_NUMBER_PARAMETER)
        .deleteKey(
            PATH,
            (exchange, key) -> answer(exchange, key, Operation.ABORT_MULTIPART_UPLOAD),
            UPLOAD_ID_PARAMETER);
  }

  private void put(Exchange exchange, Key key) throws IOException {
    answer(
        exchange,
        key,
        exchange.query().get(PART_NUMBER_PARAMETER).isPresent()
            ? Operation.UPLOAD_PART
            : Operation.COMPLETE_MULTIPART_UPLOAD);
  }

  private void answer(Exchange exchange, Key key, Operation operation) throws IOException {
    requireAllowedKeyAndHeaders(exchange, key);
    S3Request request = new S3Request(exchange);
    request.setSigner(control.tokenOf(exchange).map(Signer::ofBearer).orElse(Signer.ANYBODY));
    Target target = Target.ofClusterKey(key);
    try {
      permissions.require(request, operation, target);
      forwarding.run(
          request,
          () -> {
            if (operation == Operation.CREATE_MULTIPART_UPLOAD) {
              exchange
                  .header(OBJECT_SIZE_HEADER)
                  .map(Longs::tryParse)
                  .filter(size -> size > 0)
                  .ifPresent(size -> handlers.uploads.requireQuotaFor(request, target, size));
            }
            operation.handlerIn(handlers).answer(request, target);
          });
    } catch (S3Error e) {
      e.withBucketAndKeyOf(target).answer(exchange);
    }
  }

  private static void requireAllowedKeyAndHeaders(Exchange exchange, Key key) {
    if (InternalKeys.isInReservedFolder(key.text())) {
      throw KittenException.invalid(
          "The folder " + PartKey.PREFIX + " belongs to the store. Choose another one.");
    }
    // CloudFront adds headers of its own to each request.
    if (exchange.headerNames().stream()
        .map(Ascii::toLowerCase)
        .anyMatch(name ->
            name.startsWith("x-amz-")
                && !name.startsWith("x-amz-cf-")
                && !AWS_HEADERS.contains(name))) {
      throw KittenException.invalid(
          "This route is for the console, and takes no further headers of S3. Use S3 itself.");
    }
  }
}
