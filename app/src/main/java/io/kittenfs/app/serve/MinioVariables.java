package io.kittenfs.app.serve;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableMap;
import io.kittenfs.cli.EnvironmentDefaults;
import io.kittenfs.cli.S3Options;
import io.kittenfs.cli.WebhookOptions;
import io.kittenfs.error.KittenException;
import io.kittenfs.files.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Translates the variables of MinIO into those of KittenFS, which win where both are set. */
final class MinioVariables {
  /** MinIO's default port. */
  static final int PORT = 9000;

  private static final String BUCKETS_VARIABLE = "KITTEN_BUCKETS";

  /**
   * The variables that turn on a security feature of MinIO that KittenFS lacks, each with a regular
   * expression for the values that leave the feature off.
   */
  private static final ImmutableMap<String, String> UNSUPPORTED_PROTECTIONS =
      ImmutableMap.of(
          "MINIO_KMS_AUTO_ENCRYPTION",
          "off|false|0",
          "MINIO_API_CORS_ALLOW_ORIGIN",
          "\\*",
          "MINIO_API_ROOT_ACCESS",
          "on|true|1");

  /**
   * For each variable of KittenFS, the variables of MinIO that can set it, the preferred one first.
   */
  private static final Map<String, List<String>> MINIO_NAMES_BY_VARIABLE =
      Map.of(
          S3Options.ROOT_USER_VARIABLE,
          List.of("MINIO_ROOT_USER", "MINIO_ACCESS_KEY"),
          S3Options.ROOT_PASSWORD_VARIABLE,
          List.of("MINIO_ROOT_PASSWORD", "MINIO_SECRET_KEY"),
          "KITTEN_S3_DOMAIN",
          List.of("MINIO_DOMAIN"),
          BUCKETS_VARIABLE,
          List.of("MINIO_DEFAULT_BUCKETS"));

  private static final String OPENID_PREFIX = "MINIO_IDENTITY_OPENID_";

  /**
   * The suffixes of MinIO's variables for OpenID, each with the suffix of the variable of KittenFS.
   */
  private static final ImmutableMap<String, String> OPENID_SUFFIXES =
      ImmutableMap.of(
          "CONFIG_URL",
          "ISSUER",
          "CLIENT_ID",
          "CLIENT_ID",
          "CLIENT_SECRET",
          "CLIENT_SECRET",
          "CLAIM_NAME",
          "CLAIM",
          "SCOPES",
          "SCOPES");

  private static final String WEBHOOK_PREFIX = "MINIO_NOTIFY_WEBHOOK_";

  /**
   * Matches the known variables for webhooks. Those for MinIO's event queue are accepted but
   * unused, because KittenFS reads undelivered events from its change feed.
   */
  private static final Pattern WEBHOOK_VARIABLE =
      Pattern.compile(
          WEBHOOK_PREFIX + "(ENABLE|ENDPOINT|AUTH_TOKEN|QUEUE_DIR|QUEUE_LIMIT|COMMENT)(_.+)?");

  private static final String FILE_SUFFIX = "_FILE";

  /** MinIO looks here first for the file of a variable. */
  private static final String SECRETS_DIRECTORY = "/run/secrets";

  private MinioVariables() {}

  /**
   * The variables that {@code --minio} adds to an environment.
   *
   * @throws KittenException if the environment has no root user
   */
  static Map<String, String> translate(
      Map<String, String> environment, Path directory, Consumer<String> warnings) {
    Map<String, String> added = new HashMap<>(Map.of("KITTEN_STRICT_BUCKETS", "true"));
    MINIO_NAMES_BY_VARIABLE.forEach(
        (ours, theirs) -> read(environment, theirs).ifPresent(value -> added.put(ours, value)));
    if (hasProvider(environment)) {
      if (EnvironmentDefaults.read(environment, "KITTEN_OIDC_GROUPS").isEmpty()) {
        added.put("KITTEN_OIDC_CLAIM", "policy");
      }
      OPENID_SUFFIXES.forEach((theirs, ours) ->
          read(environment, OPENID_PREFIX + theirs)
              .ifPresent(value -> added.put("KITTEN_OIDC_" + ours, value)));
    }
    added.putAll(webhooks(environment));
    added.keySet().removeIf(name -> EnvironmentDefaults.read(environment, name).isPresent());
    if (Stream.of(S3Options.ROOT_USER_VARIABLE, S3Options.ROOT_PASSWORD_VARIABLE)
        .anyMatch(name ->
            !added.containsKey(name) && EnvironmentDefaults.read(environment, name).isEmpty())) {
      throw KittenException.invalid(
          "--minio needs MINIO_ROOT_USER and MINIO_ROOT_PASSWORD. There is no default password.");
    }
    String named =
        EnvironmentDefaults.read(environment, BUCKETS_VARIABLE)
            .orElseGet(() -> bucketNames(added.getOrDefault(BUCKETS_VARIABLE, "")));
    added.put(
        BUCKETS_VARIABLE,
        Stream.concat(Stream.of(named), ForeignData.emptyBuckets(directory))
            .filter(it -> !it.isEmpty())
            .collect(Collectors.joining(",")));
    List<String> ignored =
        environment.keySet().stream()
            .filter(name ->
                name.startsWith("MINIO_")
                    && !isKnown(name)
                    && !(hasProvider(environment)
                        && OPENID_SUFFIXES.containsKey(name.replace(OPENID_PREFIX, ""))))
            .sorted()
            .toList();
    if (!ignored.isEmpty()) {
      warnings.accept(
          "Warning: these variables have no effect: " + String.join(", ", ignored) + ".");
    }
    return added;
  }

  /**
   * The variables for MinIO's enabled webhooks. A target without a name at the end of its variables
   * is called {@code _}.
   */
  private static Map<String, String> webhooks(Map<String, String> environment) {
    Map<String, String> added = new HashMap<>();
    String enable = WEBHOOK_PREFIX + "ENABLE";
    for (String variable : new TreeSet<>(environment.keySet())) {
      if (variable.matches(enable + "(_.+)?")
          && environment.get(variable).strip().matches("(?i)on|true|t|1|enabled")) {
        String end = variable.substring(enable.length());
        String name = end.isEmpty() ? "_" : end.substring(1);
        String url =
            EnvironmentDefaults.read(environment, WEBHOOK_PREFIX + "ENDPOINT" + end)
                .filter(it -> it.matches("https?://.+"))
                .orElseThrow(() ->
                    KittenException.invalid(
                        variable + " needs a URL in " + WEBHOOK_PREFIX + "ENDPOINT" + end + "."));
        added.merge("KITTEN_WEBHOOK", name + "=" + url, (others, one) -> others + "," + one);
        EnvironmentDefaults.read(environment, WEBHOOK_PREFIX + "AUTH_TOKEN" + end)
            .ifPresent(token -> added.put(WebhookOptions.TOKEN_VARIABLE_PREFIX + name, token));
      }
    }
    return added;
  }

  /**
   * Whether the variables name an OpenID provider that KittenFS can use. With a role or a claim
   * prefix, MinIO takes the policies from elsewhere than the claim.
   */
  private static boolean hasProvider(Map<String, String> environment) {
    return Stream.of("CONFIG_URL", "CLIENT_ID")
            .allMatch(name -> read(environment, OPENID_PREFIX + name).isPresent())
        && Stream.of("ROLE_POLICY", "CLAIM_PREFIX")
            .allMatch(name -> read(environment, OPENID_PREFIX + name).isEmpty())
        && !read(environment, OPENID_PREFIX + "ENABLE").orElse("").matches("(?i)off|false|0");
  }

  /**
   * Converts {@code MINIO_DEFAULT_BUCKETS} of Bitnami's MinIO image to bucket names separated by
   * commas. There, a policy may follow each name; any but {@code none} and {@code private} is
   * refused.
   */
  private static String bucketNames(String list) {
    String names = list.replaceAll("[;,\\s]+", ",").replaceAll(":(none|private)\\b", "");
    if (names.contains(":")) {
      throw KittenException.invalid(
          "MINIO_DEFAULT_BUCKETS takes only names here. Remove the policies from it, and after the"
              + " start run kittenfs public kv:BUCKET/ --list for each bucket that anybody may read.");
    }
    return names;
  }

  /** Refuses variables that ask for protection which the store would not have. */
  static void refuseUnsupportedProtections(Map<String, String> environment) {
    UNSUPPORTED_PROTECTIONS.forEach((name, harmless) -> {
      if (EnvironmentDefaults.read(environment, name)
          .filter(value -> !Ascii.toLowerCase(value).matches(harmless))
          .isPresent()) {
        throw KittenException.invalid(
            name
                + " asks for protection that KittenFS lacks. Get it from an encrypted disk or a proxy,"
                + " and remove the variable. Nothing was changed.");
      }
    });
  }

  private static boolean isKnown(String variable) {
    return WEBHOOK_VARIABLE.matcher(variable).matches()
        || MINIO_NAMES_BY_VARIABLE.values().stream()
            .flatMap(List::stream)
            .anyMatch(name -> variable.equals(name) || variable.equals(name + FILE_SUFFIX));
  }

  private static Optional<String> read(Map<String, String> environment, String name) {
    return read(environment, List.of(name));
  }

  /**
   * The value of the first of these variables that has one. As in MinIO, any file wins over any
   * plain variable, unless the file is empty or does not exist.
   *
   * @throws KittenException if a file cannot be read, or is missing and nothing replaces it
   */
  private static Optional<String> read(Map<String, String> environment, List<String> names) {
    Optional<String> missing = Optional.empty();
    for (String name : names) {
      Optional<String> file = EnvironmentDefaults.read(environment, name + FILE_SUFFIX);
      if (file.isEmpty()) {
        continue;
      }
      String subject = name + FILE_SUFFIX + " names " + file.get();
      Path secret = Path.of(SECRETS_DIRECTORY, file.get());
      try {
        String text =
            TextFile.readValue(Files.isRegularFile(secret) ? secret : Path.of(file.get()));
        if (!text.isEmpty()) {
          return Optional.of(text);
        }
      } catch (NoSuchFileException e) {
        missing =
            missing.or(() ->
                Optional.of(subject + ", which does not exist. Create it, or set " + name + "."));
      } catch (IOException e) {
        throw KittenException.invalid(subject + ", which cannot be read.");
      }
    }
    Optional<String> plain =
        names.stream()
            .flatMap(it -> EnvironmentDefaults.read(environment, it).stream())
            .findFirst();
    if (plain.isEmpty() && missing.isPresent()) {
      throw KittenException.invalid(missing.get());
    }
    return plain;
  }
}
