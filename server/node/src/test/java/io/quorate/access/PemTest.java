package io.quorate.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import io.quorate.command.credentials.CertifiedKey;
import io.quorate.command.credentials.FileText;
import io.quorate.command.credentials.Pem;
import io.quorate.command.credentials.UnusableFileException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Certificates and keys in the forms in which other programs write them. */
final class PemTest {

  /** As {@code openssl ecparam -name prime256v1 -genkey} prints it, and the same in PKCS #8. */
  private static final String SEC1 =
      """
      -----BEGIN EC PARAMETERS-----
      BggqhkjOPQMBBw==
      -----END EC PARAMETERS-----
      -----BEGIN EC PRIVATE KEY-----
      MHcCAQEEIH5Z5oVKvfIa7HcOs8QaQ19e38X46tsRgixO8haH1gvyoAoGCCqGSM49
      AwEHoUQDQgAEpw9AJIyQF9HpECQ17Xc2lsZb57LeXKKPHf//8mNoHGZuvC0FfafV
      x/0lU74iROkRng2podZ+YXtabPEaXZoAFw==
      -----END EC PRIVATE KEY-----
      """;

  private static final String SAME_IN_PKCS8 =
      """
      -----BEGIN PRIVATE KEY-----
      MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgflnmhUq98hrsdw6z
      xBpDX17fxfjq2xGCLE7yFofWC/KhRANCAASnD0AkjJAX0ekQJDXtdzaWxlvnst5c
      oo8d///yY2gcZm68LQV9p9XH/SVTviJE6RGeDamh1n5he1ps8RpdmgAX
      -----END PRIVATE KEY-----
      """;

  @Test
  void ecKeyOfOpensslIsReadAsTheSameInPkcs8() throws Exception {
    assertThat(secret(SEC1)).isEqualTo(secret(SAME_IN_PKCS8));
  }

  private static BigInteger secret(String pem) throws GeneralSecurityException {
    return ((ECPrivateKey) Pem.privateKey(pem)).getS();
  }

  @Test
  void rsaKeyOfCertManagerIsReadAsTheSameInPkcs8() throws Exception {
    X509Bundle rsa =
        new CertificateBuilder()
            .rsa2048()
            .subject("CN=a")
            .setIsCertificateAuthority(true)
            .buildSelfSigned();
    byte[] pkcs8 = rsa.getKeyPair().getPrivate().getEncoded();
    int begin = 26; // behind the version and the algorithm
    byte[] pkcs1 = Arrays.copyOfRange(pkcs8, begin, pkcs8.length);
    String text = pem("RSA PRIVATE KEY", pkcs1);
    assertThat(Pem.privateKey(text)).isEqualTo(rsa.getKeyPair().getPrivate());
  }

  private static String pem(String label, byte[] bytes) {
    String base64 =
        Base64.getMimeEncoder(64, "\n".getBytes(StandardCharsets.US_ASCII)).encodeToString(bytes);
    return "-----BEGIN " + label + "-----\n" + base64 + "\n-----END " + label + "-----\n";
  }

  @Test
  void keyIsFoundBesideItsCertificateWhicheverComesFirst() throws Exception {
    TestAuthority ca = new TestAuthority("ca");
    X509Bundle node = ca.certificate("n");
    String both = "# n\n" + ca.pem() + node.getPrivateKeyPEM() + node.getCertificatePEM();
    CertifiedKey pair = CertifiedKey.read("A", both, "B", both);
    assertThat(pair.key()).isEqualTo(node.getKeyPair().getPrivate());
    assertThat(pair.chain().get(0)).isEqualTo(node.getCertificate());
    assertThat(pair.chain()).hasSize(2);
  }

  @Test
  void certificatesAreReadUnderEachLabelOfOpenSsl() throws Exception {
    X509Certificate certificate = new TestAuthority("ca").certificate("n").getCertificate();
    byte[] bytes = certificate.getEncoded();
    String text =
        pem("CERTIFICATE", bytes)
            + pem("X509 CERTIFICATE", bytes)
            + pem("TRUSTED CERTIFICATE", bytes);
    assertThat(CertifiedKey.certificates("C", text)).hasSize(3).containsOnly(certificate);
  }

  @Test
  void unusableFilesAreExplainedInOneLine() throws Exception {
    TestAuthority ca = new TestAuthority("ca");
    X509Bundle node = ca.certificate("n");
    X509Bundle other = ca.certificate("o");
    X509Bundle old = ca.certificate("old", Instant.now().minus(Duration.ofDays(1)));
    String key = node.getPrivateKeyPEM();
    assertRefused(node.getCertificatePEM(), other.getPrivateKeyPEM(), "K: the key does not match");
    assertRefused(old.getCertificatePEM(), old.getPrivateKeyPEM(), "C: ", "CN=old", "expired on");
    assertRefused("", key, "C: the file has no certificate");
    assertRefused(node.getCertificatePEM(), "", "K: the file has no private key");
    assertRefused(
        node.getCertificatePEM(), pem("ENCRYPTED PRIVATE KEY", new byte[9]), "passphrase");
    assertRefused(node.getCertificatePEM(), pem("PRIVATE KEY", new byte[9]), "damaged key");
    assertRefused(node.getCertificatePEM(), pem("EC PRIVATE KEY", new byte[] {48, 9}), "its curve");
    assertRefused(node.getCertificatePEM(), pem("EC PRIVATE KEY", new byte[] {48}), "damaged key");
    byte[] negativeLength = {48, 6, 2, (byte) 0x84, -1, -1, -1, -6};
    assertRefused(node.getCertificatePEM(), pem("EC PRIVATE KEY", negativeLength), "damaged key");
    assertRefused(pem("CERTIFICATE", new byte[9]), key, "C: the file has a damaged certificate");
  }

  private static void assertRefused(String certificate, String key, String... expectedParts) {
    assertThatThrownBy(() -> CertifiedKey.read("C", certificate, "K", key))
        .isInstanceOf(UnusableFileException.class)
        .hasMessageContainingAll(expectedParts)
        .message()
        .doesNotContain("\n");
  }

  @Test
  void filesAreReadInTheEncodingsOfEditors(@TempDir Path directory) throws Exception {
    Path file = directory.resolve("key.pem");
    String windows = SEC1.replace("\n", "\r\n");
    for (byte[] saved :
        List.of(
            ("\ufeff" + windows).getBytes(StandardCharsets.UTF_8),
            ("\ufeff" + windows).getBytes(StandardCharsets.UTF_16LE),
            ("\ufeff" + windows).getBytes(StandardCharsets.UTF_16BE))) {
      Files.write(file, saved);
      assertThat(Pem.privateKey(FileText.read("K", file))).isEqualTo(Pem.privateKey(SEC1));
    }
  }

  @Test
  void unreadableFileIsExplained(@TempDir Path directory) {
    assertThatThrownBy(() -> FileText.read("K", directory.resolve("none")))
        .hasMessage("K: there is no file " + directory.resolve("none"));
    assertThatThrownBy(() -> FileText.read("K", directory))
        .isInstanceOf(UnusableFileException.class)
        .hasMessageStartingWith("K: " + directory + " cannot be read");
  }
}
