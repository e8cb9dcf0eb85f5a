package io.quorate.access;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import io.quorate.access.Credentials.Settings;
import io.quorate.access.Credentials.Tls;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A CA for one test, and the files of the nodes that it certifies. */
public final class TestAuthority {

  private final X509Bundle bundle;

  public TestAuthority(String name) throws Exception {
    bundle =
        new CertificateBuilder()
            .ecp256()
            .subject("CN=" + name)
            .setIsCertificateAuthority(true)
            .buildSelfSigned();
  }

  String pem() {
    return bundle.getCertificatePEM();
  }

  /** A certificate for 127.0.0.1, valid for another hour. */
  public X509Bundle certificate(String name) throws Exception {
    return certificate(name, Instant.now().plus(Duration.ofHours(1)));
  }

  X509Bundle certificate(String name, Instant expires) throws Exception {
    return new CertificateBuilder()
        .ecp256()
        .subject("CN=" + name)
        .notBefore(Instant.now().minus(Duration.ofDays(10)))
        .notAfter(expires)
        .addSanDnsName(name)
        .addSanIpAddress("127.0.0.1")
        .addExtendedKeyUsageServerAuth()
        .addExtendedKeyUsageClientAuth()
        .buildIssuedBy(bundle);
  }

  /** Writes {@code ca.pem}, {@code cert.pem} and {@code key.pem} of a new certificate. */
  public void write(Path directory, String name) throws Exception {
    X509Bundle node = certificate(name);
    Files.createDirectories(directory);
    Files.writeString(directory.resolve("ca.pem"), pem());
    Files.writeString(directory.resolve("key.pem"), node.getPrivateKeyPEM());
    Files.writeString(directory.resolve("cert.pem"), node.getCertificatePEM());
  }

  /** The settings of a node with the files in this directory. */
  public static Settings settings(Tls tls, Path directory, @Nullable Path accounts) {
    return new Settings(
        tls,
        directory.resolve("cert.pem"),
        directory.resolve("key.pem"),
        directory.resolve("ca.pem"),
        "",
        null,
        accounts);
  }
}
