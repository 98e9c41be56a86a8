package io.kittenfs.e2e.minio;

import com.google.common.primitives.Bytes;
import io.kittenfs.http.Reply;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import javax.crypto.Cipher;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/** Sends the calls of {@code mc admin} without starting that program. */
record AdminClient(SigningClient user) {
  private static final String PATH = "/minio/admin/v3/";
  private static final int SALT_BYTES = 32;
  private static final byte PBKDF2_WITH_AES = 2;

  Reply get(String call) {
    return send("GET", call, "");
  }

  Reply send(String method, String call, String body) {
    return user.s3(method, PATH + call, body);
  }

  /** Sends a body of at most 16 KiB, encrypted with the secret key. */
  Reply sendEncrypted(String method, String call, String body) {
    byte[] sealed = seal(body.getBytes(StandardCharsets.UTF_8));
    return user.client()
        .sendBody(
            method,
            PATH + call,
            sealed,
            user.signed(method, PATH + call, sealed, "Content-Type: application/octet-stream"));
  }

  /** A salt and a nonce of zeros, and one fragment, which is marked as the last. */
  private byte[] seal(byte[] plain) {
    byte[] salt = new byte[SALT_BYTES];
    try {
      byte[] key =
          SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
              .generateSecret(new PBEKeySpec(user.secretKey().toCharArray(), salt, 8192, 256))
              .getEncoded();
      Cipher fragment = cipher(key, 1);
      fragment.updateAAD(Bytes.concat(new byte[] {(byte) 0x80}, cipher(key, 0).doFinal()));
      return Bytes.concat(
          salt, Arrays.copyOf(new byte[] {PBKDF2_WITH_AES}, 9), fragment.doFinal(plain));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Cipher cipher(byte[] key, int fragment) throws GeneralSecurityException {
    byte[] nonce = new byte[12];
    nonce[8] = (byte) fragment;
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(
        Cipher.ENCRYPT_MODE, new SecretKeySpec(key, "AES"), new GCMParameterSpec(128, nonce));
    return cipher;
  }
}
