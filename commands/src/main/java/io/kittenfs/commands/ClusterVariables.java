package io.kittenfs.commands;

import io.kittenfs.cli.EnvironmentDefaults;
import io.kittenfs.client.internal.Addresses;
import io.kittenfs.client.internal.NodeCheck;
import io.kittenfs.client.internal.SettingNames;
import io.kittenfs.client.internal.TimeLimit;
import io.kittenfs.client.internal.Transport;
import io.kittenfs.error.KittenException;
import io.kittenfs.tls.CertificateDates;
import io.kittenfs.tls.NodeTls;
import io.kittenfs.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.HostnameVerifier;
import javax.net.ssl.SSLPeerUnverifiedException;
import okhttp3.ConnectionSpec;
import okhttp3.HttpUrl;
import okhttp3.OkHttpClient;

/** The cluster that {@code KITTEN_URL}, {@code KITTEN_TOKEN} and {@code KITTEN_TLS_CA} name. */
record ClusterVariables(Addresses addresses, Optional<Path> authorities) {
  private static final String DEFAULT_URL = "http://localhost:3000";
  private static final SettingNames SETTING_NAMES =
      new SettingNames(
          "KITTEN_URL",
          "KITTEN_TOKEN",
          failure ->
              CertificateDates.problem(failure)
                  .map(dates -> "its certificate " + dates + ". " + CertificateDates.remedy())
                  .orElse(
                      "its certificate is not trusted. Set KITTEN_TLS_CA to the ca.pem of the store."));

  static ClusterVariables read(Map<String, String> environment) throws CommandFailure {
    Optional<Path> authorities =
        EnvironmentDefaults.read(environment, "KITTEN_TLS_CA").map(Path::of);
    try {
      return new ClusterVariables(
          Addresses.parse(
              EnvironmentDefaults.read(environment, SETTING_NAMES.url()).orElse(DEFAULT_URL),
              EnvironmentDefaults.read(environment, SETTING_NAMES.token()),
              authorities.isPresent(),
              SETTING_NAMES),
          authorities);
    } catch (IllegalArgumentException e) {
      throw new CommandFailure(e.getMessage(), CommandFailure.USAGE);
    }
  }

  Transport connect(CommandContext context, CommandRetries retries, NodeCheck check)
      throws IOException {
    OkHttpClient.Builder http =
        new OkHttpClient.Builder()
            .addInterceptor(retries.watchingAnswers())
            .addInterceptor(context.network());
    if (addresses.nodes().stream().noneMatch(HttpUrl::isHttps)
        && authorities
            .isEmpty()) { // Disable TLS, or OkHttp would first load all system certificates.
      http.connectionSpecs(List.of(ConnectionSpec.CLEARTEXT));
    } else if (authorities.isPresent()) {
      // Nothing needs to watch the file: commands end before it changes.
      try (NodeTls tls = new NodeTls(new TlsFiles(Optional.empty(), authorities))) {
        http.sslSocketFactory(tls.clientContext().getSocketFactory(), tls.trustManager());
        http.hostnameVerifier(
            acceptingTrustedCertificateOnLocalhost(
                http.build().hostnameVerifier(), tls.authorities()));
      } catch (KittenException e) {
        throw new CommandFailure("KITTEN_TLS_CA: " + e.getMessage(), CommandFailure.USAGE);
      }
    }
    return new Transport(
        addresses,
        http.build(),
        retries,
        new TimeLimit(Optional.empty(), System::nanoTime),
        SETTING_NAMES,
        check);
  }

  /**
   * At localhost, also accepts a server whose own certificate is in the trusted file, whatever
   * hosts it names. Only the holder of its key can present it.
   */
  private static HostnameVerifier acceptingTrustedCertificateOnLocalhost(
      HostnameVerifier usual, List<X509Certificate> trusted) {
    return (host, session) -> {
      try {
        return usual.verify(host, session)
            || (Set.of("localhost", "127.0.0.1").contains(host)
                && trusted.contains(session.getPeerCertificates()[0]));
      } catch (SSLPeerUnverifiedException e) {
        return false;
      }
    };
  }
}
