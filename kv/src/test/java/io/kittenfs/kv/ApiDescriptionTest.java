package io.kittenfs.kv;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.kittenfs.http.RawClient;
import io.kittenfs.http.Reply;
import io.kittenfs.http.server.HttpService;
import io.kittenfs.http.server.LoopbackSettings;
import io.kittenfs.model.cluster.NodeIdentity;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ApiDescriptionTest {
  @Test
  void isYamlWhosePartsAreThere() throws IOException {
    try (HttpService service =
        HttpService.start(
            LoopbackSettings.anyPort(),
            () -> NodeIdentity.ofMaster(Optional.empty()),
            ApiDescription::addTo)) {
      Reply reply = new RawClient(service.port()).send("GET", "/openapi.yaml");
      assertThat(reply.status()).isEqualTo(200);
      assertThat(reply.header("Content-Type")).isEqualTo("application/yaml");

      JsonNode description = new YAMLMapper().readTree(reply.text());

      assertThat(description.path("openapi").asText()).isEqualTo("3.1.0");
      assertThat(description.findValuesAsText("$ref"))
          .isNotEmpty()
          .allMatch(part -> !description.at(part.substring(1)).isMissingNode());
    }
  }
}
