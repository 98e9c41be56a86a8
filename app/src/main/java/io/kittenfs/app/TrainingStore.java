package io.kittenfs.app;

import com.google.common.base.Strings;
import io.kittenfs.tls.NodeTls;
import io.kittenfs.tls.TlsFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import okhttp3.ConnectionPool;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;

/**
 * A store of a {@link TrainingRun}.
 *
 * @param secret of the store, and the password of {@link #S3_USER}
 * @param caFile null without TLS
 */
record TrainingStore(List<String> urls, String secret, String caFile) {
  static final String S3_USER = "training";

  /** The variables with which commands use this store. */
  Map<String, String> variables() {
    return Map.of(
        "KITTEN_URL", urls.getFirst(),
        "KITTEN_TOKEN", S3_USER + ":" + secret,
        "KITTEN_TLS_CA", Strings.nullToEmpty(caFile));
  }

  OkHttpClient connect(int connections) {
    OkHttpClient.Builder http =
        new OkHttpClient.Builder()
            .protocols(List.of(Protocol.HTTP_1_1))
            .connectionPool(new ConnectionPool(connections, 1, TimeUnit.MINUTES));
    if (caFile != null) {
      try (NodeTls tls =
          new NodeTls(new TlsFiles(Optional.empty(), Optional.of(Path.of(caFile))))) {
        http.sslSocketFactory(tls.clientContext().getSocketFactory(), tls.trustManager());
      }
    }
    return http.build();
  }
}
