package io.quorate.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.pkitesting.X509Bundle;
import io.quorate.access.Credentials;
import io.quorate.access.Credentials.Tls;
import io.quorate.access.TestAuthority;
import io.quorate.command.credentials.CommandCredentials;
import io.quorate.http.exchange.HttpOptions;
import io.quorate.http.exchange.HttpOptions.Timeouts;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The plaintext pipeline's limits also hold with TLS, and plaintext requests get a helpful error.
 */
final class TlsTest {

  /** The header timeout must allow for the first handshake of a JVM. */
  private static final HttpOptions SHORT_TIMEOUTS =
      HttpOptions.DEFAULT.with(
          new Timeouts(
              TimeUnit.SECONDS.toNanos(5),
              TimeUnit.SECONDS.toNanos(2),
              TimeUnit.MILLISECONDS.toNanos(300),
              TimeUnit.MILLISECONDS.toNanos(300)));

  @TempDir private Path directory = Path.of("");

  @AutoClose private final Loopback loopback = new Loopback();
  private final TestLeader leader = new TestLeader(1);

  private final TestAuthority authority;

  TlsTest() throws Exception {
    authority = new TestAuthority("ca");
  }

  @BeforeEach
  void certify() throws Exception {
    authority.write(directory, "n0");
  }

  private int serve(HttpOptions options, Tls tls) throws Exception {
    Credentials credentials = Credentials.read(TestAuthority.settings(tls, directory, null), null);
    return loopback.serve(Loopback.forwardingServer(options, credentials, false), leader);
  }

  /** A connection of a client that trusts the CA, and is encrypted. */
  private Socket connect(int port) throws Exception {
    CommandCredentials client =
        CommandCredentials.read(directory.resolve("ca.pem"), null, null, null, Map.of());
    Socket plain = Loopback.connect(port);
    SSLSocket socket =
        (SSLSocket)
            Objects.requireNonNull(client.tls())
                .getSocketFactory()
                .createSocket(plain, "127.0.0.1", port, true);
    socket.startHandshake();
    return socket;
  }

  @ParameterizedTest
  @ValueSource(strings = {"OPTIONAL", "REQUIRED"})
  void requestsAreServedAsWithoutTls(String mode) throws Exception {
    try (Socket socket = connect(serve(HttpOptions.DEFAULT, Tls.valueOf(mode)))) {
      Loopback.send(
          socket,
          Wire.request("PUT", "/v1/kv/k", "v".repeat(300_000))
              + Wire.request("GET", "/v1/kv/k", "").repeat(20)
              + Wire.request("GET", "/v1/kv/k", "", "Connection: close"));
      assertThat(Loopback.untilClosed(socket))
          .hasSize(22)
          .allMatch(response -> response.status() == 200);
    }
  }

  @Test
  void plaintextRequestGetsUpgradeRequired() throws Exception {
    int port = serve(HttpOptions.DEFAULT, Tls.REQUIRED);
    for (String field : new String[] {"Accept: */*", "X-Slow: path"}) {
      try (Socket socket = Loopback.connect(port)) {
        Loopback.send(socket, Wire.request("GET", "/v1/kv/k", "", field));
        ReceivedResponse response = Loopback.untilClosed(socket).get(0);
        assertThat(response.status()).isEqualTo(426);
        assertThat(response.text()).contains("this port takes HTTPS only");
      }
    }
    for (String health : new String[] {"/livez", "/readyz"}) {
      try (Socket socket = Loopback.connect(port)) {
        Loopback.send(socket, Wire.request("GET", health, "", "Connection: close"));
        assertThat(Loopback.untilClosed(socket).get(0).status()).isEqualTo(200);
      }
    }
  }

  @Test
  void handshakeThatNeverEndsIsCutOff() throws Exception {
    int port = serve(SHORT_TIMEOUTS, Tls.REQUIRED);
    try (Socket socket = Loopback.connect(port)) {
      socket.getOutputStream().write(new byte[] {22, 3, 1, 2, 0, 1});
      assertThat(socket.getInputStream().readAllBytes()).hasSizeLessThan(20);
    }
  }

  @Test
  void slowHeadIsRefused() throws Exception {
    int port = serve(SHORT_TIMEOUTS, Tls.REQUIRED);
    try (Socket socket = connect(port)) {
      Loopback.send(socket, "GET /v1/kv/k HT");
      assertThat(Loopback.untilClosed(socket).get(0).status()).isEqualTo(408);
    }
  }

  @Test
  void oversizedBodyIsRefused() throws Exception {
    int port = serve(HttpOptions.DEFAULT, Tls.REQUIRED);
    try (Socket socket = connect(port)) {
      Loopback.send(socket, Wire.request("PUT", "/v1/kv/k", "v".repeat(3_000_000)));
      assertThat(Loopback.untilClosed(socket).get(0).status()).isEqualTo(413);
    }
  }

  @Test
  void connectionsBeyondTheLimitGetARefusal() throws Exception {
    HttpOptions one = TestOptions.withMaxConnections(1);
    int port = serve(one, Tls.REQUIRED);
    try (Socket first = connect(port);
        Socket second = connect(port)) {
      Loopback.send(first, Wire.request("GET", "/livez", ""));
      assertThat(first.getInputStream().read()).isEqualTo('H');
      Loopback.send(second, Wire.request("GET", "/v1/kv/k", ""));
      assertThat(Loopback.untilClosed(second).get(0).status()).isEqualTo(503);
    }
  }

  /** The client notices by a failed write. No other timeout can close the connection. */
  @Test
  void clientThatReadsNothingIsCutOff() throws Exception {
    long never = TimeUnit.HOURS.toNanos(1);
    Timeouts timeouts = new Timeouts(never, never, never, TimeUnit.MILLISECONDS.toNanos(300));
    int port = serve(HttpOptions.DEFAULT.with(timeouts), Tls.REQUIRED);
    try (Socket socket = connect(port)) {
      Loopback.send(socket, Wire.request("PUT", "/v1/kv/k", "v".repeat(1_000_000)));
      assertThat(socket.getInputStream().read()).isEqualTo('H');
      Loopback.send(socket, Wire.request("GET", "/v1/kv/k", "").repeat(30));
      String probe = Wire.request("GET", "/livez", "");
      await()
          .atMost(Duration.ofSeconds(30))
          .untilAsserted(
              () ->
                  assertThatThrownBy(() -> Loopback.send(socket, probe))
                      .isInstanceOf(IOException.class));
    }
  }

  /** Java's own clients do not even present such a certificate. */
  @Test
  void certificateOfAnotherCaIsRefused() throws Exception {
    int port = serve(HttpOptions.DEFAULT, Tls.REQUIRED);
    TestAuthority otherCa = new TestAuthority("strange");
    for (TestAuthority issuer : new TestAuthority[] {authority, otherCa}) {
      SslContext clientContext =
          SslContextBuilder.forClient()
              .sslProvider(SslProvider.JDK)
              .trustManager(directory.resolve("ca.pem").toFile())
              .keyManager(new FixedKeyManager(issuer.certificate("n1")))
              .build();
      Socket plain = Loopback.connect(port);
      try (Socket socket =
          ((JdkSslContext) clientContext)
              .context()
              .getSocketFactory()
              .createSocket(plain, "127.0.0.1", port, true)) {
        if (issuer == otherCa) {
          assertThatThrownBy(() -> firstResponseByte(socket)).isInstanceOf(IOException.class);
        } else {
          assertThat(firstResponseByte(socket)).isEqualTo('H');
        }
      }
    }
  }

  private static int firstResponseByte(Socket socket) throws IOException {
    Loopback.send(socket, Wire.request("GET", "/livez", ""));
    return socket.getInputStream().read();
  }

  /** Presents its certificate regardless of which issuers the server accepts. */
  private static final class FixedKeyManager extends X509ExtendedKeyManager {
    private final X509Bundle bundle;

    FixedKeyManager(X509Bundle bundle) {
      this.bundle = bundle;
    }

    @Override
    public String chooseClientAlias(
        String[] types, Principal @Nullable [] issuers, @Nullable Socket socket) {
      return "shown";
    }

    @Override
    public String[] getClientAliases(String type, Principal @Nullable [] issuers) {
      return new String[] {"shown"};
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
      return bundle.getCertificatePath();
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
      return bundle.getKeyPair().getPrivate();
    }

    @Override
    public String @Nullable [] getServerAliases(String type, Principal @Nullable [] issuers) {
      return null;
    }

    @Override
    public @Nullable String chooseServerAlias(
        String type, Principal @Nullable [] issuers, @Nullable Socket socket) {
      return null;
    }
  }
}
