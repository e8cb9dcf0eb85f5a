package io.quorate.loadgen.engine.client;

import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.quorate.command.credentials.CertifiedKey;
import io.quorate.command.credentials.CommandCredentials;
import java.io.UncheckedIOException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * How the Netty connections of one client reach nodes: their TLS context and common header fields.
 */
final class ClientAccess {
  private final CommandCredentials credentials;

  /** Whether requests tell a follower to forward them to its leader. */
  volatile boolean forwarding;

  /** Created lazily, for the first TLS connection. */
  private @Nullable SslContext tls;

  ClientAccess(CommandCredentials credentials) {
    this.credentials = credentials;
  }

  /** The context for TLS connections, with the fastest provider. */
  synchronized SslContext tls() {
    if (tls == null) {
      SslContextBuilder builder = SslContextBuilder.forClient();
      if (!credentials.authorities().isEmpty()) {
        builder.trustManager(credentials.authorities());
      }
      CertifiedKey own = credentials.own();
      if (own != null) {
        builder.keyManager(own.key(), own.chain());
      }
      try {
        tls = builder.build();
      } catch (SSLException unsupported) {
        // BoringSSL supports fewer types of keys than the JDK, which has accepted this one.
        tls = jdkContext(builder);
      }
    }
    return tls;
  }

  private static SslContext jdkContext(SslContextBuilder builder) {
    try {
      return builder.sslProvider(SslProvider.JDK).build();
    } catch (SSLException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** Header fields of every request, with their line ends. */
  String headers() {
    String token = credentials.token();
    return (token.isEmpty() ? "" : "authorization: Bearer " + token + "\r\n")
        + (forwarding ? "follower-writes: forward\r\n" : "");
  }
}
