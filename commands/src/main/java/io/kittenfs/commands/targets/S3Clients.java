package io.kittenfs.commands.targets;

import com.google.common.base.CharMatcher;
import com.google.common.base.Strings;
import com.google.common.base.Throwables;
import io.kittenfs.cli.EnvironmentDefaults;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.error.KittenException;
import io.kittenfs.tls.NodeTls;
import io.kittenfs.tls.TlsFiles;
import java.io.IOException;
import java.net.SocketException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.TrustManager;
import okhttp3.HttpUrl;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * Makes clients of other S3 servers. Keys, region and authority come from AWS's usual variables
 * alone, so a client reads no profile and asks no metadata service.
 *
 * @param pace holds the bodies of requests to a rate; see {@link PacedStream}
 */
public record S3Clients(Map<String, String> environment, IntConsumer pace) {
  private static final int MAX_ATTEMPTS = 6;
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration READ_TIMEOUT = Duration.ofMinutes(2);

  /** Ends an upload to a server that no longer reads. A pack needs 5 kB/s to meet it. */
  private static final Duration ATTEMPT_TIMEOUT = Duration.ofHours(1);

  /** The region in the names of AWS, Backblaze, Wasabi and others. */
  private static final Pattern REGION_IN_HOST =
      Pattern.compile("s3[.-]([a-z]{2}-[a-z-]+-?[0-9]+)\\..+");

  S3Client connect(HttpUrl endpoint) throws CommandFailure {
    return connect(endpoint, List.of());
  }

  /** A client whose requests and answers pass through these interceptors. */
  public S3Client connect(HttpUrl endpoint, List<ExecutionInterceptor> interceptors)
      throws CommandFailure {
    return S3Client.builder()
        .endpointOverride(endpoint.uri())
        .forcePathStyle(true)
        .region(Region.of(region(endpoint)))
        .credentialsProvider(StaticCredentialsProvider.create(credentials()))
        .defaultsMode(DefaultsMode.STANDARD)
        // Many servers know neither the newer checksums nor bodies in signed chunks.
        .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
        .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
        .serviceConfiguration(it -> it.chunkedEncodingEnabled(false))
        .overrideConfiguration(it ->
            it.defaultProfileFile(ProfileFile.aggregator().build())
                .executionInterceptors(interceptors)
                .apiCallAttemptTimeout(ATTEMPT_TIMEOUT)
                .retryStrategy(
                    AwsRetryStrategy.standardRetryStrategy().toBuilder()
                        .maxAttempts(MAX_ATTEMPTS)
                        // Otherwise a server that throttles many parallel requests ends all
                        // retries.
                        .circuitBreakerEnabled(false)
                        .build()))
        .httpClient(new PacedClient(http(), pace))
        .build();
  }

  /** Words the failure of a request, with its remedy. */
  public static IOException failure(S3Address address, SdkException cause) {
    if (!(cause instanceof S3Exception refusal) || refusal.awsErrorDetails() == null) {
      return new IOException(
          "No answer from %s (%s).%s"
              .formatted(address, Throwables.getRootCause(cause), hintAtTls(address, cause)),
          cause);
    }
    String code = Strings.nullToEmpty(refusal.awsErrorDetails().errorCode());
    String answer =
        "%d %s: %s"
            .formatted(
                refusal.statusCode(),
                code,
                CharMatcher.is('.')
                    .trimTrailingFrom(
                        Strings.nullToEmpty(refusal.awsErrorDetails().errorMessage())));
    if (code.equals("AccessDenied")) {
      return new AccessDeniedException(address.toString(), null, answer);
    }
    String hint =
        switch (code) {
          case "AuthorizationHeaderMalformed", "PermanentRedirect" ->
              " Name the bucket's region in AWS_REGION, and its own endpoint in the address.";
          case "InvalidAccessKeyId", "SignatureDoesNotMatch" ->
              " Check AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.";
          default -> "";
        };
    return new IOException("%s answers %s.%s".formatted(address, answer, hint), cause);
  }

  private static String hintAtTls(S3Address address, SdkException failure) {
    List<Throwable> causes = Throwables.getCausalChain(failure);
    if (causes.stream().anyMatch(SSLHandshakeException.class::isInstance)) {
      return " If it has its own authority, name that in AWS_CA_BUNDLE.";
    }
    // A server with TLS closes the connection. The subclasses mean that there was none.
    return !address.endpoint().isHttps() && causes.getLast().getClass() == SocketException.class
        ? " If it uses TLS, write https://."
        : "";
  }

  private Optional<String> variable(String name) {
    return EnvironmentDefaults.read(environment, name);
  }

  private String region(HttpUrl endpoint) {
    Matcher host = REGION_IN_HOST.matcher(endpoint.host());
    return variable("AWS_REGION")
        .or(() -> variable("AWS_DEFAULT_REGION"))
        .orElse(host.matches() ? host.group(1) : "us-east-1");
  }

  private AwsCredentials credentials() throws CommandFailure {
    Optional<String> id = variable("AWS_ACCESS_KEY_ID");
    Optional<String> secret = variable("AWS_SECRET_ACCESS_KEY");
    if (id.isEmpty() || secret.isEmpty()) {
      throw new CommandFailure(
          "Set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY to the keys for the S3 server.",
          CommandFailure.USAGE);
    }
    return variable("AWS_SESSION_TOKEN")
        .<AwsCredentials>map(token -> AwsSessionCredentials.create(id.get(), secret.get(), token))
        .orElseGet(() -> AwsBasicCredentials.create(id.get(), secret.get()));
  }

  private SdkHttpClient http() throws CommandFailure {
    UrlConnectionHttpClient.Builder http =
        UrlConnectionHttpClient.builder()
            .connectionTimeout(CONNECT_TIMEOUT)
            .socketTimeout(READ_TIMEOUT);
    Optional<Path> authorities = variable("AWS_CA_BUNDLE").map(Path::of);
    if (authorities.isPresent()) {
      try (NodeTls tls = new NodeTls(new TlsFiles(Optional.empty(), authorities))) {
        TrustManager[] trust = {tls.trustManager()};
        http.tlsTrustManagersProvider(() -> trust);
      } catch (KittenException e) {
        throw new CommandFailure("AWS_CA_BUNDLE: " + e.getMessage(), CommandFailure.USAGE);
      }
    }
    return http.build();
  }

  /** Paces a body here, because the library also reads it to compute its hash. */
  private record PacedClient(SdkHttpClient client, IntConsumer pace) implements SdkHttpClient {
    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
      HttpExecuteRequest.Builder paced =
          HttpExecuteRequest.builder().request(request.httpRequest());
      request
          .contentStreamProvider()
          .ifPresent(
              body -> paced.contentStreamProvider(() -> new PacedStream(body.newStream(), pace)));
      return client.prepareRequest(paced.build());
    }

    @Override
    public void close() {
      client.close();
    }
  }
}
