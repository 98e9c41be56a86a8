package io.kittenfs.cli;

import com.google.common.net.InternetDomainName;
import io.kittenfs.access.ChosenKeys;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.settings.S3Settings;
import io.kittenfs.model.BucketName;
import io.kittenfs.model.bucket.LockRule;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The flags and variables for S3 that every node has. A picocli mixin. */
public final class S3Options {
  /**
   * The variable with the access key of the root user. It has no flag, because other users of the
   * machine can see flags.
   */
  public static final String ROOT_USER_VARIABLE = "KITTEN_ROOT_USER";

  /** The variable with the secret key of the root user. */
  public static final String ROOT_PASSWORD_VARIABLE = "KITTEN_ROOT_PASSWORD";

  /** The variable that is {@code true} for the nodes of {@code serve --minio}. */
  public static final String MINIO_MODE_VARIABLE = "KITTEN_MINIO";

  @Option(
      names = "--s3-domain",
      paramLabel = "NAME",
      split = ",",
      description = "Take the bucket from host names such as BUCKET.NAME. [KITTEN_S3_DOMAIN]")
  private List<String> domains;

  @Option(
      names = "--strict-buckets",
      arity = "0..1",
      fallbackValue = "true",
      paramLabel = "true|false",
      description = "S3 answers 404 for a bucket that was not created. [KITTEN_STRICT_BUCKETS]")
  private Boolean strictBuckets;

  @Option(
      names = "--buckets",
      paramLabel = "NAME",
      split = ",",
      description = "Buckets that exist without being created. [KITTEN_BUCKETS]")
  private List<String> buckets;

  @Option(
      names = "--max-retention",
      paramLabel = "TIME",
      converter = TimeSpan.class,
      description =
          "The longest time for which a version can be locked; 400d by default. Give all servers the same. [KITTEN_MAX_RETENTION]")
  private Duration maxRetention;

  @Option(
      names = "--encrypted-disk",
      arity = "0..1",
      fallbackValue = "true",
      paramLabel = "true|false",
      description =
          "States that the data directory is on an encrypted file system. If all servers say so, S3 accepts and returns AES256. [KITTEN_ENCRYPTED_DISK]")
  private Boolean encryptedDisk;

  @Mixin private OpenIdOptions openId = new OpenIdOptions();
  @Mixin private WebhookOptions webhooks = new WebhookOptions();

  private static List<String> stripped(List<String> names) {
    return names == null ? List.of() : names.stream().map(String::strip).toList();
  }

  /** The settings for S3. Throws a {@link KittenException} that names a wrong flag or variable. */
  S3Settings settings(Map<String, String> environment) {
    for (String domain : stripped(domains)) {
      if (!InternetDomainName.isValid(domain)) {
        throw KittenException.invalid(
            "--s3-domain needs a name such as s3.example.com, without a scheme or a port, not '"
                + domain
                + "'.");
      }
    }
    for (String bucket : stripped(buckets)) {
      if (!BucketName.isValid(bucket)) {
        throw KittenException.invalid(
            "--buckets cannot have '" + bucket + "'. " + BucketName.NAMING_RULE_MESSAGE + ".");
      }
    }
    return new S3Settings(
        stripped(domains),
        Boolean.TRUE.equals(strictBuckets),
        stripped(buckets),
        rootUserKeys(environment),
        isLikeMinio(environment),
        Objects.requireNonNullElse(maxRetention, LockRule.DEFAULT_MAX_RETENTION),
        Boolean.TRUE.equals(encryptedDisk),
        openId.settings(environment),
        webhooks.targets(environment));
  }

  static boolean isLikeMinio(Map<String, String> environment) {
    return EnvironmentDefaults.read(environment, MINIO_MODE_VARIABLE)
        .filter(Boolean::parseBoolean)
        .isPresent();
  }

  /**
   * The keys of the root user, if there is one. Throws a {@link KittenException} if they are wrong.
   */
  public static Optional<ChosenKeys> rootUserKeys(Map<String, String> environment) {
    Optional<String> user = EnvironmentDefaults.read(environment, ROOT_USER_VARIABLE);
    Optional<String> password = EnvironmentDefaults.read(environment, ROOT_PASSWORD_VARIABLE);
    if (user.isPresent() != password.isPresent()) {
      throw KittenException.invalid(
          "Set both " + ROOT_USER_VARIABLE + " and " + ROOT_PASSWORD_VARIABLE + ", or neither.");
    }
    try {
      return user.map(name -> new ChosenKeys(name, password.get()));
    } catch (KittenException e) {
      throw KittenException.invalid(
          "The root user's name is an access key, and the password a secret key. "
              + e.getMessage());
    }
  }
}
