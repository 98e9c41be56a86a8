package io.kittenfs.app.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Collections2;
import com.google.common.collect.Iterables;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The flags of {@code serve} decide on which ports its master and its worker listen. */
class PlacementTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          127.0.0.2 |      | 127.0.0.3                       | 3000 | 3001 | false
          127.0.0.2 | 4001 | 127.0.0.3:9000                  | 9000 | 4001 | false
                    |      | localhost                       | 0    | 3001 | false
          127.0.0.2 |      | 127.0.0.3, 127.0.0.2            | 3000 | 3001 | true
          127.0.0.2 | 9000 | 127.0.0.3,127.0.0.2             | 9000 | 9001 | true
          127.0.0.4 |      | 127.0.0.3,127.0.0.2             | 3000 | 3001 | false
                    | 4010 | localhost:4000,LOCALHOST:4010/  | 4010 | 4011 | true
                    |      | https://[::1]:4000,192.0.2.1    | 4000 | 4001 | true
          """)
  void ports(String host, Integer port, String join, int master, int worker, boolean isListed)
      throws IOException {
    assertThat(Placement.of(host, null, port, join, Placement.MASTER_PORT))
        .extracting(Placement::masterPort, Placement::workerPort, it -> it.own().isPresent())
        .containsExactly(master, worker, isListed);
  }

  @Test
  void oneFounderCreatesTheFirstTokenInAnyOrderOfTheList() throws IOException {
    List<String> founders = List.of("127.0.0.2", "127.0.0.3", "127.0.0.10");
    for (List<String> list : Collections2.permutations(founders)) {
      List<String> creators = new ArrayList<>();
      for (String host : Iterables.concat(founders, List.of("127.0.0.1"))) {
        if (Placement.of(host, null, null, String.join(",", list), Placement.MASTER_PORT)
            .createsFirstToken()) {
          creators.add(host);
        }
      }
      assertThat(creators).containsExactly("127.0.0.10");
    }
    assertThat(Placement.of(null, null, null, null, Placement.MASTER_PORT).createsFirstToken())
        .isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"localhost:3000", "http://127.0.0.1", "[::1]:3000", "127.0.0.2"})
  void joiningLoopbackOpensNoNetworkPort(String join) throws IOException {
    assertThat(Placement.of(null, null, null, join, Placement.MASTER_PORT).address())
        .isEqualTo("127.0.0.1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "localhost,,localhost | needs a host",
        "localhost:70000 | needs a host",
        "localhost:4000,localhost:4010 | Choose one"
      })
  void aWrongListIsRefused(String join, String message) {
    assertThatThrownBy(() -> Placement.of(null, null, null, join, Placement.MASTER_PORT))
        .hasMessageContaining(message);
  }
}
