package io.kittenfs.commands.targets;

import com.google.common.base.CharMatcher;
import io.kittenfs.commands.CommandFailure;
import java.util.List;
import java.util.stream.Collectors;
import okhttp3.HttpUrl;

/**
 * A place on an S3 server, written as restic writes it: {@code s3:https://HOST/BUCKET/FOLDER}.
 *
 * @param bucket is empty for the whole server
 * @param folder ends in a slash, or is empty
 */
public record S3Address(HttpUrl endpoint, String bucket, String folder) {
  private static final String SCHEME = "s3:";

  /** Whether a text is meant as such an address, rightly written or not. */
  public static boolean isMeant(String text) {
    return text.regionMatches(true, 0, SCHEME, 0, SCHEME.length());
  }

  /** Reads an address that names a bucket. Without {@code http://}, it uses HTTPS. */
  public static S3Address parse(String text) throws CommandFailure {
    S3Address address = parseWithOptionalBucket(text);
    if (address.bucket.isEmpty()) {
      throw malformed();
    }
    return address;
  }

  /** As {@link #parse}, but the address may name only a server. */
  public static S3Address parseWithOptionalBucket(String text) throws CommandFailure {
    String rest = text.substring(SCHEME.length());
    HttpUrl url =
        rest.startsWith("/")
            ? null
            : HttpUrl.parse(rest.contains("://") ? rest : "https://" + rest);
    if (url != null && !(url.username().isEmpty() && url.password().isEmpty())) {
      throw new CommandFailure(
          "The address of an S3 server takes no keys. Set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.",
          CommandFailure.USAGE);
    }
    if (url == null || url.query() != null || url.fragment() != null) {
      throw malformed();
    }
    List<String> names = url.pathSegments().stream().filter(name -> !name.isEmpty()).toList();
    return new S3Address(
        url.newBuilder().encodedPath("/").build(),
        names.isEmpty() ? "" : names.getFirst(),
        names.stream().skip(1).map(name -> name + "/").collect(Collectors.joining()));
  }

  private static CommandFailure malformed() {
    return new CommandFailure(
        "Name the S3 server and a bucket, as in s3:https://s3.example.net/BUCKET/FOLDER.",
        CommandFailure.USAGE);
  }

  @Override
  public String toString() {
    return CharMatcher.is('/').trimTrailingFrom(SCHEME + endpoint + bucket + "/" + folder);
  }
}
