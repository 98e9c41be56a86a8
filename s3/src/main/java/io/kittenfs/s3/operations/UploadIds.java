package io.kittenfs.s3.operations;

import com.google.common.hash.Hashing;
import com.google.common.io.BaseEncoding;
import io.kittenfs.access.Credential;
import io.kittenfs.s3.protocol.S3Request;
import io.kittenfs.s3.protocol.Signer;
import java.nio.charset.StandardCharsets;
import java.util.random.RandomGenerator;

/**
 * The ids of uploads: 32 hex digits. The last twelve tell which token began the upload, so no node
 * has to store or read that. An id without {@link #OWNER_MARKER}, as in a cluster without a secret,
 * is random throughout.
 */
public final class UploadIds {
  private static final int BYTES = 16;
  private static final int RANDOM_DIGITS = 20;

  /**
   * A fixed marker after the random digits. It shows that the remaining digits are a hash of the
   * token.
   */
  private static final String OWNER_MARKER = "70ce40";

  private UploadIds() {}

  /** The id for an upload that this signer begins. */
  public static String next(RandomGenerator random, Signer signer) {
    byte[] bytes = new byte[BYTES];
    random.nextBytes(bytes);
    String id = BaseEncoding.base16().lowerCase().encode(bytes);
    return signer.token().map(token -> withOwner(id, token)).orElse(id);
  }

  /** The id that a request names; empty text for none. */
  public static String fromRequest(S3Request request) {
    return request.parameters().text("uploadId");
  }

  /** Whether a text has the form of an id. */
  public static boolean isValid(String id) {
    return id.matches("[0-9a-f]{32}");
  }

  /** Whether an id shows that another token began its upload. */
  public static boolean belongsToAnother(String id, Credential token) {
    return isValid(id)
        && id.startsWith(OWNER_MARKER, RANDOM_DIGITS)
        && !id.equals(withOwner(id, token));
  }

  private static String withOwner(String id, Credential token) {
    String start = id.substring(0, RANDOM_DIGITS) + OWNER_MARKER;
    return (start + Hashing.sha256().hashString(start + token.id(), StandardCharsets.UTF_8))
        .substring(0, id.length());
  }
}
