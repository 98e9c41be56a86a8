package io.kittenfs.s3.sessions;

import com.google.common.base.CharMatcher;
import com.google.common.base.Strings;
import com.google.common.collect.Sets;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.source.JWKSourceBuilder;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.util.DefaultResourceRetriever;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.TokenResponse;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponseParser;
import com.nimbusds.openid.connect.sdk.UserInfoRequest;
import com.nimbusds.openid.connect.sdk.UserInfoResponse;
import com.nimbusds.openid.connect.sdk.claims.IDTokenClaimsSet;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import com.nimbusds.openid.connect.sdk.validators.IDTokenValidator;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Query;
import io.kittenfs.http.server.OpenIdSettings;
import io.kittenfs.model.AccessToken;
import java.io.IOException;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The OpenID provider, which is first asked at a login. A node keeps nothing of a login: the
 * browser keeps the verifier of PKCE, and state and nonce are hashes of that. Thread-safe.
 *
 * <p>Methods refuse with FORBIDDEN, or with UNAVAILABLE while the provider fails.
 */
final class IdentityProvider {
  private static final String DISCOVERY = "/.well-known/openid-configuration";
  private static final int TIMEOUT_MILLIS = 5_000;
  private static final int MAX_BYTES = 1 << 20;

  /** A token with an unknown key fetches the keys again, at most twice in this time. */
  private static final int KEYS_INTERVAL_MILLIS = 1_000;

  private final OpenIdSettings settings;
  private final ClientID client;
  private volatile Optional<Discovered> discovered = Optional.empty();

  private record Discovered(OIDCProviderMetadata metadata, IDTokenValidator validator) {}

  IdentityProvider(OpenIdSettings settings) {
    this.settings = settings;
    this.client = new ClientID(settings.clientId());
  }

  private Discovered discover() {
    if (discovered.isEmpty()) {
      String issuer = withoutSlash(settings.issuer());
      DefaultResourceRetriever documents =
          new DefaultResourceRetriever(TIMEOUT_MILLIS, TIMEOUT_MILLIS, MAX_BYTES);
      try {
        OIDCProviderMetadata metadata =
            OIDCProviderMetadata.parse(
                documents
                    .retrieveResource(
                        URI.create(issuer.endsWith(DISCOVERY) ? issuer : issuer + DISCOVERY)
                            .toURL())
                    .getContent());
        if (!issuer.endsWith(DISCOVERY)
            && !withoutSlash(metadata.getIssuer().getValue()).equals(issuer)) {
          throw refused(
              "The provider calls itself " + metadata.getIssuer() + ". Correct --oidc-issuer.",
              null);
        }
        discovered =
            Optional.of(
                new Discovered(
                    metadata,
                    new IDTokenValidator(
                        metadata.getIssuer(),
                        client,
                        new JWSVerificationKeySelector<>(
                            Sets.union(JWSAlgorithm.Family.RSA, JWSAlgorithm.Family.EC),
                            JWKSourceBuilder.create(metadata.getJWKSetURI().toURL(), documents)
                                .refreshAheadCache(false)
                                .rateLimited(KEYS_INTERVAL_MILLIS)
                                .build()),
                        null)));
      } catch (IOException | ParseException e) {
        throw unavailable(e);
      }
    }
    return discovered.orElseThrow();
  }

  private static String withoutSlash(String url) {
    return CharMatcher.is('/').trimTrailingFrom(url);
  }

  private static String derived(String purpose, String verifier) {
    return AccessToken.hashOf(purpose + " " + verifier).toString();
  }

  /** Where the browser goes to log in. */
  URI begin(URI back, String verifier) {
    OIDCProviderMetadata metadata = discover().metadata();
    Scope scope = new Scope("openid");
    (settings.scopes().isEmpty()
            ? Stream.of("profile", "email", settings.claim())
                .filter(name -> metadata.getScopes() != null && metadata.getScopes().contains(name))
            : settings.scopes().stream())
        .forEach(scope::add);
    return new AuthenticationRequest.Builder(ResponseType.CODE, scope, client, back)
        .endpointURI(metadata.getAuthorizationEndpointURI())
        .state(new State(derived("state", verifier)))
        .nonce(new Nonce(derived("nonce", verifier)))
        .codeChallenge(new CodeVerifier(verifier), CodeChallengeMethod.S256)
        .build()
        .toURI();
  }

  /** Redeems the code in the query with which the browser has come back. */
  Person finish(URI back, String verifier, Query answer) {
    OIDCProviderMetadata metadata = discover().metadata();
    if (!answer.get("state").equals(Optional.of(derived("state", verifier)))
        || answer
            .get("iss")
            .filter(issuer -> !issuer.equals(metadata.getIssuer().getValue()))
            .isPresent()) {
      throw refused("This answer belongs to another login. Log in again.", null);
    }
    AuthorizationCodeGrant grant =
        new AuthorizationCodeGrant(
            new AuthorizationCode(
                answer
                    .get("code")
                    .filter(code -> !code.isBlank())
                    .orElseThrow(
                        () ->
                            refused(
                                "The provider has refused the login: "
                                    + answer.get("error").orElse("no code")
                                    + ".",
                                null))),
            back,
            new CodeVerifier(verifier));
    URI endpoint = metadata.getTokenEndpointURI();
    try {
      TokenResponse response =
          OIDCTokenResponseParser.parse(
              send(
                  settings
                      .clientSecret()
                      .map(
                          secret ->
                              new TokenRequest.Builder(
                                  endpoint,
                                  new ClientSecretBasic(client, new Secret(secret)),
                                  grant))
                      .orElseGet(() -> new TokenRequest.Builder(endpoint, client, grant))
                      .build()
                      .toHTTPRequest()));
      if (!response.indicatesSuccess()) {
        throw refused(
            "The provider has refused the code: "
                + response.toErrorResponse().getErrorObject().getCode()
                + ". Log in again, or check the client's id and secret.",
            null);
      }
      OIDCTokens tokens = response.toSuccessResponse().getTokens().toOIDCTokens();
      IDTokenClaimsSet identity =
          validate(
              Strings.nullToEmpty(tokens.getIDTokenString()),
              new Nonce(derived("nonce", verifier)));
      Map<String, Object> claims = new HashMap<>(identity.toJSONObject());
      // Some providers put only the subject into the token.
      if (!claims.containsKey(settings.claim()) && metadata.getUserInfoEndpointURI() != null) {
        UserInfoResponse further =
            UserInfoResponse.parse(
                send(
                    new UserInfoRequest(metadata.getUserInfoEndpointURI(), tokens.getAccessToken())
                        .toHTTPRequest()));
        Optional.of(further)
            .filter(UserInfoResponse::indicatesSuccess)
            .map(it -> it.toSuccessResponse().getUserInfo())
            .filter(it -> it.getSubject().equals(identity.getSubject()))
            .orElseThrow(
                () -> refused("The provider's UserInfo is no JSON about this person.", null))
            .toJSONObject()
            .forEach(claims::putIfAbsent);
      }
      return new Person(claims, settings.claim());
    } catch (IOException | ParseException e) {
      throw unavailable(e);
    }
  }

  /** The person of an ID token that a program has got by itself. */
  Person identify(String token) {
    return new Person(validate(token, null).toJSONObject(), settings.claim());
  }

  private IDTokenClaimsSet validate(String token, Nonce nonce) {
    try {
      return discover().validator().validate(SignedJWT.parse(token), nonce);
    } catch (KeySourceException e) {
      throw unavailable(e);
    } catch (java.text.ParseException | BadJOSEException | JOSEException e) {
      throw refused("The provider's token is not valid here: " + e.getMessage(), e);
    }
  }

  private static HTTPResponse send(HTTPRequest request) throws IOException {
    request.setConnectTimeout(TIMEOUT_MILLIS);
    request.setReadTimeout(TIMEOUT_MILLIS);
    request.setFollowRedirects(false);
    request.setAccept("application/json");
    return request.send();
  }

  private static KittenException refused(String why, Exception cause) {
    return new KittenException(ErrorCode.FORBIDDEN, why, cause);
  }

  private static KittenException unavailable(Exception cause) {
    return new KittenException(
        ErrorCode.UNAVAILABLE,
        "The identity provider does not answer as it should: "
            + cause.getMessage()
            + ". Passwords and tokens still work.",
        cause);
  }
}
