package io.kittenfs.commands.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.commands.legacy.OldMirrorStates;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A mirror continues from a state that lacks the members of later releases. */
class OldMirrorStateTest {
  @Test
  void missingMembersAreEmpty() throws IOException {
    byte[] stored =
        """
        {"cluster":"c","prefix":"box/","cursor":"17","extras":"none","failed":["a"]}
        """
            .getBytes(StandardCharsets.UTF_8);

    assertThat(WireJson.read(OldMirrorStates.translate(stored), MirrorState.class))
        .isEqualTo(
            new MirrorState(
                "c",
                "box/",
                "17",
                MirrorState.Extras.NONE,
                List.of("a"),
                0,
                List.of(),
                List.of(),
                null));
  }
}
