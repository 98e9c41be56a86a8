package io.kittenfs.master.routes;

import io.kittenfs.access.http.Access;
import io.kittenfs.http.server.PageFiles;
import io.kittenfs.http.server.Routes;
import java.time.InstantSource;
import java.util.Map;

/** The console for browsers: {@code GET /ui}. Its pages load their data from the other routes. */
public final class Console {
  /** The path of the console. */
  public static final String PATH = "/ui";

  private static final String CHART_LIBRARY_PATH = "META-INF/resources/webjars/uplot/1.6.30/dist/";

  private Console() {}

  /** Adds the files of the console, and the routes that only it uses. */
  public static void addTo(Routes routes, InstantSource clock) {
    routes.openTo(Access.EVERYBODY).get(PATH + "/manual", Manual::answer);
    routes
        .openTo(Access.READERS)
        .post(PATH + "/qr", QrCodes::answer)
        .get(PATH + "/read", new TypedText(clock)::answer);
    PageFiles.addTo(
        routes,
        PATH,
        "io/kittenfs/console/ui",
        Map.of(
            "uplot.js",
            CHART_LIBRARY_PATH + "uPlot.esm.js",
            "uplot.css",
            CHART_LIBRARY_PATH + "uPlot.min.css"));
  }
}
