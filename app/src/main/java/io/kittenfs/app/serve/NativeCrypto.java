package io.kittenfs.app.serve;

import com.amazon.corretto.crypto.provider.AmazonCorrettoCryptoProvider;
import io.kittenfs.files.Directories;
import java.io.IOException;
import java.nio.file.Path;
import java.security.Provider;
import java.security.Security;
import java.util.List;
import org.slf4j.LoggerFactory;

/**
 * Takes AES-GCM, ECDSA and MD5 from a native library. Java's own implementations are slow until its
 * optimizing compiler has compiled them, which takes minutes under load. SHA-256 stays with Java,
 * which is faster for short inputs.
 */
final class NativeCrypto extends Provider {
  private static final long serialVersionUID = 1L;
  private static final String TEMPORARY_DIRECTORY = "com.amazon.corretto.crypto.provider.tmpdir";
  private static final List<String> ALGORITHMS =
      List.of("AES/GCM/NoPadding", "SHA256withECDSA", "MD5");

  private NativeCrypto() {
    super("KittenFS", "1", "a part of Amazon Corretto Crypto Provider");
  }

  /**
   * Lets this process use the library, if there is one for its platform and it loads.
   *
   * @param directory where the library is unpacked for a moment; containers may have no other that
   *     is writable
   */
  static void install(Path directory) throws IOException {
    if (!System.getProperty("os.name").equals("Linux")
        || !System.getProperty("os.arch").equals("amd64")) {
      return;
    }
    Directories.create(directory);
    System.getProperties().putIfAbsent(TEMPORARY_DIRECTORY, directory.toString());
    Throwable failure = AmazonCorrettoCryptoProvider.INSTANCE.getLoadingError();
    if (failure == null) {
      Security.insertProviderAt(new NativeCrypto(), 1);
    } else {
      LoggerFactory.getLogger(NativeCrypto.class)
          .info(
              "TLS uses the slower ciphers of Java, because the native ones do not load: {}",
              failure.toString());
    }
  }

  @Override
  public Service getService(String type, String algorithm) {
    return ALGORITHMS.stream().anyMatch(algorithm::equalsIgnoreCase)
        ? AmazonCorrettoCryptoProvider.INSTANCE.getService(type, algorithm)
        : null;
  }
}
