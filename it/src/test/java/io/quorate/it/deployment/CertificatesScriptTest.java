package io.quorate.it.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.it.support.util.Command;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The script that issues certificates. */
final class CertificatesScriptTest {
  @TempDir private Path directory = Path.of("");

  private List<String> issue(String names) throws Exception {
    Command.output(
        new ProcessBuilder("bash", "../docker/certificates", directory.toString(), names));
    try (InputStream pem = Files.newInputStream(directory.resolve("192.0.2.1/cert.pem"))) {
      X509Certificate certificate =
          (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(pem);
      return certificate.getSubjectAlternativeNames().stream()
          .map(name -> name.get(0) + " " + name.get(1))
          .toList();
    }
  }

  /** In a certificate, type 2 is a host name and type 7 an address. */
  @Test
  void addressesAreCertifiedAsAddressesAndChangedNamesRenewTheCertificate() throws Exception {
    assumeTrue(Command.succeeds(new ProcessBuilder("openssl", "version")));
    assertThat(issue("192.0.2.1")).containsExactly("7 192.0.2.1", "2 localhost", "7 127.0.0.1");
    assertThat(issue("192.0.2.1,[2001:db8::1],*.a.example"))
        .contains("7 2001:db8:0:0:0:0:0:1", "2 *.a.example");
  }
}
