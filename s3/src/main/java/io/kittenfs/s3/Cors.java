package io.kittenfs.s3;

import com.google.common.net.HttpHeaders;
import io.kittenfs.access.http.AccessControl;
import io.kittenfs.access.http.BrowserGuard;
import io.kittenfs.access.http.CrossOrigin;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.settings.HostNames;
import io.kittenfs.model.bucket.ClusterSettings;
import io.kittenfs.model.bucket.CorsRule;
import io.kittenfs.model.bucket.Setting;
import io.kittenfs.s3.operations.ObjectRoutes;
import io.kittenfs.s3.protocol.S3Error;
import io.kittenfs.s3.protocol.Target;
import java.util.List;
import java.util.Optional;

/**
 * Decides what pages of other sites may do (CORS). If the bucket has CORS rules, those decide.
 *
 * <p>For a bucket without rules, it depends on whether the cluster has a secret. With a secret,
 * pages may use signed URLs and forms, since the signature grants the right and not the visitor's
 * browser. Without a secret any signature is accepted, so pages may neither change anything nor
 * read a response.
 */
record Cors(AccessControl control, HostNames names) {
  /**
   * Adds the CORS headers that allow a page of another site to read the response, or refuses the
   * request.
   */
  void addCorsHeaders(Exchange exchange) {
    List<CorsRule> rules = rules(exchange);
    if (rules.isEmpty() && !control.allowsAllRequests()) {
      CrossOrigin.allowCrossOriginReads(exchange, rules);
      return;
    }
    if (control.allowsAllRequests()) {
      CrossOrigin.allowEmbeddingByRules(exchange, rules);
    }
    boolean isAllowed = !rules.isEmpty() && applyMatchingRule(exchange, rules);
    // A cluster without a secret accepts any signature, so only this check stops a page of another
    // site from reaching other buckets or the settings.
    if (control.allowsAllRequests() && !(isAllowed && isAboutObjects(exchange))) {
      BrowserGuard.refuseForeignOrigin(exchange);
    }
  }

  private boolean isAboutObjects(Exchange exchange) {
    return exchange.header(HttpHeaders.ACCESS_CONTROL_REQUEST_METHOD).isEmpty()
        && !ObjectRoutes.isCopy(exchange)
        && (exchange.method().equals("POST") || Target.of(exchange, names).isObject());
  }

  /** Answers the OPTIONS with which a browser asks whether it may send a request. */
  void answerPreflight(Exchange exchange) {
    List<CorsRule> rules = rules(exchange);
    if (exchange.header(HttpHeaders.ORIGIN).isEmpty()
        || (!rules.isEmpty()
            && exchange.header(HttpHeaders.ACCESS_CONTROL_REQUEST_METHOD).isEmpty())) {
      throw new S3Error(
          400, "BadRequest", "OPTIONS needs an Origin and an Access-Control-Request-Method.");
    }
    if (!rules.isEmpty()) {
      if (!applyMatchingRule(exchange, rules)) {
        throw new S3Error(
            403,
            "AccessForbidden",
            "No CORS rule of this bucket allows this origin, method and headers.");
      }
    } else if (control.allowsAllRequests()) {
      throw S3Error.denied(
          "Pages of other sites can use only a store with a secret, or a bucket with CORS rules.");
    } else {
      exchange.header(HttpHeaders.ACCESS_CONTROL_ALLOW_METHODS, "*");
      // The wildcard does not cover the Authorization header.
      exchange.header(HttpHeaders.ACCESS_CONTROL_ALLOW_HEADERS, "*, Authorization");
    }
    exchange.status(200);
  }

  /**
   * Applies the matching rule, and returns whether there is one. As at AWS, pages may send the
   * visitor's credentials, which is safe because S3 accepts only signatures.
   */
  private static boolean applyMatchingRule(Exchange exchange, List<CorsRule> rules) {
    Optional<CorsRule> rule = CrossOrigin.apply(exchange, rules);
    if (rule.filter(it -> !it.origins().contains("*")).isPresent()) {
      exchange.header(HttpHeaders.ACCESS_CONTROL_ALLOW_CREDENTIALS, "true");
    }
    return rule.isPresent();
  }

  private List<CorsRule> rules(Exchange exchange) {
    ClusterSettings all = control.rules();
    if (all.buckets().isEmpty()) {
      return List.of();
    }
    try {
      // The preflight for a public key of /kv comes here, too.
      return Target.path(exchange).startsWith("/kv/")
              && exchange.header("Host").flatMap(names::bucketIn).isEmpty()
          ? all.of(Target.path(exchange).substring("/kv/".length())).get(Setting.CORS)
          : all.ofBucket(Target.of(exchange, names).bucket()).get(Setting.CORS);
    } catch (S3Error | KittenException e) {
      // The request names no valid bucket. It has no rules, and is refused later for that reason.
      return List.of();
    }
  }
}
