package io.kittenfs.kv;

import com.google.common.io.Resources;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The routes in {@code openapi.yaml}, and those of a node that must be described there. Reads the
 * file line by line, by its indentation.
 */
public final class DescribedRoutes {
  private static final Pattern LINE =
      Pattern.compile(
          "  (?<path>/\\S*):|    (?<method>get|put|post|patch|delete):|      x-node: (?<node>\\w+)");

  /**
   * Routes between nodes, files of the console, health paths of MinIO, and methods that OpenAPI 3.1
   * does not support.
   */
  private static final Pattern OTHERS =
      Pattern.compile("\\S+ /(local/|minio/|heartbeat|entries|export|ui).*|(LOCK|UNLOCK) .*");

  private DescribedRoutes() {}

  /**
   * The described routes of one kind of node, such as {@code GET /kv/{key}}, in alphabetical order.
   *
   * @param node {@code master} or {@code worker}
   */
  public static List<String> of(String node) throws IOException {
    List<String> routes = new ArrayList<>();
    String path = "";
    for (String line :
        Resources.readLines(
            Resources.getResource(ApiDescription.class, "openapi.yaml"), StandardCharsets.UTF_8)) {
      Matcher found = LINE.matcher(line);
      if (!found.matches()) {
        continue;
      }
      if (found.group("path") != null) {
        path = found.group("path");
      } else if (found.group("method") != null) {
        routes.add(found.group("method").toUpperCase(Locale.ROOT) + " " + path);
      } else if (!found.group("node").equals(node)) {
        routes.remove(routes.size() - 1);
      }
    }
    Collections.sort(routes);
    return routes;
  }

  /** The routes of a node that are for users; HEAD goes with GET. */
  public static List<String> ofInterest(List<String> all) {
    return all.stream()
        .filter(route -> !route.startsWith("HEAD "))
        .filter(route -> !OTHERS.matcher(route).matches())
        .toList();
  }
}
