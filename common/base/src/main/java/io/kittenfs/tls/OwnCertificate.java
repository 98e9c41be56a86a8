package io.kittenfs.tls;

import com.google.common.base.CharMatcher;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;
import nl.altindag.ssl.pem.util.PemUtils;
import nl.altindag.ssl.util.KeyManagerUtils;
import okhttp3.internal.tls.OkHostnameVerifier;

/** The certificate and key of a node, from the current content of its files. Thread-safe. */
final class OwnCertificate {
  private static final byte[] SAMPLE_BYTES_TO_SIGN = {1, 2, 3};

  /** OpenSSL writes the parameters of an EC key in a separate block before the key. */
  private static final Pattern PRIVATE_KEY =
      Pattern.compile("(?s)-----BEGIN ([A-Z ]*PRIVATE KEY)-----.*?-----END \\1-----");

  private static final String KEY_MISMATCH_MESSAGE = "the key does not belong to the certificate";

  /** Follows the files; created when they are first read. */
  private volatile X509ExtendedKeyManager keyManager;

  /**
   * Created again with the files, so that a handshake never combines an old certificate with a new
   * key.
   */
  private volatile SSLContext context;

  private volatile List<X509Certificate> certificates = List.of();

  /**
   * Replaces the certificate and its key.
   *
   * @param certificateAndKeyPem the certificate with the chain to its authority, then the key, in
   *     PEM format
   */
  void load(List<String> certificateAndKeyPem) throws GeneralSecurityException {
    Certificate[] chain =
        PemUtils.parseCertificate(certificateAndKeyPem.get(0)).toArray(new Certificate[0]);
    PrivateKey key = privateKey(certificateAndKeyPem.get(1), chain[0].getPublicKey());
    X509ExtendedKeyManager fresh = KeyManagerUtils.createKeyManager(key, chain);
    SSLContext next = SSLContext.getInstance("TLS");
    // Clients need no certificate. Without this empty list, Java would load its own authorities.
    next.init(new KeyManager[] {fresh}, new TrustManager[0], null);
    if (keyManager == null) {
      keyManager = KeyManagerUtils.createSwappableKeyManager(fresh);
    } else {
      KeyManagerUtils.swapKeyManager(keyManager, fresh);
    }
    context = next;
    certificates = Stream.of(chain).map(X509Certificate.class::cast).toList();
  }

  /** The certificate itself, followed by its chain. */
  List<X509Certificate> chain() {
    return certificates;
  }

  /**
   * Whether the certificate names this host, as clients require.
   *
   * @param host as in a URL
   */
  boolean isValidForHost(String host) {
    return OkHostnameVerifier.INSTANCE.verify(
        CharMatcher.anyOf("[]").trimFrom(host), certificates.get(0));
  }

  /**
   * Reads a key as one of Java's own, which sign faster, and checks that it matches the
   * certificate.
   */
  private static PrivateKey privateKey(String pem, PublicKey certificateKey)
      throws GeneralSecurityException {
    Matcher block = PRIVATE_KEY.matcher(pem);
    byte[] encoded = PemUtils.parsePrivateKey(block.find() ? block.group() : pem).getEncoded();
    try {
      PrivateKey key =
          KeyFactory.getInstance(certificateKey.getAlgorithm())
              .generatePrivate(new PKCS8EncodedKeySpec(encoded));
      Signature signature = Signature.getInstance(signatureAlgorithmFor(key));
      signature.initSign(key);
      signature.update(SAMPLE_BYTES_TO_SIGN);
      byte[] signed = signature.sign();
      signature.initVerify(certificateKey);
      signature.update(SAMPLE_BYTES_TO_SIGN);
      if (signature.verify(signed)) {
        return key;
      }
    } catch (InvalidKeySpecException | SignatureException e) {
      throw new GeneralSecurityException(KEY_MISMATCH_MESSAGE, e);
    }
    throw new GeneralSecurityException(KEY_MISMATCH_MESSAGE);
  }

  private static String signatureAlgorithmFor(PrivateKey key) {
    return switch (key.getAlgorithm()) {
      case "RSA" -> "SHA256withRSA";
      case "EC" -> "SHA256withECDSA";
      default -> key.getAlgorithm();
    };
  }

  /** A key manager that can be kept: it changes together with the files. */
  X509ExtendedKeyManager keyManager() {
    return keyManager;
  }

  /** The context for the next connection from a client. */
  SSLContext context() {
    return context;
  }
}
