package io.quorate.http.exchange;

import io.netty.util.NetUtil;
import io.quorate.access.Client;
import io.quorate.access.Credentials;
import io.quorate.access.Login;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The remote end of one connection. Caches the last token lookup by the token's bytes. Owned by the
 * connection's event loop.
 */
public final class Caller {

  private static final byte[] EMPTY = {};

  private final Credentials credentials;
  private final @Nullable SocketAddress address;
  private final @Nullable SocketAddress localAddress;

  /** Whether the connection is encrypted. */
  private boolean encrypted;

  /** Whether the client has presented a node certificate. */
  private boolean certified;

  /** The last Authorization value. {@link #login} caches its lookup for {@link #generation}. */
  private byte[] lastAuthorization = EMPTY;

  private Login login = Login.UNKNOWN;
  private int generation = -1;

  private record Identified(@Nullable String forwardedFor, int generation, Client client) {}

  /** The last result of {@link #client}. */
  private volatile @Nullable Identified identified;

  /** The result of {@link #forwardedFor()} for {@link #signedGeneration}. */
  private String signedAddress = ForwardedFor.UNNAMED;

  private int signedGeneration = -1;

  /** Which values of Host the caller may use; null for all. */
  private @Nullable Predicate<String> allowedHosts;

  /** The last value of Host that {@link #allowedHosts} accepted on the fast path. */
  private byte[] lastAllowedHost = EMPTY;

  /**
   * @param address the remote address; null if the connection has none
   * @param localAddress null if the connection has none
   */
  public Caller(
      Credentials credentials,
      @Nullable SocketAddress address,
      @Nullable SocketAddress localAddress) {
    this.credentials = credentials;
    this.address = address;
    this.localAddress = localAddress;
  }

  /** Records a completed TLS handshake. */
  public void encrypted(boolean hasNodeCertificate) {
    encrypted = true;
    certified = hasNodeCertificate;
  }

  /** Restricts the values of Host that the caller may use without TLS. */
  public void restrictHosts(Predicate<String> allowed) {
    allowedHosts = allowed;
  }

  public boolean mayUseHost(String host) {
    return allowedHosts == null || encrypted || allowedHosts.test(host);
  }

  /** As {@link #mayUseHost(String)}, for the bytes between {@code from} and {@code to}. */
  public boolean mayUseHost(byte[] head, int from, int to) {
    if (allowedHosts == null
        || Arrays.equals(head, from, to, lastAllowedHost, 0, lastAllowedHost.length)) {
      return true;
    }
    boolean allowed = mayUseHost(new String(head, from, to - from, StandardCharsets.US_ASCII));
    if (allowed) {
      lastAllowedHost = Arrays.copyOfRange(head, from, to);
    }
    return allowed;
  }

  public boolean isEncrypted() {
    return encrypted;
  }

  /** Whether the caller has presented a node certificate. */
  public boolean hasNodeCertificate() {
    return certified;
  }

  /** Whether the connection is plaintext although TLS is required. */
  public boolean mustEncrypt() {
    return !encrypted && credentials.tls() == Credentials.Tls.REQUIRED;
  }

  /**
   * Returns the identity for a request without an Authorization header.
   *
   * @param forwarded whether the request has Via, in which case the forwarder's certificate confers
   *     no rights
   */
  public Login login(boolean forwarded) {
    return certified && !forwarded ? Login.NODE : credentials.anonymous();
  }

  /**
   * Returns the identity for this Authorization value. A peer with a node certificate is accepted
   * even if this node no longer knows its token, or does not know it yet.
   *
   * @param value holds the header value between {@code from} and {@code to}
   */
  public Login login(byte[] value, int from, int to, boolean forwarded) {
    Login resolved = lookUp(value, from, to);
    return certified && !forwarded && resolved.equals(Login.UNKNOWN) ? Login.NODE : resolved;
  }

  private Login lookUp(byte[] value, int from, int to) {
    if (generation != credentials.generation()
        || !Arrays.equals(value, from, to, lastAuthorization, 0, lastAuthorization.length)) {
      generation = credentials.generation();
      lastAuthorization = Arrays.copyOfRange(value, from, to);
      login = credentials.login(lastAuthorization, 0, lastAuthorization.length);
    }
    return login;
  }

  /** Returns the identity for these Authorization values. */
  Login login(List<String> values, boolean forwarded) {
    if (values.isEmpty()) {
      return login(forwarded);
    }
    if (values.size() > 1) {
      return Login.UNKNOWN;
    }
    byte[] value = values.get(0).strip().getBytes(StandardCharsets.ISO_8859_1);
    return login(value, 0, value.length, forwarded);
  }

  /** Returns the last Authorization value that was looked up. The array must not be modified. */
  public byte[] lastAuthorization() {
    return lastAuthorization;
  }

  /** The address without the port; null if the connection has none. */
  public @Nullable InetAddress address() {
    return withoutPort(address);
  }

  /**
   * Returns the client of a request on this connection. Any thread may call.
   *
   * @param forwardedFor as {@link ForwardedFor#find} returns it
   */
  Client client(String name, @Nullable String forwardedFor) {
    int current = credentials.generation();
    Identified last = identified;
    if (last == null
        || last.generation() != current
        || !last.client().name().equals(name)
        || !Objects.equals(last.forwardedFor(), forwardedFor)) {
      last = new Identified(forwardedFor, current, identify(name, forwardedFor));
      identified = last;
    }
    return last.client();
  }

  /** Only a node may name another address, or a client could blame others for its writes. */
  private Client identify(String name, @Nullable String forwardedFor) {
    ForwardedFor claim = forwardedFor == null ? null : ForwardedFor.parse(forwardedFor);
    if (claim != null
        && (login(/* forwarded= */ false).node()
            || credentials.verifiesAddress(claim.address(), claim.signature()))) {
      return new Client(name, claim.address(), /* forwarded= */ false);
    }
    InetAddress from = address();
    return new Client(
        name, from == null ? "" : NetUtil.toAddressString(from), forwardedFor != null);
  }

  /** Returns the value of {@link Request#FORWARDED} that names this caller to another node. */
  public String forwardedFor() {
    InetAddress from = address();
    if (from != null && signedGeneration != credentials.generation()) {
      signedGeneration = credentials.generation();
      String text = NetUtil.toAddressString(from);
      signedAddress = new ForwardedFor(text, credentials.signAddress(text)).value();
    }
    return signedAddress;
  }

  /** Whether the connection comes from this node's host. */
  public boolean isLocal() {
    InetAddress from = address();
    return from != null && (from.isLoopbackAddress() || from.equals(withoutPort(localAddress)));
  }

  private static @Nullable InetAddress withoutPort(@Nullable SocketAddress endpoint) {
    return endpoint instanceof InetSocketAddress internet ? internet.getAddress() : null;
  }
}
