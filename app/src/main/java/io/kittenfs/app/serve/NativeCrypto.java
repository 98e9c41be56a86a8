package io.kittenfs.app.serve;

import com.amazon.corretto.crypto.provider.AmazonCorrettoCryptoProvider;
import java.security.Provider;
import java.security.Security;
import java.util.List;

/**
 * Takes AES-GCM, ECDSA and MD5 from a native library. Those of Java are slow until its second
 * compiler has reached them, which takes minutes under load. SHA-256 stays with Java, which is
 * faster for short inputs.
 */
final class NativeCrypto extends Provider {
  private static final long serialVersionUID = 1L;
  private static final List<String> ALGORITHMS =
      List.of("AES/GCM/NoPadding", "SHA256withECDSA", "MD5");

  private NativeCrypto() {
    super("KittenFS", "1", "a part of Amazon Corretto Crypto Provider");
  }

  /** Lets this process use the library, if there is one for its platform and it loads. */
  static void install() {
    if (System.getProperty("os.name").equals("Linux")
        && System.getProperty("os.arch").equals("amd64")
        && AmazonCorrettoCryptoProvider.INSTANCE.getLoadingError() == null) {
      Security.insertProviderAt(new NativeCrypto(), 1);
    }
  }

  @Override
  public Service getService(String type, String algorithm) {
    return ALGORITHMS.stream().anyMatch(algorithm::equalsIgnoreCase)
        ? AmazonCorrettoCryptoProvider.INSTANCE.getService(type, algorithm)
        : null;
  }
}
