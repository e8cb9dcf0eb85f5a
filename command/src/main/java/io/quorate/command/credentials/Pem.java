package io.quorate.command.credentials;

import io.quorate.command.Base64Text;
import java.io.ByteArrayInputStream;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Certificates and keys as text (RFC 7468). Other text around them is ignored.
 *
 * <pre>
 *  -----BEGIN CERTIFICATE-----        PRIVATE KEY            PKCS #8, as certbot writes it
 *  Base64                             RSA PRIVATE KEY        PKCS #1, as cert-manager writes it
 *  -----END CERTIFICATE-----          EC PRIVATE KEY         SEC 1
 * </pre>
 */
public final class Pem {

  private static final Pattern BLOCK =
      Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----([^-]*)-----END \\1-----");

  private static final int LINE_LENGTH = 64;

  private static final List<String> ALGORITHMS = List.of("RSA", "EC", "EdDSA", "RSASSA-PSS", "DSA");

  private Pem() {}

  public static String encode(X509Certificate certificate) throws GeneralSecurityException {
    return encode("CERTIFICATE", certificate.getEncoded());
  }

  public static String encode(PrivateKey key) {
    return encode("PRIVATE KEY", key.getEncoded());
  }

  private static String encode(String label, byte[] bytes) {
    String lines = Base64.getMimeEncoder(LINE_LENGTH, new byte[] {'\n'}).encodeToString(bytes);
    return "-----BEGIN " + label + "-----\n" + lines + "\n-----END " + label + "-----\n";
  }

  private static List<MatchResult> blocks(String text, String label) {
    return BLOCK
        .matcher(text)
        .results()
        .filter(block -> label.isEmpty() || block.group(1).matches(label))
        .toList();
  }

  private static byte[] bytes(MatchResult block) throws GeneralSecurityException {
    byte[] bytes = Base64Text.tryDecodeLines(block.group(2));
    if (bytes == null) {
      throw new GeneralSecurityException("invalid Base64");
    }
    return bytes;
  }

  /**
   * All certificates, in file order; may be empty. The factory gets one block at a time, because it
   * fails on a private key in the same file.
   */
  static List<X509Certificate> certificates(String text) throws GeneralSecurityException {
    CertificateFactory factory = CertificateFactory.getInstance("X.509");
    List<X509Certificate> certificates = new ArrayList<>();
    for (MatchResult block : blocks(text, "(X509 |TRUSTED )?CERTIFICATE")) {
      certificates.add(
          (X509Certificate) factory.generateCertificate(new ByteArrayInputStream(bytes(block))));
    }
    return certificates;
  }

  /** The certificates of a text that may also have damaged ones. */
  public static List<X509Certificate> intactCertificates(String text) {
    List<X509Certificate> intact = new ArrayList<>();
    for (MatchResult block : blocks(text, "")) {
      try {
        intact.addAll(certificates(block.group()));
      } catch (GeneralSecurityException damaged) {
        // The other blocks still count.
      }
    }
    return intact;
  }

  /** The first private key. An exception's message is phrased to follow "the file". */
  public static PrivateKey privateKey(String text) throws GeneralSecurityException {
    if (text.contains("Proc-Type: 4,ENCRYPTED")) {
      throw encrypted();
    }
    for (MatchResult block : blocks(text, "")) {
      switch (block.group(1)) {
        case "PRIVATE KEY" -> {
          return key(bytes(block));
        }
        case "RSA PRIVATE KEY" -> {
          return key(Pkcs8.ofRsa(bytes(block)));
        }
        case "EC PRIVATE KEY" -> {
          return key(Pkcs8.ofEc(bytes(block)));
        }
        case "ENCRYPTED PRIVATE KEY" -> throw encrypted();
        case "DSA PRIVATE KEY", "OPENSSH PRIVATE KEY" ->
            throw new GeneralSecurityException(
                "has a "
                    + block.group(1)
                    + "; takes an RSA or EC key, as openssl genpkey writes it");
        default -> {} // a certificate, or the parameters of the key
      }
    }
    throw new GeneralSecurityException(
        lack(text, "private key") + "; takes one that begins with -----BEGIN PRIVATE KEY-----");
  }

  /**
   * Why a text has no such thing, phrased to follow "the file". Names another encoding if it can
   * tell.
   */
  static String lack(String text, String thing) {
    if (text.startsWith("0") && text.chars().anyMatch(c -> c < '\t')) {
      return "has a binary encoding, such as DER or PKCS #12, instead of PEM";
    }
    // This is "-----BEGIN" in Base64, as in a Kubernetes secret.
    return text.startsWith("LS0tLS1CRUdJT")
        ? "is PEM that was encoded in Base64 once more"
        : "has no " + thing;
  }

  private static GeneralSecurityException encrypted() {
    return new GeneralSecurityException(
        "is encrypted with a passphrase; takes a key without one, as openssl pkey writes it");
  }

  private static PrivateKey key(byte[] pkcs8) throws GeneralSecurityException {
    PKCS8EncodedKeySpec spec = new PKCS8EncodedKeySpec(pkcs8);
    for (String algorithm : ALGORITHMS) {
      try {
        return KeyFactory.getInstance(algorithm).generatePrivate(spec);
      } catch (InvalidKeySpecException other) {
        // try the next algorithm
      }
    }
    throw new GeneralSecurityException("has a damaged key, or one of an unknown kind");
  }
}
