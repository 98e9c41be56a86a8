package io.kittenfs.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.access.Credential;
import io.kittenfs.access.Credential.Right;
import io.kittenfs.model.cluster.SlotTable;
import io.kittenfs.wire.cluster.ClusterMap;
import io.kittenfs.wire.cluster.ClusterView;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The format of tokens on the disks of workers; nodes that do not know tokens omit them. */
class TokensInAViewTest {
  private static final UUID ONE = new UUID(0, 1);
  private static final String WITHOUT =
      "{'cluster':'00000000-0000-0000-0000-000000000001','version':5,'next_index':0,'members':[],"
          + "'slots':[]";
  private static final String TOKENS =
      ",'tokens':[{'kind':'token','id':'0123','name':'ci','sha256':'012345','rights':['read','write'],"
          + "'prefixes':['photos/'],'created_at':'1970-01-01T00:00:00Z',"
          + "'expires_at':'1970-01-01T00:00:09Z','account':{'revision':0}},"
          + "{'kind':'deleted','id':'4567','name':'gone','rights':[],'created_at':'1970-01-01T00:00:00Z',"
          + "'account':{'revision':0}}]";

  private static Credential token(
      String id, String name, String sha256, List<Right> rights, String prefix, Instant expiry) {
    return new Credential(
        sha256 == null ? Credential.Kind.DELETED : Credential.Kind.TOKEN,
        id,
        name,
        sha256,
        rights,
        prefix == null ? null : List.of(prefix),
        Instant.EPOCH,
        expiry,
        null);
  }

  private static ClusterView view(List<Credential> tokens) {
    return new ClusterView(
        ONE, 5, 0, List.of(), SlotTable.EMPTY, List.of(), null, tokens, null, null);
  }

  private void isWrittenAs(String text, ClusterView view) throws IOException {
    String written = text.replace('\'', '"');
    assertThat(WireJson.write(view)).asString(StandardCharsets.UTF_8).isEqualTo(written);
    assertThat(WireJson.read(written.getBytes(StandardCharsets.UTF_8), ClusterView.class))
        .isEqualTo(view);
  }

  @Test
  void tokensTravelWithTheirHashes() throws IOException {
    List<Right> rights = List.of(Right.READ, Right.WRITE);
    isWrittenAs(
        WITHOUT + TOKENS + "}",
        view(
            List.of(
                token("0123", "ci", "012345", rights, "photos/", Instant.ofEpochSecond(9)),
                token("4567", "gone", null, List.of(), null, null))));
  }

  @Test
  void whereThereIsNoneAViewIsWhatItWasBefore() throws IOException {
    isWrittenAs(WITHOUT + "}", view(List.of()));
  }

  @Test
  void aMapTellsOfNoToken() {
    List<Credential> tokens = List.of(token("0", "ci", "0123", List.of(Right.READ), null, null));
    assertThat(WireJson.write(ClusterMap.of(view(tokens))))
        .isEqualTo(WireJson.write(ClusterMap.of(view(List.of()))));
  }
}
