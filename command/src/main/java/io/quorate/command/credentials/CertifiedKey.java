package io.quorate.command.credentials;

import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECKey;
import java.security.interfaces.EdECKey;
import java.security.interfaces.RSAKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * A certificate, its issuers and its private key.
 *
 * @param chain the leaf certificate, followed by its issuers
 */
public record CertifiedKey(List<X509Certificate> chain, PrivateKey key) {

  /**
   * The message that shows whether a key matches. Java 17 fails to verify an empty one with EdDSA.
   */
  private static final byte PROBE = 1;

  public CertifiedKey {
    chain = List.copyOf(chain);
  }

  /**
   * Parses a certificate chain and a key. Rejects a certificate that is outside its validity period
   * or does not match the key.
   *
   * @param certificateName the variable or flag that names the file, for error messages
   */
  public static CertifiedKey read(
      String certificateName, String certificateText, String keyName, String keyText)
      throws UnusableFileException {
    List<X509Certificate> certificates = certificates(certificateName, certificateText);
    PrivateKey key;
    try {
      key = Pem.privateKey(keyText);
    } catch (GeneralSecurityException unusable) {
      throw new UnusableFileException(keyName + ": the file " + unusable.getMessage());
    }
    byte[] signature = sign(keyName, key);
    X509Certificate leaf =
        certificates.stream()
            .filter(certificate -> matches(certificate, key, signature))
            .findFirst()
            .orElseThrow(
                () ->
                    new UnusableFileException(
                        keyName
                            + ": the key does not match the certificate in "
                            + certificateName
                            + ", which is "
                            + name(certificates.get(0))));
    requireValid(certificateName, leaf);
    List<X509Certificate> chain = new ArrayList<>(certificates);
    chain.remove(leaf); // some files have the issuers first
    chain.add(0, leaf);
    return new CertifiedKey(chain, key);
  }

  public static List<X509Certificate> certificates(String variable, String text)
      throws UnusableFileException {
    try {
      List<X509Certificate> certificates = Pem.certificates(text);
      if (!certificates.isEmpty()) {
        return certificates;
      }
    } catch (GeneralSecurityException unusable) {
      throw new UnusableFileException(
          variable + ": the file has a damaged certificate: " + unusable.getMessage());
    }
    throw new UnusableFileException(
        variable
            + ": the file "
            + Pem.lack(text, "certificate")
            + "; takes one that begins with -----BEGIN CERTIFICATE-----");
  }

  private static void requireValid(String variable, X509Certificate certificate)
      throws UnusableFileException {
    Instant expires = notAfter(certificate);
    Instant notBefore = certificate.getNotBefore().toInstant();
    if (Instant.now().isAfter(expires)) {
      throw new UnusableFileException(
          variable + ": " + name(certificate) + " expired on " + expires);
    }
    if (Instant.now().isBefore(notBefore)) {
      throw new UnusableFileException(
          variable + ": " + name(certificate) + " is not valid before " + notBefore);
    }
  }

  public static String name(X509Certificate certificate) {
    return "the certificate of " + certificate.getSubjectX500Principal().getName();
  }

  /** The refusal of a key, which names its type. */
  public static UnusableFileException unusable(String variable, PrivateKey key, String reason) {
    String type = key.getAlgorithm();
    if (key instanceof RSAKey rsa) {
      type += " " + rsa.getModulus().bitLength();
    } else if (key instanceof ECKey ec) {
      type += " " + ec.getParams().toString().split(" ", 2)[0];
    } else if (key instanceof EdECKey edwards) {
      type = edwards.getParams().getName();
    }
    return new UnusableFileException(
        variable
            + ": TLS fails with this "
            + type
            + " key: "
            + reason
            + "; takes an RSA key of 2048 bits or more, or an EC key on P-256 or P-384");
  }

  private static Signature algorithm(PrivateKey key) throws GeneralSecurityException {
    return Signature.getInstance(
        switch (key.getAlgorithm()) {
          case "RSA", "RSASSA-PSS" -> "SHA256withRSA";
          case "EC" -> "SHA256withECDSA";
          case "DSA" -> "SHA256withDSA";
          default -> key.getAlgorithm();
        });
  }

  private static byte[] sign(String variable, PrivateKey key) throws UnusableFileException {
    try {
      Signature signature = algorithm(key);
      signature.initSign(key);
      signature.update(PROBE);
      return signature.sign();
    } catch (GeneralSecurityException unsupported) {
      throw unusable(variable, key, "Java cannot sign with it");
    }
  }

  private static boolean matches(X509Certificate certificate, PrivateKey key, byte[] signed) {
    try {
      Signature signature = algorithm(key);
      signature.initVerify(certificate.getPublicKey());
      signature.update(PROBE);
      return signature.verify(signed);
    } catch (GeneralSecurityException otherAlgorithm) {
      return false;
    }
  }

  /**
   * When the first certificate on the path to the root expires. Of several certificates of one
   * issuer, the longest-lived counts.
   *
   * @param authorities further issuers, which need not be on the path
   */
  public Instant expires(List<X509Certificate> authorities) {
    List<X509Certificate> unused = new ArrayList<>(chain);
    unused.addAll(authorities);
    Instant earliest = Instant.MAX;
    for (X509Certificate next = chain.get(0); next != null; ) {
      X509Certificate current = next;
      earliest = Collections.min(List.of(earliest, notAfter(current)));
      unused.removeIf(current::equals);
      next =
          isIssuer(current, current)
              ? null
              : unused.stream()
                  .filter(issuer -> isIssuer(issuer, current))
                  .max(Comparator.comparing(CertifiedKey::notAfter))
                  .orElse(null);
    }
    return earliest;
  }

  private static Instant notAfter(X509Certificate certificate) {
    return certificate.getNotAfter().toInstant();
  }

  public static boolean isIssuer(X509Certificate issuer, X509Certificate certificate) {
    try {
      certificate.verify(issuer.getPublicKey());
      return issuer.getSubjectX500Principal().equals(certificate.getIssuerX500Principal());
    } catch (GeneralSecurityException another) {
      return false;
    }
  }
}
