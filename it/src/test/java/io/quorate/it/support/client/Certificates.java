package io.quorate.it.support.client;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.IntStream;

/** A test CA. Its certificates are valid for every node name that the tests use. */
public final class Certificates {

  private static final int MAX_FOLLOWERS = 9;

  private final X509Bundle ca;

  public Certificates() {
    try {
      ca =
          new CertificateBuilder()
              .ecp256()
              .subject("CN=CA of a test")
              .setIsCertificateAuthority(true)
              .buildSelfSigned();
    } catch (Exception failed) {
      throw new AssertionError("cannot create the test CA", failed);
    }
  }

  public String pem() {
    return ca.getCertificatePEM();
  }

  /** Writes {@code cert.pem} and {@code key.pem} of a new certificate. */
  public void issue(Path directory) {
    try {
      CertificateBuilder builder =
          new CertificateBuilder()
              .ecp256()
              .subject("CN=node")
              .addSanIpAddress("127.0.0.1")
              .addSanDnsName("localhost")
              .addSanDnsName("leader")
              .addExtendedKeyUsageServerAuth()
              .addExtendedKeyUsageClientAuth();
      IntStream.rangeClosed(1, MAX_FOLLOWERS)
          .forEach(follower -> builder.addSanDnsName("follower-" + follower));
      // The builder does not support wildcards.
      IntStream.rangeClosed(0, MAX_FOLLOWERS)
          .forEach(pod -> builder.addSanDnsName("quorate-" + pod + ".quorate-nodes"));
      X509Bundle node = builder.buildIssuedBy(ca);
      write(directory.resolve("key.pem"), node.getPrivateKeyPEM());
      write(directory.resolve("cert.pem"), node.getCertificatePEM());
    } catch (Exception failed) {
      throw new AssertionError("cannot issue a certificate", failed);
    }
  }

  /**
   * Replaces a file atomically. The file is world-readable, so that container users can read it.
   */
  public static void write(Path file, String text) {
    try {
      Files.createDirectories(file.toAbsolutePath().getParent());
      Path next = Files.writeString(file.resolveSibling(file.getFileName() + ".new"), text);
      Files.setPosixFilePermissions(next, PosixFilePermissions.fromString("rw-r--r--"));
      Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
