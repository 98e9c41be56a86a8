package io.kittenfs.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import java.util.Base64;

/** The keys of a token for S3. */
record Credentials(String accessKey, String secretKey) {
  /** The signature of version 2. */
  String signV2(String text) {
    return Base64.getEncoder()
        .encodeToString(
            Hashing.hmacSha1(secretKey.getBytes(UTF_8)).hashString(text, UTF_8).asBytes());
  }

  /** The signature of version 4. */
  String signV4(String scope, String text) {
    HashCode last = HashCode.fromBytes(("AWS4" + secretKey).getBytes(UTF_8));
    for (String part : scope.split("/", -1)) {
      last = Hashing.hmacSha256(last.asBytes()).hashString(part, UTF_8);
    }
    return Hashing.hmacSha256(last.asBytes()).hashString(text, UTF_8).toString();
  }
}
