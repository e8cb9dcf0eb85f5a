/**
 * The Java client of a Quorate cluster. This describes the shaded jar, which contains its
 * libraries.
 */
module io.quorate.client {
  // Netty logs through java.logging here, and allocates its buffers through jdk.unsupported.
  requires java.logging;
  requires jdk.unsupported;
  // Up to Java 21, TLS with elliptic curves needs this provider, which jlink would leave out.
  requires jdk.crypto.ec;
  requires static org.jspecify;

  exports io.quorate.client;
  exports io.quorate.client.http;
}
