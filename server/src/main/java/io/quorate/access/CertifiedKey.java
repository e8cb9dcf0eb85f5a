package io.quorate.access;

import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * A certificate, its issuers and its private key.
 *
 * @param chain the leaf certificate, followed by its issuers
 */
record CertifiedKey(List<X509Certificate> chain, PrivateKey key) {

  CertifiedKey {
    chain = List.copyOf(chain);
  }

  /**
   * Parses a certificate chain and a key. Rejects a certificate that is outside its validity period
   * or does not match the key.
   *
   * @param certificateName the variable or flag that names the file, for error messages
   */
  static CertifiedKey read(
      String certificateName, String certificateText, String keyName, String keyText)
      throws UnusableFileException {
    List<X509Certificate> certificates = certificates(certificateName, certificateText);
    PrivateKey key;
    try {
      key = Pem.privateKey(keyText);
    } catch (GeneralSecurityException unusable) {
      throw new UnusableFileException(keyName + ": the file " + unusable.getMessage());
    }
    X509Certificate leaf =
        certificates.stream()
            .filter(certificate -> matches(certificate, key))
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

  static List<X509Certificate> certificates(String variable, String text)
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
            + ": the file has no certificate; takes one that begins with -----BEGIN"
            + " CERTIFICATE-----");
  }

  private static void requireValid(String variable, X509Certificate certificate)
      throws UnusableFileException {
    Instant expires = certificate.getNotAfter().toInstant();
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

  static String name(X509Certificate certificate) {
    return "the certificate of " + certificate.getSubjectX500Principal().getName();
  }

  private static boolean matches(X509Certificate certificate, PrivateKey key) {
    String algorithm =
        switch (key.getAlgorithm()) {
          case "RSA" -> "SHA256withRSA";
          case "EC" -> "SHA256withECDSA";
          default -> key.getAlgorithm();
        };
    try {
      Signature signature = Signature.getInstance(algorithm);
      signature.initSign(key);
      byte[] signed = signature.sign();
      signature.initVerify(certificate.getPublicKey());
      return signature.verify(signed);
    } catch (GeneralSecurityException otherAlgorithm) {
      return false;
    }
  }

  Instant expires() {
    return chain.get(0).getNotAfter().toInstant();
  }
}
