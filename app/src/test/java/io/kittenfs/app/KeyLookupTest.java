package io.kittenfs.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.selection.KeyLookup;
import io.kittenfs.commands.selection.KeyVersions;
import io.kittenfs.fixture.Choices;
import io.kittenfs.fixture.Seeds;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A lookup that skips parts of a list finds exactly the keys that exist. */
class KeyLookupTest {

  /** The characters around which it computes a place before a key. */
  private static String name(Choices choices) {
    return choices.of("", "", "x".repeat(1_055))
        + String.join(
            "",
            choices.list(
                1,
                3,
                () ->
                    Character.toString(
                        choices.of(0, 1, 0x61, 0x62, 0xd7ff, 0xe000, 0xffff, 0x10000, 0x10ffff))));
  }

  @Test
  void forRandomKeys(@TempDir Path directory) throws IOException {
    try (OneMachine machine = new OneMachine(directory)) {
      KeyVersions keys =
          new KeyVersions(new RemoteKeys(Map.of("KITTEN_URL", CommandRun.url(machine))));
      Seeds.each(
          10,
          choices -> {
            String folder = "%020d/".formatted(choices.nextLong(0, Long.MAX_VALUE));
            Set<String> stored = Set.copyOf(choices.list(300, 900, () -> folder + name(choices)));
            String lines =
                stored.stream()
                    .map(key -> WireJson.text(Map.of("put", key, "value", "")))
                    .collect(Collectors.joining("\n"));
            assertThat(machine.send("POST", "/kv:batch", lines).status()).isEqualTo(200);
            KeyLookup lookup = keys.lookUpPresent(folder);
            List<String> asked = choices.list(1, choices.of(8, 300), () -> folder + name(choices));
            for (String key : asked.stream().sorted(KeyLookup.ORDER).toList()) {
              assertThat(lookup.find(key).isPresent()).as(key).isEqualTo(stored.contains(key));
            }
          });
    }
  }
}
