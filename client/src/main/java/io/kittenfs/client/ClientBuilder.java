package io.kittenfs.client;

import io.kittenfs.client.internal.Addresses;
import io.kittenfs.client.internal.NodeCheck;
import io.kittenfs.client.internal.RetryPolicy;
import io.kittenfs.client.internal.SettingNames;
import io.kittenfs.client.internal.TimeLimit;
import io.kittenfs.client.internal.Transport;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import okhttp3.OkHttpClient;
import okhttp3.ResponseBody;

/** The settings of a {@link KittenClient}. */
public final class ClientBuilder {
  private static final SettingNames SETTING_NAMES =
      new SettingNames(
          "KittenClient.at()",
          "ClientBuilder.token()",
          failure ->
              "its certificate is not accepted ("
                  + failure.getMessage()
                  + "). Give ClientBuilder.trust() the ca.pem of the store.");

  private final String urls;
  private Optional<String> token = Optional.empty();
  private Optional<Path> trustedCaFile = Optional.empty();
  private int attempts = 10;
  private Optional<Duration> timeout = Optional.empty();

  ClientBuilder(String urls) {
    this.urls = urls;
  }

  /** Sends this token with each request. */
  public ClientBuilder token(String text) {
    token = Optional.of(text.strip());
    return this;
  }

  /** Trusts only the CAs in this PEM file, instead of those of Java. */
  public ClientBuilder trust(Path caFile) {
    trustedCaFile = Optional.of(caFile);
    return this;
  }

  /**
   * Sets how many times the client tries all nodes while none of them can serve a key; 10 by
   * default. The attempts are a second apart.
   */
  public ClientBuilder attempts(int count) {
    if (count < 1) {
      throw new IllegalArgumentException("At least one attempt is needed.");
    }
    attempts = count;
    return this;
  }

  /**
   * Limits how long a call waits without progress, over all its attempts. With several URLs, each
   * gets an equal share, so a silent node leaves time for the others. By default, each gets a
   * minute.
   *
   * <p>A transfer takes as long as its bytes keep flowing. The time for which a call is asked to
   * wait, for a lock or a change, comes on top. A node is silent while it copies a value.
   */
  public ClientBuilder timeout(Duration time) {
    if (time.compareTo(Duration.ofMillis(1)) < 0 || time.compareTo(Duration.ofDays(1)) > 0) {
      throw new IllegalArgumentException("The timeout must be between a millisecond and a day.");
    }
    timeout = Optional.of(time);
    return this;
  }

  /**
   * Creates the client. It connects with its first request.
   *
   * @throws IllegalArgumentException if a URL, the token or the file of CAs cannot be used
   */
  public KittenClient build() {
    OkHttpClient.Builder http = new OkHttpClient.Builder();
    trustedCaFile.ifPresent(file -> trustOnly(file, http));
    int max = attempts;
    return new KittenClient(
        new Transport(
            Addresses.parse(urls, token, trustedCaFile.isPresent(), SETTING_NAMES),
            http.build(),
            (failed, closed) -> awaitNextAttempt(failed < max, closed),
            new TimeLimit(timeout, System::nanoTime),
            SETTING_NAMES,
            NodeCheck.NONE));
  }

  private static boolean awaitNextAttempt(boolean hasNext, CountDownLatch closed)
      throws InterruptedException {
    if (hasNext) {
      // If the client is closed meanwhile, the next attempt reports that.
      var _ = closed.await(RetryPolicy.PAUSE.toMillis(), TimeUnit.MILLISECONDS);
    }
    return hasNext;
  }

  private static void trustOnly(Path file, OkHttpClient.Builder http) {
    try {
      // OkHttp decodes by the byte order mark that some editors write, and drops it.
      byte[] pem =
          ResponseBody.create(Files.readAllBytes(file), null)
              .string()
              .getBytes(StandardCharsets.UTF_8);
      KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
      trusted.load(null, null);
      for (Certificate each :
          CertificateFactory.getInstance("X.509")
              .generateCertificates(new ByteArrayInputStream(pem))) {
        trusted.setCertificateEntry("ca-" + trusted.size(), each);
      }
      if (trusted.size() == 0) {
        throw new IOException("it is empty");
      }
      TrustManagerFactory factory =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      factory.init(trusted);
      SSLContext tls = SSLContext.getInstance("TLS");
      tls.init(null, factory.getTrustManagers(), null);
      http.sslSocketFactory(
          tls.getSocketFactory(), (X509TrustManager) factory.getTrustManagers()[0]);
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalArgumentException(
          file + " is not a readable PEM file with certificates, in UTF-8: " + e, e);
    }
  }
}
