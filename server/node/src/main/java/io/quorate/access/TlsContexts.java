package io.quorate.access;

import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolConfig.Protocol;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectedListenerFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectorFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.quorate.client.http.Transport;
import io.quorate.command.credentials.CertifiedKey;
import io.quorate.command.credentials.UnusableFileException;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * A node's contexts for TLS 1.2 and 1.3. They use BoringSSL if its native library loads, and the
 * JDK otherwise.
 *
 * @param server null if the node has no certificate
 * @param client for connections to other nodes
 * @param expires when the node's certificate or one of its issuers expires; null without one
 * @param nameProblem why the certificate is not valid for the node's host; null if it is
 */
record TlsContexts(
    @Nullable SslContext server,
    SslContext client,
    @Nullable Instant expires,
    @Nullable String nameProblem) {

  private static final String[] VERSIONS = {"TLSv1.3", "TLSv1.2"};

  private static final ApplicationProtocolConfig HTTP =
      new ApplicationProtocolConfig(
          Protocol.ALPN,
          SelectorFailureBehavior.NO_ADVERTISE,
          SelectedListenerFailureBehavior.ACCEPT,
          ApplicationProtocolNames.HTTP_1_1);

  /** The TLS provider. Netty's {@code OPENSSL} includes BoringSSL. */
  static SslProvider provider() {
    return OpenSsl.isAvailable() ? SslProvider.OPENSSL : SslProvider.JDK;
  }

  /**
   * @param own the node's certificate and key; null if there are none
   * @param authorities issuers of the nodes' certificates; empty for the JDK's trust store
   * @param host under which other nodes reach this one; null if it is unknown
   */
  static TlsContexts of(
      @Nullable CertifiedKey own, List<X509Certificate> authorities, @Nullable String host)
      throws UnusableFileException {
    if (own != null && !authorities.isEmpty()) {
      requireIssued(own, authorities);
    }
    SslContextBuilder client =
        SslContextBuilder.forClient().endpointIdentificationAlgorithm("HTTPS");
    SslContextBuilder server = null;
    if (own != null) {
      client.keyManager(own.key(), own.chain());
      server = SslContextBuilder.forServer(own.key(), own.chain()).applicationProtocolConfig(HTTP);
    }
    if (!authorities.isEmpty()) {
      client.trustManager(authorities);
      if (server != null) {
        server.trustManager(authorities).clientAuth(ClientAuth.OPTIONAL);
      }
    }
    try {
      SslContext connecting = build(client);
      if (own == null || server == null) {
        return new TlsContexts(null, connecting, null, null);
      }
      SslContext accepting = build(server);
      SslContext probe = authorities.isEmpty() ? trusting(own) : connecting;
      return new TlsContexts(
          accepting, connecting, own.expires(authorities), check(own, accepting, probe, host));
    } catch (SSLException refused) {
      throw own == null
          ? new UnusableFileException("TLS_CA: cannot be used: " + Transport.reason(refused))
          : CertifiedKey.unusable("TLS_KEY", own.key(), Transport.reason(refused));
    }
  }

  /** The host of a URL as a certificate names it: without brackets, zone or final dot. */
  static String certifiedName(String host) {
    String name = host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
    return name.replaceFirst("%.*|\\.$", "");
  }

  /** A client that trusts this certificate, whoever issued it. */
  private static SslContext trusting(CertifiedKey own) throws SSLException {
    return SslContextBuilder.forClient()
        .sslProvider(SslProvider.JDK)
        .endpointIdentificationAlgorithm("HTTPS")
        .trustManager(own.chain())
        .build();
  }

  /**
   * Returns why a handshake fails under this host name only; null if it succeeds.
   *
   * @throws UnusableFileException when it fails under any name
   */
  private static @Nullable String check(
      CertifiedKey own, SslContext server, SslContext client, @Nullable String host)
      throws UnusableFileException {
    String named = SelfHandshake.failure(server, client, host);
    String unnamed =
        named == null || host == null ? named : SelfHandshake.failure(server, client, null);
    if (unnamed != null) {
      throw CertifiedKey.unusable("TLS_KEY", own.key(), unnamed);
    }
    return named == null
        ? null
        : "TLS_CERT: other nodes would refuse "
            + CertifiedKey.name(own.chain().get(0))
            + " under the name "
            + host
            + ": "
            + named
            + "; add that name to the certificate, or set NODE_URL to one that it has";
  }

  private static SslContext build(SslContextBuilder builder) throws SSLException {
    return builder.sslProvider(provider()).protocols(VERSIONS).build();
  }

  /** Fails early on a certificate that other nodes would reject in the handshake. */
  private static void requireIssued(CertifiedKey own, List<X509Certificate> authorities)
      throws UnusableFileException {
    X509Certificate[] chain = own.chain().toArray(X509Certificate[]::new);
    try {
      X509TrustManager trust = trust(authorities);
      trust.checkServerTrusted(chain, "UNKNOWN");
      trust.checkClientTrusted(chain, "UNKNOWN");
    } catch (CertificateException refused) {
      throw new UnusableFileException(
          "TLS_CERT: other nodes would refuse "
              + CertifiedKey.name(chain[0])
              + ": "
              + refused.getMessage()
              + "; takes one that a CA of TLS_CA issued for servers and clients");
    } catch (GeneralSecurityException | IOException unusable) {
      throw new UnusableFileException("TLS_CA: cannot be used: " + unusable.getMessage());
    }
  }

  private static X509TrustManager trust(List<X509Certificate> authorities)
      throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    for (X509Certificate authority : authorities) {
      store.setCertificateEntry(Integer.toString(store.size()), authority);
    }
    TrustManagerFactory factory =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(store);
    for (TrustManager manager : factory.getTrustManagers()) {
      if (manager instanceof X509TrustManager trust) {
        return trust;
      }
    }
    throw new GeneralSecurityException("Java has no trust manager for certificates");
  }
}
