package io.kittenfs.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kittenfs.fixture.TestAuthority;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.tls.NodeTls;
import io.kittenfs.tls.TlsFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.Optional;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import okhttp3.tls.HandshakeCertificates;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members with certificates use TLS between each other, and accept nothing else. */
class MembersOverTlsIT {
  private static final Group GROUP = Members.group(65_536);

  @TempDir private Path directory;
  private final TestAuthority authority = new TestAuthority();
  private NodeTls tls;
  private Members members;

  @BeforeEach
  void start() throws IOException {
    tls = new NodeTls(authority.node(directory.resolve("tls")));
    members = new Members(directory, tls);
    members.create(GROUP);
    members.commit(GROUP, "one");
  }

  @AfterEach
  void stop() throws IOException {
    members.close();
    tls.close();
  }

  @Test
  void onlyWhoHasACertificateOfTheirAuthorityIsHeard() throws IOException {
    assertThat(firstByte(authority.member())).isNotNegative();

    assertThatThrownBy(() -> firstByte(authority.trusting())).isInstanceOf(IOException.class);
    assertThatThrownBy(() -> firstByte(authority.memberOf(new TestAuthority())))
        .isInstanceOf(IOException.class);
  }

  @Test
  void withoutAnAuthorityOnlyTheirOwnCertificateIsHeard() throws Exception {
    stop();
    // Java trusts this authority, as it trusts the public ones.
    KeyStore trusted = KeyStore.getInstance("JKS");
    trusted.load(null, null);
    trusted.setCertificateEntry(
        "public", authority.trusting().trustManager().getAcceptedIssuers()[0]);
    Path trustStore = directory.resolve("cacerts");
    try (OutputStream file = Files.newOutputStream(trustStore)) {
      trusted.store(file, new char[0]);
    }
    System.setProperty("javax.net.ssl.trustStore", trustStore.toString());
    try {
      TlsFiles.Identity own = authority.issue(directory.resolve("own"), "localhost");
      tls = new NodeTls(new TlsFiles(Optional.of(own), Optional.empty()));
    } finally {
      System.clearProperty("javax.net.ssl.trustStore");
    }
    members = new Members(directory.resolve("second"), tls);
    members.create(GROUP);
    members.commit(GROUP, "one");

    assertThatThrownBy(() -> firstByte(authority.member())).isInstanceOf(IOException.class);
  }

  @Test
  void whoSpeaksInClearIsNotHeard() throws IOException {
    InetSocketAddress member = members.address(0);
    try (Socket clear = new Socket(member.getAddress(), member.getPort())) {
      String preface = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
      clear.getOutputStream().write(preface.getBytes(StandardCharsets.US_ASCII));
      // An HTTP/2 frame would begin with its length, below a kilobyte.
      assertThat(clear.getInputStream().read()).isNotZero();
    }
  }

  @Test
  void aNewCertificateCountsWithoutARestart() throws IOException {
    Certificate before = certificate();
    authority.issue(directory.resolve("tls"), "localhost");
    await().untilAsserted(() -> assertThat(certificate()).isNotEqualTo(before));
    members.stopNode(0);
    members.startNode(0);
    members.open(GROUP, 0, new CopyInMemory());
    members.commit(GROUP, "two");
  }

  private Certificate certificate() throws IOException {
    try (SSLSocket socket = connect(authority.member().sslSocketFactory())) {
      return socket.getSession().getPeerCertificates()[0];
    }
  }

  /** The first byte that a member sends; fails if the connection ends. */
  private int firstByte(HandshakeCertificates client) throws IOException {
    try (SSLSocket socket = connect(client.sslSocketFactory())) {
      return socket.getInputStream().read();
    }
  }

  private SSLSocket connect(SSLSocketFactory sockets) throws IOException {
    InetSocketAddress member = members.address(0);
    SSLSocket socket = (SSLSocket) sockets.createSocket(member.getAddress(), member.getPort());
    SSLParameters parameters = socket.getSSLParameters();
    parameters.setApplicationProtocols(new String[] {"h2"});
    socket.setSSLParameters(parameters);
    return socket;
  }
}
