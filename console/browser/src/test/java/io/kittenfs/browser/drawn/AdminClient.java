package io.kittenfs.browser.drawn;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ObjectArrays;
import io.kittenfs.access.http.GuardedRoutes;
import io.kittenfs.http.RawClient;
import io.kittenfs.http.Reply;

/** Sends requests with the store's secret, which must succeed. */
record AdminClient(RawClient server) {
  Reply send(String method, String target, String body, String... headers) {
    Reply reply =
        server.sendText(
            method,
            target,
            body,
            ObjectArrays.concat(GuardedRoutes.bearer(GuardedRoutes.SECRET), headers));
    assertThat(reply.status()).as("%s %s: %s", method, target, reply.text()).isBetween(200, 299);
    return reply;
  }

  Reply get(String target) {
    return server.send("GET", target, GuardedRoutes.bearer(GuardedRoutes.SECRET));
  }

  JsonNode json(String target) {
    Reply reply = get(target);
    assertThat(reply.status()).as("%s: %s", target, reply.text()).isEqualTo(200);
    return reply.json();
  }
}
