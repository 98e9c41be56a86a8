package io.kittenfs.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Streams;
import io.kittenfs.model.cluster.ProblemType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * No message shows a route, or a command whose job the console can do. The cases come from the
 * manual and from openapi.yaml.
 */
@NeedsChromium
class NoCommandsInMessagesIT {
  @RegisterExtension private static final SharedSetup SETUP = SharedSetup.open();

  private static Stream<String> find(String regex, String text) {
    return Pattern.compile(regex, Pattern.MULTILINE).matcher(text).results().map(it -> it.group(1));
  }

  @Test
  void inRefusalsAndProblemsOfEveryType() throws IOException {
    List<String> advice =
        Streams.concat(
                find("^### (kittenfs .*)", Files.readString(Path.of("../../docs/commands.md"))),
                find("^  (/.*):$", SETUP.cluster().master().send("GET", "/openapi.yaml").text())
                    .map(route -> "POST " + route),
                Stream.of("a JSON object", "{\"name\": 1}", "mc event add", "?prefix=a/"))
            .toList();
    assertThat(advice).hasSizeGreaterThan(80);
    new ConsolePage(SETUP).open("overview");

    Object shown =
        SETUP
            .browser()
            .executeAsyncScript(
                """
                const [advice, types, done] = arguments;
                Promise.all([import('/ui/api.js'), import('/ui/health.js')]).then(([{Refusal}, {health, risks}]) => done(advice.filter(each => {
                  const text = `It is wrong. Use ${each} now.`;
                  const list = types.map(type => ({type, text, remedy: text}));
                  return [health({problems: list, replicas: 3}).textContent, risks({warnings: list}).textContent,
                    ...[400, 403, 409, 503, 507].flatMap(status => [true, false].map(about => new Refusal(status, JSON.stringify({detail: text}), about).message))]
                    .some(message => message.includes(each));
                })));
                """,
                advice,
                Stream.of(ProblemType.values()).map(ProblemType::wireName).toList());

    assertThat(shown)
        .asInstanceOf(InstanceOfAssertFactories.LIST)
        .isSubsetOf(
            Stream.of(
                    "serve",
                    "backup",
                    "restore",
                    "confirm-time",
                    "confirm-backups",
                    "replace-disk",
                    "repair-import",
                    "purge-token",
                    "bucket drop-events",
                    "cluster recover",
                    "cluster takeover")
                .map(it -> "kittenfs " + it)
                .toList())
        .contains("kittenfs backup");
  }
}
