package io.kittenfs.app.home;

import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;
import com.google.common.io.BaseEncoding;
import com.google.common.net.InetAddresses;
import com.google.common.primitives.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPrivateKeySpec;
import java.security.spec.ECPublicKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Date;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** The certificate authority that signs the TLS certificates of a cluster's nodes. Immutable. */
final class Authority {
  /** Name of the file that stores the authority, unless it is derived from a secret. */
  static final String FILE = "authority.p12";

  /** Anyone with this file can issue certificates, so a secret password would add nothing. */
  private static final char[] PASSWORD = "kittenfs".toCharArray();

  private static final String ALIAS = "authority";
  private static final String CURVE = "secp256r1";
  private static final X500Name AUTHORITY_SUBJECT = new X500Name("CN=KittenFS authority");
  private static final Set<ASN1ObjectIdentifier> CRITICAL_EXTENSIONS =
      Set.of(Extension.basicConstraints, Extension.keyUsage);
  private static final X500Name NODE_SUBJECT = new X500Name("CN=KittenFS node");

  /** The longest validity that all clients accept. */
  private static final Duration NODE_VALIDITY = Duration.ofDays(825);

  /** How long before its issue a certificate becomes valid, for clocks that are behind. */
  private static final Duration BACKDATING = Duration.ofDays(1);

  private static final Instant AUTHORITY_VALID_FROM = Instant.parse("2025-01-01T00:00:00Z");
  private static final Duration AUTHORITY_VALIDITY = Duration.ofDays(36_500);

  private final PrivateKey key;
  private final X509Certificate certificate;
  private final SecureRandom random;

  private Authority(PrivateKey key, X509Certificate certificate, SecureRandom random) {
    this.key = key;
    this.certificate = certificate;
    this.random = random;
  }

  /** The authority in a PKCS #12 file, which is created if missing. */
  static Authority loadOrCreate(Path file, SecureRandom random)
      throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    if (Files.exists(file)) {
      try (var stored = Files.newInputStream(file)) {
        store.load(stored, PASSWORD);
      }
      return new Authority(
          (PrivateKey) store.getKey(ALIAS, PASSWORD),
          (X509Certificate) store.getCertificate(ALIAS),
          random);
    }
    Authority created = of(newKeys(random), random);
    store.load(null, PASSWORD);
    store.setKeyEntry(ALIAS, created.key, PASSWORD, new X509Certificate[] {created.certificate});
    ByteArrayOutputStream stored = new ByteArrayOutputStream();
    store.store(stored, PASSWORD);
    PrivateFile.write(file, stored.toByteArray());
    return created;
  }

  /**
   * The authority derived from the secret of a cluster. Each node can sign its own certificate,
   * because the secret gives full access anyway.
   */
  static Authority of(String secret, SecureRandom random) throws GeneralSecurityException {
    HashFunction hmac = Hashing.hmacSha256(secret.getBytes(StandardCharsets.UTF_8));
    byte[] seed =
        Bytes.concat(
            hmac.hashString("authority 1", StandardCharsets.UTF_8).asBytes(),
            hmac.hashString("authority 2", StandardCharsets.UTF_8).asBytes());
    AlgorithmParameters curve = AlgorithmParameters.getInstance("EC");
    curve.init(new ECGenParameterSpec(CURVE));
    ECParameterSpec parameters = curve.getParameterSpec(ECParameterSpec.class);
    BigInteger number =
        new BigInteger(1, seed)
            .mod(parameters.getOrder().subtract(BigInteger.ONE))
            .add(BigInteger.ONE);
    var point = CustomNamedCurves.getByName(CURVE).getG().multiply(number).normalize();
    KeyFactory keys = KeyFactory.getInstance("EC");
    PublicKey open =
        keys.generatePublic(
            new ECPublicKeySpec(
                new ECPoint(
                    point.getAffineXCoord().toBigInteger(), point.getAffineYCoord().toBigInteger()),
                parameters));
    return of(
        new KeyPair(open, keys.generatePrivate(new ECPrivateKeySpec(number, parameters))), random);
  }

  private static Authority of(KeyPair keys, SecureRandom random) throws GeneralSecurityException {
    return new Authority(
        keys.getPrivate(),
        sign(
            new JcaX509v3CertificateBuilder(
                AUTHORITY_SUBJECT,
                BigInteger.ONE,
                Date.from(AUTHORITY_VALID_FROM),
                Date.from(AUTHORITY_VALID_FROM.plus(AUTHORITY_VALIDITY)),
                AUTHORITY_SUBJECT,
                keys.getPublic()),
            Map.of(
                Extension.basicConstraints, new BasicConstraints(0),
                Extension.keyUsage, new KeyUsage(KeyUsage.keyCertSign)),
            keys.getPublic(),
            keys),
        random);
  }

  private static KeyPair newKeys(SecureRandom random) throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(new ECGenParameterSpec(CURVE), random);
    return generator.generateKeyPair();
  }

  /**
   * Signs a new certificate, and writes {@code cert.pem}, {@code key.pem} and, with the certificate
   * of this authority, {@code ca.pem}.
   *
   * @param hostNames host names and IP addresses of the node
   */
  void issueCertificate(Path directory, Collection<String> hostNames)
      throws IOException, GeneralSecurityException {
    issueCertificate(directory, hostNames, Instant.now());
  }

  /** Signs and writes a new certificate as of this time. */
  void issueCertificate(Path directory, Collection<String> hostNames, Instant now)
      throws IOException, GeneralSecurityException {
    KeyPair node = newKeys(random);
    Instant begin = now.minus(BACKDATING);
    X509Certificate signed =
        sign(
            new JcaX509v3CertificateBuilder(
                certificate,
                new BigInteger(Long.SIZE, random),
                Date.from(begin),
                Date.from(begin.plus(NODE_VALIDITY)),
                NODE_SUBJECT,
                node.getPublic()),
            Map.of(
                Extension.subjectAlternativeName,
                new GeneralNames(
                    hostNames.stream().map(Authority::generalName).toArray(GeneralName[]::new)),
                Extension.extendedKeyUsage,
                new ExtendedKeyUsage(
                    new KeyPurposeId[] {
                      KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth
                    })),
            node.getPublic(),
            new KeyPair(certificate.getPublicKey(), key));
    PrivateFile.write(
        directory.resolve("key.pem"), pem("PRIVATE KEY", node.getPrivate().getEncoded()));
    PrivateFile.write(directory.resolve("cert.pem"), pem("CERTIFICATE", signed.getEncoded()));
    PrivateFile.write(directory.resolve("ca.pem"), pem("CERTIFICATE", certificate.getEncoded()));
  }

  private static GeneralName generalName(String name) {
    return new GeneralName(
        InetAddresses.isInetAddress(name) ? GeneralName.iPAddress : GeneralName.dNSName, name);
  }

  private static X509Certificate sign(
      X509v3CertificateBuilder certificate,
      Map<ASN1ObjectIdentifier, ASN1Encodable> extensions,
      PublicKey subject,
      KeyPair issuer)
      throws GeneralSecurityException {
    try {
      for (var extension : extensions.entrySet()) {
        boolean isCritical = CRITICAL_EXTENSIONS.contains(extension.getKey());
        certificate.addExtension(extension.getKey(), isCritical, extension.getValue());
      }
      JcaX509ExtensionUtils identifiers = new JcaX509ExtensionUtils();
      certificate.addExtension(
          Extension.subjectKeyIdentifier, false, identifiers.createSubjectKeyIdentifier(subject));
      certificate.addExtension(
          Extension.authorityKeyIdentifier,
          false,
          identifiers.createAuthorityKeyIdentifier(issuer.getPublic()));
      return new JcaX509CertificateConverter()
          .getCertificate(
              certificate.build(
                  new JcaContentSignerBuilder("SHA256withECDSA").build(issuer.getPrivate())));
    } catch (IOException | OperatorCreationException e) {
      throw new GeneralSecurityException("Cannot sign a certificate", e);
    }
  }

  private static byte[] pem(String type, byte[] content) {
    String lines = BaseEncoding.base64().withSeparator("\n", 64).encode(content);
    return String.format(
            Locale.ROOT, "-----BEGIN %1$s-----%n%2$s%n-----END %1$s-----%n", type, lines)
        .getBytes(StandardCharsets.US_ASCII);
  }
}
