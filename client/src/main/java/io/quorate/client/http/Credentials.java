package io.quorate.client.http;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** What a client presents to nodes, and whose certificates it trusts. Immutable. */
public final class Credentials {
  /** No token, and the JVM's default trust store. */
  public static final Credentials NONE = new Credentials("", null);

  private final String token;
  private final @Nullable SSLContext tls;

  private Credentials(String token, @Nullable SSLContext tls) {
    this.token = token;
    this.tls = tls;
  }

  /** Presents this bearer token; none if it is empty. Surrounding white space is ignored. */
  public Credentials withToken(String bearerToken) {
    if (!bearerToken.strip().matches("[!-~]*")) {
      throw new IllegalArgumentException("a token is one line of visible ASCII characters");
    }
    return new Credentials(bearerToken.strip(), tls);
  }

  /** Takes the trusted CAs, and any client certificate, from this context. */
  public Credentials withTls(SSLContext context) {
    return new Credentials(token, context);
  }

  /** Trusts only the CAs in this PEM file. Replaces an earlier {@link #withTls}. */
  public Credentials withCa(Path pemFile) throws IOException {
    try (InputStream pem = Files.newInputStream(pemFile)) {
      KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
      trusted.load(null, null);
      for (Certificate ca : CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
        trusted.setCertificateEntry("ca-" + trusted.size(), ca);
      }
      if (trusted.size() == 0) {
        throw new CertificateException("the file is empty");
      }
      TrustManagerFactory trust =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(trusted);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trust.getTrustManagers(), null);
      return withTls(context);
    } catch (GeneralSecurityException unusable) {
      throw new IOException(
          pemFile + " is not a PEM file with certificates: " + unusable.getMessage(), unusable);
    }
  }

  /** The bearer token; empty if there is none. */
  public String token() {
    return token;
  }

  SSLSocketFactory sockets() {
    return tls == null ? (SSLSocketFactory) SSLSocketFactory.getDefault() : tls.getSocketFactory();
  }
}
