package io.kittenfs.access.signon;

import com.google.common.base.Strings;
import io.kittenfs.access.Credential;
import io.kittenfs.access.Session;
import io.kittenfs.access.http.Access;
import io.kittenfs.access.http.AccessControl;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Bulkhead;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Json;
import io.kittenfs.http.JsonBodies;
import io.kittenfs.http.Query;
import io.kittenfs.http.server.Routes;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/** The routes by which the console gets its session. Thread-safe. */
record ConsoleLogins(
    AccessControl control,
    Optional<IdentityProvider> provider,
    SignOns signOns,
    Bulkhead unknownSenders,
    Bulkhead hashes,
    RandomGenerator random) {
  private static final String PATH = "/ui/login/";
  private static final int MAX_BODY_BYTES = 16 << 10;
  private static final String ONLY_CONSOLE_MESSAGE = "Only the console uses this route.";

  /**
   * How long the short session is valid that a correct password yields: enough for the requests of
   * one login form.
   */
  private static final Duration PASSWORD_PROOF_LIFETIME = Duration.ofMinutes(1);

  /** The name and password that a user has typed. */
  record TypedCredentials(String name, String password) {}

  /**
   * A login through the provider. The request that begins it has only {@code back}.
   *
   * @param back the address of the console
   * @param answer the query with which the provider has sent the browser back
   */
  record ProviderLogin(String back, String verifier, String answer) {}

  void addTo(Routes routes) {
    routes
        .openTo(Access.KNOWN)
        .post(
            PATH + "session",
            exchange ->
                answerWithSession(
                    exchange,
                    control.tokenOf(exchange).map(Session.Owner::of).orElse(Session.Owner.SECRET),
                    Session.MAX_DURATION));
    routes
        .openTo(Access.EVERYBODY)
        .get(
            PATH + "provider",
            exchange ->
                unknownSenders.run(
                    () ->
                        Json.write(
                            exchange,
                            200,
                            Map.of(
                                "offered",
                                provider.filter(IdentityProvider::hasLoginPage).isPresent()))))
        .post(PATH + "password", exchange -> unknownSenders.run(() -> checkPassword(exchange)));
    provider.ifPresent(
        known ->
            routes
                .openTo(Access.EVERYBODY)
                .post(
                    PATH + "provider",
                    exchange -> unknownSenders.run(() -> logIn(exchange, known))));
  }

  /**
   * Checks a password that is valid only for logins, and answers with a short-lived proof that
   * other routes can check without a slow hash. Any other input gets 204, and the console then
   * sends it as ordinary credentials.
   */
  private void checkPassword(Exchange exchange) throws IOException {
    TypedCredentials typed =
        JsonBodies.read(exchange, TypedCredentials.class, MAX_BODY_BYTES, ONLY_CONSOLE_MESSAGE);
    Optional<Credential> user =
        control.allowsAllRequests()
            ? Optional.empty()
            : control
                .signer(Strings.nullToEmpty(typed.name()))
                .filter(it -> it.keys() != null && it.keys().login() != null);
    if (user.isPresent()) {
      try (Bulkhead.Place place = hashes.place()) {
        user =
            control.verifyLimitingGuesses(
                exchange, user.get(), passwordCheck(user.get(), typed.password(), place));
      }
    }
    if (user.isPresent()) {
      answerWithSession(
          exchange,
          new Session.Owner(Session.Kind.PASSWORD, user.get().id()),
          PASSWORD_PROOF_LIFETIME);
    } else {
      exchange.status(204);
    }
  }

  /**
   * Returns a function that checks a password. It takes one of the limited places for hashing only
   * when it is called, which happens only if the client's address may still try passwords.
   */
  private static Supplier<Optional<Credential>> passwordCheck(
      Credential user, String password, Bulkhead.Place place) {
    return () -> {
      place.take();
      return Optional.of(user).filter(it -> it.keys().login().matches(password));
    };
  }

  private void logIn(Exchange exchange, IdentityProvider identityProvider) throws IOException {
    ProviderLogin login =
        JsonBodies.read(exchange, ProviderLogin.class, MAX_BODY_BYTES, ONLY_CONSOLE_MESSAGE);
    URI back = requireConsoleAddress(exchange, Strings.nullToEmpty(login.back()));
    if (login.verifier() == null) {
      String verifier = Credential.newTokenText(random);
      Json.write(
          exchange,
          200,
          Map.of(
              "url", identityProvider.beginLogin(back, verifier).toString(), "verifier", verifier));
    } else if (login.verifier().matches("[\\w-]{43,128}")) {
      answerWithSession(
          exchange,
          signOns.signOn(
              identityProvider.finishLogin(back, login.verifier(), new Query(login.answer())),
              identityProvider.settings()),
          Session.MAX_DURATION);
    } else {
      throw KittenException.invalid("This is not the verifier of a login.");
    }
  }

  /**
   * Parses the address to which a login returns, and requires it to be the console at the request's
   * Origin. The server has already refused the Origin of any other site.
   */
  private static URI requireConsoleAddress(Exchange exchange, String returnUrl) {
    if (exchange
        .header("Origin")
        .filter(
            origin -> returnUrl.matches(Pattern.quote(origin) + "(/[\\w~-][\\w.~-]*){0,16}/ui/"))
        .isPresent()) {
      try {
        return new URI(returnUrl);
      } catch (URISyntaxException e) {
        // A malformed address is refused below.
      }
    }
    throw new KittenException(
        ErrorCode.FORBIDDEN, "A login returns only to the console that began it.");
  }

  private void answerWithSession(Exchange exchange, Session.Owner owner, Duration sessionLength)
      throws IOException {
    Session.Keys keys =
        control.beginSession(exchange, owner, null, sessionLength, random).session();
    Json.write(exchange, 201, Map.of("token", keys.token() + ":" + keys.secretKey()));
  }
}
