package io.kittenfs.access.routes;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kittenfs.access.Action;
import io.kittenfs.access.Credential;
import io.kittenfs.access.Grant;
import io.kittenfs.access.Grants;
import io.kittenfs.access.Session;
import io.kittenfs.access.http.Access;
import io.kittenfs.access.http.AccessControl;
import io.kittenfs.cli.NodeVersion;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Json;
import io.kittenfs.http.server.Routes;
import io.kittenfs.http.settings.S3Settings;
import io.kittenfs.tls.NodeTls;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;

/**
 * The routes {@code GET /whoami}, which returns what the client's credentials allow, and {@code GET
 * /ca.pem}, which returns the certificate authorities that the client should trust.
 */
public final class CredentialRoutes {
  private final AccessControl control;
  private final NodeTls tls;
  private final List<String> buckets;
  private final Set<String> webhooks;

  public CredentialRoutes(AccessControl control, NodeTls tls, S3Settings settings) {
    this.buckets = settings.buckets();
    this.webhooks = settings.webhooks().keySet();
    this.control = control;
    this.tls = tls;
  }

  /**
   * The answer to {@code GET /whoami}.
   *
   * @param kind {@code token}, {@code secret}, or {@code anybody} in a cluster without a secret
   * @param id of the token; omitted without one
   * @param name of the token; omitted without one
   * @param prefixes empty for all keys
   * @param hasCa whether there is a {@code /ca.pem}
   * @param buckets the buckets of {@code --buckets} that the sender may read
   * @param user the user's name; omitted unless the token is a user
   * @param webhooks the names of the webhooks; omitted if there are none, or if the sender is no
   *     admin
   * @param allowed what the sender may do, so that the console offers nothing else. Patterns and
   *     conditions in a policy may allow less
   * @param denied what a Deny takes from that
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Sender(
      String kind,
      String id,
      String name,
      List<Credential.Right> rights,
      List<String> prefixes,
      boolean hasCa,
      List<String> buckets,
      String version,
      String user,
      Login session,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) Set<String> webhooks,
      List<Actions> allowed,
      List<Actions> denied) {}

  /** Some actions, by their names in policies, on all keys with a prefix. */
  record Actions(String prefix, List<String> actions) {
    static List<Actions> of(Stream<Grant> grants) {
      return grants
          .map(it -> new Actions(it.prefix(), it.actions().stream().map(Action::text).toList()))
          .toList();
    }
  }

  /**
   * The part of the answer that describes the sender's session.
   *
   * @param accessKey the access key of the session's parent
   */
  record Login(Session.Kind kind, String accessKey, Instant expiresAt) {}

  public void addTo(Routes routes) {
    routes
        .openTo(Access.KNOWN)
        .get("/whoami", exchange -> Json.write(exchange, 200, sender(exchange)));
    routes.openTo(Access.EVERYBODY).get("/ca.pem", this::sendAuthorities);
  }

  private Sender sender(Exchange exchange) {
    return control
        .tokenOf(exchange)
        .map(token ->
            new Sender(
                "token",
                token.id(),
                token.name(),
                token.shownRights(),
                token.prefixesFor(any -> true),
                hasCa(),
                buckets.stream()
                    .filter(it -> token.isAllowedForAllKeys(Action.LIST_BUCKET, it + "/"))
                    .toList(),
                NodeVersion.text(),
                token.is(Credential.Kind.USER) ? token.accessKey() : null,
                token.session() == null
                    ? null
                    : new Login(
                        token.is(Credential.Kind.PERSON)
                            ? Session.Kind.PERSON
                            : token.session().kind(),
                        token.accessKey(),
                        token.expiresAt()),
                token.has(Credential.Right.ADMIN) ? webhooks : Set.of(),
                Actions.of(token.grants().all().stream()),
                Actions.of(
                    token.grants().denied().stream()
                        .filter(it -> it.isPlain() && !it.isExact() && !it.needsPrefix()))))
        .orElseGet(() ->
            new Sender(
                control.allowsAllRequests() ? "anybody" : "secret",
                null,
                null,
                List.of(Credential.Right.ADMIN),
                List.of(),
                hasCa(),
                buckets,
                NodeVersion.text(),
                null,
                null,
                webhooks,
                Actions.of(Grants.ADMIN.all().stream()),
                List.of()));
  }

  private boolean hasCa() {
    return tls.servesTls() && tls.hasOwnAuthorities();
  }

  /**
   * Sends only the certificates, because the file of {@code --tls-ca} may also hold a private key.
   */
  private void sendAuthorities(Exchange exchange) throws IOException {
    if (!hasCa()) {
      throw new KittenException(
          ErrorCode.NOT_FOUND, "This store has no certificate authority of its own.");
    }
    exchange.begin(200, "application/x-pem-file");
    JcaPEMWriter pem =
        new JcaPEMWriter(new OutputStreamWriter(exchange.output(), StandardCharsets.US_ASCII));
    for (X509Certificate authority : tls.authorities()) {
      pem.writeObject(authority);
    }
    pem.flush();
  }
}
