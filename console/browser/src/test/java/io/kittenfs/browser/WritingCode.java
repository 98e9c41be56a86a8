package io.kittenfs.browser;

import com.google.common.base.Splitter;
import com.google.common.io.Resources;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Finds the functions of the console that send a request which writes, and those that call one. */
final class WritingCode {
  private static final Pattern IMPORT =
      Pattern.compile("(?m)^import \\{([^}]*)\\} from '\\./([\\w-]+)\\.js'");
  private static final Pattern DECLARATION =
      Pattern.compile("(?m)^(?:export )?(?:async )?(?:const|let|function\\*?|class) (\\w+)");
  private static final Pattern METHOD = Pattern.compile("['\"`](PUT|POST|DELETE|PATCH)['\"`]");
  private static final Pattern CALL = Pattern.compile("(?<![\\w.#])(\\w+)\\(");

  private WritingCode() {}

  private record Declared(String name, List<String> methods, List<String> calls) {}

  /** Each as FILE.FUNCTION, followed by the methods of its own requests. */
  static List<String> find() throws IOException {
    List<Declared> all = new ArrayList<>();
    Set<String> seen = new TreeSet<>();
    Deque<String> files = new ArrayDeque<>(List.of("console"));
    while (!files.isEmpty()) {
      String file = files.remove();
      if (seen.add(file)) {
        String code =
            Resources.toString(
                    Resources.getResource("io/kittenfs/console/ui/" + file + ".js"),
                    StandardCharsets.UTF_8)
                .replaceAll("(?s)/\\*\\*.*?\\*/", "");
        files.addAll(
            groups(Pattern.compile("['\"]\\./([\\w-]+)\\.js"), code).stream()
                .filter(it -> !it.equals("uplot"))
                .toList());
        all.addAll(declaredIn(file, code));
      }
    }
    List<String> writers =
        all.stream().filter(it -> !it.methods().isEmpty()).map(Declared::name).toList();
    return all.stream()
        .filter(it -> !it.methods().isEmpty() || it.calls().stream().anyMatch(writers::contains))
        .map(it -> (it.name() + " " + String.join(" ", it.methods())).strip())
        .sorted()
        .toList();
  }

  private static List<Declared> declaredIn(String file, String code) {
    Map<String, String> origins = new HashMap<>();
    IMPORT
        .matcher(code)
        .results()
        .forEach(found ->
            Splitter.on(',')
                .trimResults()
                .omitEmptyStrings()
                .split(found.group(1))
                .forEach(name -> origins.put(name, found.group(2))));
    List<MatchResult> starts = DECLARATION.matcher(code).results().toList();
    List<Declared> declared = new ArrayList<>();
    for (int i = 0; i < starts.size(); i++) {
      String body =
          code.substring(
              starts.get(i).end(),
              i + 1 < starts.size() ? starts.get(i + 1).start() : code.length());
      declared.add(
          new Declared(
              file + "." + starts.get(i).group(1),
              groups(METHOD, body),
              groups(CALL, body).stream()
                  .map(name -> origins.getOrDefault(name, file) + "." + name)
                  .toList()));
    }
    return declared;
  }

  private static List<String> groups(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(found -> found.group(1)).toList();
  }
}
