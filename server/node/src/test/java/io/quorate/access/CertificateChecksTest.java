package io.quorate.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import io.quorate.command.credentials.CertifiedKey;
import io.quorate.command.credentials.FileText;
import io.quorate.command.credentials.Pem;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a node finds out about its certificate before it uses it. */
final class CertificateChecksTest {
  private static final Path FILE = Path.of("unread");
  private static final Credentials.Settings MUTUAL =
      new Credentials.Settings(Credentials.Tls.REQUIRED, FILE, FILE, FILE, "", null, null);

  private final Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);

  private CertificateBuilder builder(String name, int days) {
    return new CertificateBuilder()
        .ecp256()
        .subject("CN=" + name)
        .notAfter(now.plus(Duration.ofDays(days)));
  }

  private X509Bundle authority(String name, int days) throws Exception {
    return builder(name, days).setIsCertificateAuthority(true).buildSelfSigned();
  }

  private List<String> files(CertificateBuilder node, String host) throws Exception {
    X509Bundle ca = authority("ca", 90);
    X509Bundle issued = node.addSanDnsName(host).buildIssuedBy(ca);
    return List.of(issued.getCertificatePEM(), issued.getPrivateKeyPEM(), ca.getCertificatePEM());
  }

  @ParameterizedTest
  @ValueSource(strings = {"rsa2048", "ecp256", "ecp384"})
  void commonKeysWork(CertificateBuilder.Algorithm algorithm) throws Exception {
    TlsLoader loader = new TlsLoader(MUTUAL, new OwnName("node.", true));
    assertThat(loader.parse(files(builder("node", 9).algorithm(algorithm), "node")).nameProblem())
        .isNull();
  }

  @Test
  void keyThatTheProviderCannotUseIsRefusedByItsType() throws Exception {
    assumeTrue(OpenSsl.isAvailable());
    List<String> files =
        files(builder("node", 9).algorithm(CertificateBuilder.Algorithm.ed25519), "node");
    assertThatThrownBy(() -> new TlsLoader(MUTUAL, new OwnName("node", false)).parse(files))
        .hasMessageStartingWith("TLS_KEY: TLS fails with this Ed25519 key");
  }

  @Test
  void certificateForAnotherHostIsRefusedWhereItCannotWork() throws Exception {
    List<String> other = files(builder("node", 9), "other");
    assertThatThrownBy(() -> new TlsLoader(MUTUAL, new OwnName("node", true)).parse(other))
        .hasMessageContainingAll("TLS_CERT", "under the name node", "NODE_URL");

    TlsLoader loader = new TlsLoader(MUTUAL, new OwnName("node", false));
    assertThat(loader.parse(other).nameProblem()).contains("under the name node");
    loader.parse(files(builder("node", 9), "node"));
    assertThatThrownBy(() -> loader.parse(other))
        .as("a renewal that loses the name")
        .hasMessageContaining("under the name node");
  }

  @ParameterizedTest
  @CsvSource({"3, 50, 60, 3", "50, 3, 60, 3", "50, 60, 3, 3"})
  void expiryIsTheEarliestOnThePathToTheRoot(int root, int intermediate, int leaf, int days)
      throws Exception {
    X509Bundle ca = authority("ca", root);
    X509Bundle issuer =
        builder("issuer", intermediate).setIsCertificateAuthority(true).buildIssuedBy(ca);
    X509Bundle node = builder("node", leaf).buildIssuedBy(issuer);
    CertifiedKey own =
        new CertifiedKey(
            List.of(node.getCertificate(), issuer.getCertificate()),
            node.getKeyPair().getPrivate());

    assertThat(own.expires(List.of(authority("ca", 1).getCertificate(), ca.getCertificate())))
        .isEqualTo(now.plus(Duration.ofDays(days)));
  }

  @Test
  void passphraseAndEncodingAreNamed() throws Exception {
    X509Bundle node = authority("node", 9);
    String encrypted =
        "-----BEGIN EC PRIVATE KEY-----\nProc-Type: 4,ENCRYPTED\nDEK-Info: AES-256-CBC,00\n\nAAAA\n-----END EC PRIVATE KEY-----\n";
    assertThatThrownBy(() -> Pem.privateKey(encrypted)).hasMessageContaining("passphrase");
    String der = new String(node.getCertificate().getEncoded(), StandardCharsets.UTF_8);
    assertThatThrownBy(() -> CertifiedKey.certificates("TLS_CA", der)).hasMessageContaining("DER");
    String twice =
        Base64.getEncoder()
            .encodeToString(node.getPrivateKeyPEM().getBytes(StandardCharsets.UTF_8));
    assertThatThrownBy(() -> Pem.privateKey(twice)).hasMessageContaining("Base64");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16", "x-UTF-16LE-BOM", "ISO-8859-1"})
  void lineIsAppendedInTheEncodingOfItsFile(Charset encoding, @TempDir Path directory)
      throws Exception {
    Path file = Files.writeString(directory.resolve("clients"), "# caf\u00e9", encoding);
    FileText.appendLine(file, "shop");
    assertThat(FileText.read("AUTH_FILE", file).lines()).hasSize(2).endsWith("shop");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16BE", "UTF-16LE", "UTF-32LE"})
  void fileWithOnlyAByteOrderMarkIsEmpty(Charset encoding, @TempDir Path directory)
      throws Exception {
    Path file = Files.writeString(directory.resolve("clients"), "\ufeff", encoding);
    assertThat(FileText.read("AUTH_FILE", file)).isEmpty();
    FileText.appendLine(file, "shop");
    assertThat(FileText.read("AUTH_FILE", file)).isEqualTo("shop\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16BE", "UTF-16LE"})
  void utf16WithoutAByteOrderMarkIsRefusedAndKept(Charset encoding, @TempDir Path directory)
      throws Exception {
    Path file = Files.writeString(directory.resolve("clients"), "# clients", encoding);
    assertThatThrownBy(() -> FileText.read("AUTH_FILE", file))
        .hasMessageContainingAll("AUTH_FILE: " + file, "byte order mark", "save it as UTF-8");
    assertThatThrownBy(() -> FileText.appendLine(file, "shop")).hasMessageContaining("UTF-8");
    assertThat(file).usingCharset(encoding).hasContent("# clients");
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  @Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void lineIsAppendedToAPipe(@TempDir Path directory) throws Exception {
    Path pipe = directory.resolve("pipe");
    assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
    Process reader = new ProcessBuilder("cat", pipe.toString()).start();
    try {
      FileText.appendLine(pipe, "shop");
      assertThat(reader.getInputStream()).hasContent("shop");
    } finally {
      reader.destroy();
    }
  }

  @Test
  void refusedCertificateIsATlsFailureAndSilenceIsNot() {
    assertThat(TlsFailure.describe(new DecoderException(new SSLException("unknown CA"))))
        .contains("TLS failed: unknown CA");
    assertThat(TlsFailure.describe(TlsFailure.of(new SslHandshakeTimeoutException("timed out"))))
        .isEmpty();
    assertThat(TlsFailure.describe(new IOException("refused"))).isEmpty();
  }
}
