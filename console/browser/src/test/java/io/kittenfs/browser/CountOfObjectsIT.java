package io.kittenfs.browser;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** The overview counts objects, and not the markers of buckets and folders. */
@NeedsChromium
class CountOfObjectsIT extends OwnStore {
  @Test
  void withoutMarkers() throws IOException {
    send("POST", "/kv:buckets/counted?lock_days=1", "");
    send("PUT", "/kv?key=counted/empty/", "");
    send("PUT", "/kv/counted/a", "meow");
    send("PUT", "/kv/loose", "meow");
    await().until(() -> get("/workers").at("/0/cluster_keys").asInt() > 2);
    page.logIn(store.token());
    page.open("overview");
    page.awaitText("in 2 objects");
    Screens.check(page, "overview", ".ranking");
    page.press("Disks");
    Screens.check(page, "disks", "table");
  }
}
