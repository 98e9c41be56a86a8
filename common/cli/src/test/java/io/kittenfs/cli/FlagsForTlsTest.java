package io.kittenfs.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kittenfs.model.cluster.NodeUrl;
import io.kittenfs.tls.TlsFiles;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParameterException;

class FlagsForTlsTest {
  private static final String[] CERTIFICATE = {"--tls-cert=cert.pem", "--tls-key=key.pem"};

  @Command(name = "node")
  private static final class Node {
    @Mixin private NodeOptions options = new NodeOptions();
  }

  private static NodeOptions parse(String[] flags, String... more) {
    Node node = new Node();
    CommandLine line =
        NodeOptions.commandLine(
            node,
            new EnvironmentDefaults(Map.of(), Map.of("--port", "3000", "--data", "node-data")));
    line.parseArgs(Stream.of(flags, more).flatMap(Arrays::stream).toArray(String[]::new));
    node.options.check();
    return node.options;
  }

  @Test
  void theFilesAreThoseOfTheFlags() {
    assertThat(parse(CERTIFICATE, "--tls-ca=ca.pem").http(Optional.empty()).tls())
        .isEqualTo(
            new TlsFiles(
                Optional.of(new TlsFiles.Identity(Path.of("cert.pem"), Path.of("key.pem"))),
                Optional.of(Path.of("ca.pem"))));
    assertThat(parse(new String[0]).http(Optional.empty()).tls()).isEqualTo(TlsFiles.NONE);
  }

  @Test
  void aCertificateNeedsItsKey() {
    for (String flag : CERTIFICATE) {
      assertThatThrownBy(() -> parse(new String[] {flag}))
          .isInstanceOf(ParameterException.class)
          .hasMessageContaining("Give both --tls-cert and --tls-key, or neither");
    }
  }

  @Test
  void urlsWithoutABeginningAreLikeTheNodesOwn() {
    NodeUrl clear = new NodeUrl("a", 1);
    NodeUrl tls = new NodeUrl(NodeUrl.Scheme.HTTPS, "a", 1);
    assertThat(parse(new String[0]).url("--master", "a:1")).isEqualTo(clear);
    assertThat(parse(CERTIFICATE).url("--master", "a:1")).isEqualTo(tls);
    assertThat(parse(CERTIFICATE).url("--master", "http://a:1")).isEqualTo(clear);
    assertThat(parse(CERTIFICATE, "--advertise=a:1", "--insecure").advertisedUrl()).contains(tls);
  }

  @Test
  void aNodeThatSpeaksTlsIsNotAdvertisedInClear() {
    assertThatThrownBy(
            () -> parse(CERTIFICATE, "--advertise=http://a:1", "--insecure").advertisedUrl())
        .isInstanceOf(ParameterException.class)
        .hasMessageContaining("--advertise must begin with https://");
  }
}
