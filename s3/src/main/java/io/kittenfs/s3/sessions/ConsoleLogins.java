package io.kittenfs.s3.sessions;

import com.google.common.base.Strings;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Bulkhead;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Json;
import io.kittenfs.http.JsonBodies;
import io.kittenfs.http.Query;
import io.kittenfs.http.access.Access;
import io.kittenfs.http.access.AccessControl;
import io.kittenfs.http.server.Routes;
import io.kittenfs.model.AccessToken;
import io.kittenfs.model.Session;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/** The routes by which the console gets its session. Thread-safe. */
record ConsoleLogins(
    AccessControl control,
    Optional<IdentityProvider> provider,
    Bulkhead unknownSenders,
    RandomGenerator random) {
  private static final String PATH = "/ui/login/";
  private static final int MAX_BODY_BYTES = 16 << 10;

  /**
   * A login through the provider. Its beginning has only the first field.
   *
   * @param back the address of the console
   * @param answer the query with which the provider has sent the browser there
   */
  record Login(String back, String verifier, String answer) {}

  void addTo(Routes routes) {
    routes
        .openTo(Access.KNOWN)
        .post(
            PATH + "session",
            exchange ->
                answer(
                    exchange,
                    control.tokenOf(exchange).map(Session.Owner::of).orElse(Session.Owner.SECRET)));
    routes
        .openTo(Access.EVERYBODY)
        .get(
            PATH + "provider",
            exchange -> Json.write(exchange, 200, Map.of("offered", provider.isPresent())));
    provider.ifPresent(
        known ->
            routes
                .openTo(Access.EVERYBODY)
                .post(
                    PATH + "provider",
                    exchange -> unknownSenders.run(() -> logIn(exchange, known))));
  }

  private void logIn(Exchange exchange, IdentityProvider known) throws IOException {
    Login login =
        JsonBodies.read(exchange, Login.class, MAX_BODY_BYTES, "Only the console uses this route.");
    URI back = ownAddress(exchange, Strings.nullToEmpty(login.back()));
    if (login.verifier() == null) {
      String verifier = AccessToken.newText(random);
      Json.write(
          exchange,
          200,
          Map.of("url", known.begin(back, verifier).toString(), "verifier", verifier));
    } else if (login.verifier().matches("[\\w-]{43,128}")) {
      answer(
          exchange,
          known.finish(back, login.verifier(), new Query(login.answer())).owner(control.rules()));
    } else {
      throw KittenException.invalid("This is not the verifier of a login.");
    }
  }

  /** The server has already refused the Origin of any other site. */
  private static URI ownAddress(Exchange exchange, String back) {
    if (exchange
        .header("Origin")
        .filter(origin -> back.matches(Pattern.quote(origin) + "(/[\\w~-][\\w.~-]*){0,16}/ui/"))
        .isPresent()) {
      try {
        return new URI(back);
      } catch (URISyntaxException e) {
        // It is refused below.
      }
    }
    throw new KittenException(
        ErrorCode.FORBIDDEN, "A login returns only to the console that began it.");
  }

  private void answer(Exchange exchange, Session.Owner owner) throws IOException {
    Session.Keys keys =
        control.beginSession(exchange, owner, null, Session.MAX_LENGTH, random).session();
    Json.write(exchange, 201, Map.of("token", keys.token() + ":" + keys.secretKey()));
  }
}
