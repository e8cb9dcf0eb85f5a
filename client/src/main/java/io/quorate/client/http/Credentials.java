package io.quorate.client.http;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.NoSuchAlgorithmException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.concurrent.Callable;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** What a client presents to nodes, and whose certificates it trusts. Thread-safe. */
public final class Credentials {
  /** No token, and the JVM's default trust store. */
  public static final Credentials NONE = new Credentials(new Token("", null), null);

  private final Token token;
  private final @Nullable SSLContext tls;

  private Credentials(Token token, @Nullable SSLContext tls) {
    this.token = token;
    this.tls = tls;
  }

  /** Presents this bearer token; none if it is empty. Surrounding white space is ignored. */
  public Credentials withToken(String bearerToken) {
    return new Credentials(new Token(bearerToken, null), tls);
  }

  /** Presents the token in this file, and picks up changes as {@link #withTokenSource} does. */
  public Credentials withTokenFile(Path file) throws IOException {
    Credentials first = withToken(Files.readString(file));
    // A pipe can be read only once.
    return Files.isRegularFile(file) ? first.withTokenSource(() -> Files.readString(file)) : first;
  }

  /**
   * Presents the token that the source returns. The source is called about once a second while
   * requests are sent, and when a node has refused the token. It should return quickly. If it fails
   * or returns an empty string, the last token stays in use.
   */
  public Credentials withTokenSource(Callable<String> source) {
    Token changing = new Token(token.cached(), source);
    changing.expire();
    return new Credentials(changing, tls);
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
    return token.current();
  }

  /** Whether requests have a token, now or once its source has one. */
  public boolean hasToken() {
    return token.hasSource() || !token.cached().isEmpty();
  }

  /** Whether the token comes from a file or another source, and so can change. */
  public boolean hasTokenSource() {
    return token.hasSource();
  }

  /** Makes the next request read the token's source. Returns false if the token is fixed. */
  public boolean expireToken() {
    return token.expire();
  }

  /** Whether a request must wait until {@link #token} has read the source. */
  public boolean awaitsToken() {
    return token.awaitsReading();
  }

  /** As {@link #token}, for a thread that must not block. */
  String cachedToken() {
    return token.cached();
  }

  SSLEngine newEngine(NodeUrl node) throws NoSuchAlgorithmException {
    SSLEngine engine =
        (tls == null ? SSLContext.getDefault() : tls)
            .createSSLEngine(node.socketHost(), node.port());
    engine.setUseClientMode(true);
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    engine.setSSLParameters(parameters);
    return engine;
  }

  SSLSocketFactory sockets() {
    return tls == null ? (SSLSocketFactory) SSLSocketFactory.getDefault() : tls.getSocketFactory();
  }
}
