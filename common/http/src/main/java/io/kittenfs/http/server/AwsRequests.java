package io.kittenfs.http.server;

import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpURI;
import org.eclipse.jetty.http.MimeTypes;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * Leads the requests of S3 clients to {@link Routes#AWS}: their paths begin with a bucket, which
 * may have the name of another route.
 */
final class AwsRequests extends Handler.Wrapper {
  /** How the credentials of all versions begin. */
  private static final String HEADER = "AWS";

  /** A parameter of a signed URL, of version 4 or 2. */
  private static final Pattern SIGNED_QUERY =
      Pattern.compile("(^|&)(X-Amz-Signature|AWSAccessKeyId)=");

  private final Predicate<String> hasRoutes;

  /**
   * @param hasRoutes whether the paths of routes begin with a segment, such as {@code /kv}
   */
  AwsRequests(Handler handler, Predicate<String> hasRoutes) {
    super(handler);
    this.hasRoutes = hasRoutes;
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) throws Exception {
    return super.handle(
        isOfS3(request, hasRoutes) ? redirected(request) : request, response, callback);
  }

  /** Whether a request is from an S3 client. */
  static boolean isOfS3(Request request, Predicate<String> hasRoutes) {
    return isSigned(request) || isForm(request, hasRoutes) || isPreflight(request, hasRoutes);
  }

  /**
   * A browser asks without a signature whether it may send a request. That is one for S3 if it will
   * have fields of AWS, or if its path has no other route.
   */
  private static boolean isPreflight(Request request, Predicate<String> hasRoutes) {
    HttpFields fields = request.getHeaders();
    if (!request.getMethod().equals("OPTIONS")
        || !fields.contains(HttpHeader.ACCESS_CONTROL_REQUEST_METHOD)) {
      return false;
    }
    String path = request.getHttpURI().getPath();
    return path != null
        && path.startsWith("/")
        && (fields.contains(HttpHeader.ACCESS_CONTROL_REQUEST_HEADERS, "x-amz-date")
            || isBucket(KeyRouter.firstSegments(path, 1), hasRoutes));
  }

  private static boolean isBucket(String path, Predicate<String> hasRoutes) {
    return path.matches("/[a-z0-9.-]{3,63}/?") && !hasRoutes.test(KeyRouter.firstSegments(path, 1));
  }

  /**
   * A form has its signature in the body, so it is known by its type and by a path without a route.
   */
  private static boolean isForm(Request request, Predicate<String> hasRoutes) {
    if (!request.getMethod().equals("POST")) {
      return false;
    }
    String type = request.getHeaders().get(HttpHeader.CONTENT_TYPE);
    String path = request.getHttpURI().getPath();
    return MimeTypes.getBaseType(type) == MimeTypes.Type.MULTIPART_FORM_DATA
        && path != null
        && isBucket(path, hasRoutes);
  }

  private static boolean isSigned(Request request) {
    String credentials = request.getHeaders().get(HttpHeader.AUTHORIZATION);
    String query = request.getHttpURI().getQuery();
    boolean isSignedUrl = query != null && SIGNED_QUERY.matcher(query).find();
    return isSignedUrl || (credentials != null && credentials.startsWith(HEADER));
  }

  private static Request redirected(Request request) {
    HttpURI uri = request.getHttpURI();
    HttpURI below = HttpURI.build(uri, Routes.AWS + uri.getPath(), uri.getParam(), uri.getQuery());
    return new Request.Wrapper(request) {
      @Override
      public HttpURI getHttpURI() {
        return below;
      }
    };
  }
}
