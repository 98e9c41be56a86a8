package io.kittenfs.access;

import com.google.common.base.CharMatcher;
import com.google.common.collect.ImmutableList;
import java.util.List;
import java.util.Optional;

/**
 * The lines for a POSIX shell that let a program use a new token. The command line and the console
 * show the same lines.
 *
 * @param endpoint the URL of a node, without a final slash
 * @param caFile where the client has the certificate of the authority; may begin with {@code ~/}
 * @param prefixes of the token; empty for all keys
 */
public record ClientSetup(
    String endpoint,
    Optional<String> caFile,
    String token,
    String accessKey,
    String secretKey,
    List<String> prefixes) {
  /** The client programs for which this class can write setup commands. */
  public static final ImmutableList<String> PROGRAMS =
      ImmutableList.of("restic", "rclone", "aws", "mc", "kittenfs");

  /**
   * The shell lines that configure one of the {@link #PROGRAMS}. The last line is a shell comment
   * with an example command to try.
   */
  public String scriptFor(String program) {
    // A token for all buckets gets an example that lists them, because none may exist yet.
    String place = prefixes.isEmpty() ? "" : prefixes.get(0);
    String keys =
        export("AWS_ACCESS_KEY_ID", accessKey)
            + export("AWS_SECRET_ACCESS_KEY", secretKey)
            + export("AWS_DEFAULT_REGION", "us-east-1");
    // The examples repeat the variables that some versions of restic and aws do not read.
    return switch (program) {
      case "restic" ->
          keys
              + export(
                  "RESTIC_REPOSITORY",
                  "s3:" + endpoint + "/" + (place.isEmpty() ? "backups/" : place))
              + withCa("export RESTIC_CACERT=%s\n")
              + example("restic" + withCa(" --cacert %s") + " init");
      case "aws" ->
          keys
              + export("AWS_ENDPOINT_URL", endpoint)
              + withCa("export AWS_CA_BUNDLE=%s\n")
              + example(
                  "aws --endpoint-url "
                      + quote(endpoint)
                      + " s3 ls"
                      + (place.isEmpty() ? "" : " " + quote("s3://" + place)));
      case "rclone" ->
          "rclone config create kittenfs s3 provider=Other region=us-east-1 endpoint="
              + quote(endpoint)
              + " access_key_id="
              + quote(accessKey)
              + " secret_access_key="
              + quote(secretKey)
              + "\n"
              + withCa("export RCLONE_CA_CERT=%s\n")
              + example(
                  (place.isEmpty() ? "rclone lsd " : "rclone ls ") + quote("kittenfs:" + place));
      case "mc" ->
          withCa("mkdir -p ~/.mc/certs/CAs && cp %s ~/.mc/certs/CAs/kittenfs.pem\n")
              + "mc alias set --api S3v4 kittenfs "
              + quote(endpoint)
              + " "
              + quote(accessKey)
              + " "
              + quote(secretKey)
              + "\n"
              + example("mc ls " + quote("kittenfs/" + place));
      case "kittenfs" ->
          export("KITTEN_URL", endpoint)
              + export("KITTEN_TOKEN", token)
              + withCa("export KITTEN_TLS_CA=%s\n")
              + example("kittenfs ls " + quote("kv:" + place));
      default -> throw new IllegalArgumentException(program);
    };
  }

  private String withCa(String template) {
    return caFile
        .map(file ->
            template.replace(
                "%s", file.startsWith("~/") ? "~/" + quote(file.substring(2)) : quote(file)))
        .orElse("");
  }

  private static String export(String name, String value) {
    return "export " + name + "=" + quote(value) + "\n";
  }

  /**
   * A shell comment with an example command. Control characters are replaced, because a line end in
   * a prefix would end the comment.
   */
  private static String example(String command) {
    return "# Then: " + CharMatcher.javaIsoControl().replaceFrom(command, '?') + "\n";
  }

  private static String quote(String word) {
    return word.matches("[A-Za-z0-9_./:@+-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
