import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.time.Instant;

/**
 * Turns lines such as "GET 127.0.0.1:9000 /bucket/key" into the same with a signed path. Arguments:
 * access key, secret key.
 */
public final class Presign {
  private Presign() {}

  public static void main(String[] keys) {
    new BufferedReader(new InputStreamReader(System.in, UTF_8))
        .lines()
        .forEach(line -> System.out.println(line + "?" + query(line.split(" ", 3), "", keys)));
  }

  /**
   * The signed query of a request.
   *
   * @param request its method, host and path
   * @param more further parameters, encoded and sorted, each after an ampersand
   */
  static String query(String[] request, String more, String[] keys) {
    String now = Instant.now().toString().replaceAll("[-:]|\\.\\d+", "");
    String scope = now.substring(0, 8) + "/us-east-1/s3/aws4_request";
    String query =
        "X-Amz-Algorithm=AWS4-HMAC-SHA256&X-Amz-Credential="
            + (keys[0] + "/" + scope).replace("/", "%2F")
            + "&X-Amz-Date="
            + now
            + "&X-Amz-Expires=86400&X-Amz-SignedHeaders=host"
            + more;
    String canonical =
        String.join(
            "\n",
            request[0],
            request[2],
            query,
            "host:" + request[1],
            "",
            "host",
            "UNSIGNED-PAYLOAD");
    byte[] key = ("AWS4" + keys[1]).getBytes(UTF_8);
    for (String part : scope.split("/", -1)) {
      key = Hashing.hmacSha256(key).hashString(part, UTF_8).asBytes();
    }
    String text =
        "AWS4-HMAC-SHA256\n"
            + now
            + "\n"
            + scope
            + "\n"
            + Hashing.sha256().hashString(canonical, UTF_8);
    return query + "&X-Amz-Signature=" + Hashing.hmacSha256(key).hashString(text, UTF_8);
  }
}
