package io.quorate.it.support.client;

import io.quorate.client.http.Credentials;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Collection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * The trust anchors and the bearer token of a client.
 *
 * @param trustedCas the trusted CAs in PEM; empty for the JVM's default trust store
 * @param token the bearer token; empty for an anonymous client
 */
public record ClientCredentials(String trustedCas, String token) {

  public static final ClientCredentials ANONYMOUS = new ClientCredentials("", "");

  /** The same credentials, as the Java client takes them. */
  public Credentials forClient() {
    Credentials bearer = Credentials.NONE.withToken(token);
    return trustedCas.isEmpty() ? bearer : bearer.withTls(sslContext());
  }

  HttpClient.Builder client() {
    HttpClient.Builder client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
    return trustedCas.isEmpty() ? client : client.sslContext(sslContext());
  }

  public HttpRequest.Builder request(String url) {
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url));
    return token.isEmpty() ? request : request.header("Authorization", "Bearer " + token);
  }

  /** A context that trusts only these CAs. */
  public SSLContext sslContext() {
    try {
      KeyStore trusted = KeyStore.getInstance("PKCS12");
      trusted.load(null, null);
      Collection<? extends Certificate> found =
          CertificateFactory.getInstance("X.509")
              .generateCertificates(
                  new ByteArrayInputStream(trustedCas.getBytes(StandardCharsets.US_ASCII)));
      for (Certificate issuer : found) {
        trusted.setCertificateEntry("ca-" + trusted.size(), issuer);
      }
      TrustManagerFactory trust =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(trusted);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trust.getTrustManagers(), new SecureRandom());
      return context;
    } catch (Exception failed) {
      throw new AssertionError("cannot create a TLS context", failed);
    }
  }
}
