package io.kittenfs.e2e;

import java.net.Proxy;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import okhttp3.ConnectionPool;
import okhttp3.OkHttpClient;
import okhttp3.tls.HandshakeCertificates;

/**
 * What a client needs to use a cluster.
 *
 * @param token empty if the cluster has no secret
 * @param authority trusts the certificates of the nodes; empty without TLS
 */
public record ClientSecurity(Optional<String> token, Optional<HandshakeCertificates> authority) {
  public static final ClientSecurity NONE = new ClientSecurity(Optional.empty(), Optional.empty());

  /** A client that never repeats a request, and adds the token to those that are not signed. */
  public OkHttpClient client(Duration timeout) {
    OkHttpClient.Builder client =
        new OkHttpClient.Builder()
            .retryOnConnectionFailure(false)
            .followRedirects(false)
            .proxy(Proxy.NO_PROXY)
            .callTimeout(timeout)
            .readTimeout(timeout)
            .connectionPool(new ConnectionPool(64, 10, TimeUnit.SECONDS))
            .addInterceptor(chain -> chain.proceed(withToken(chain.request())));
    authority.ifPresent(it -> client.sslSocketFactory(it.sslSocketFactory(), it.trustManager()));
    return client.build();
  }

  private okhttp3.Request withToken(okhttp3.Request request) {
    return token.isEmpty() || request.header("Authorization") != null
        ? request
        : request.newBuilder().header("Authorization", "Bearer " + token.get()).build();
  }
}
