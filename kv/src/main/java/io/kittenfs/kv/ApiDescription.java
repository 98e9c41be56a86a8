package io.kittenfs.kv;

import com.google.common.io.Resources;
import io.kittenfs.access.http.Access;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.server.Routes;
import java.io.IOException;

/**
 * Serves the description of the API, {@code GET /openapi.yaml}. It is the same on every node:
 * {@code x-node} marks what only a master or only a worker has.
 */
public final class ApiDescription {
  private ApiDescription() {}

  /** Adds the route. */
  public static void addTo(Routes routes) {
    routes.openTo(Access.EVERYBODY).get("/openapi.yaml", ApiDescription::answer);
  }

  private static void answer(Exchange exchange) throws IOException {
    byte[] description =
        Resources.toByteArray(Resources.getResource(ApiDescription.class, "openapi.yaml"));
    exchange.status(200);
    exchange.header("Content-Type", "application/yaml");
    exchange.header("Content-Length", Integer.toString(description.length));
    exchange.header("X-Content-Type-Options", "nosniff");
    exchange.output().write(description);
  }
}
