package io.quorate.access;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.quorate.access.Secrets.Hash;
import io.quorate.command.credentials.UnusableFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The credentials that a node presents and accepts: certificates, cluster tokens and client tokens.
 * All are reloaded when their files change. Thread-safe.
 */
public final class Credentials {

  /** Whether a node's port uses TLS. */
  public enum Tls {
    OFF,
    /** Accepts both TLS and plain HTTP, for migrating a cluster. */
    OPTIONAL,
    REQUIRED
  }

  /**
   * The sources of a node's credentials.
   *
   * @param certificate file; null without TLS
   * @param key file; null without TLS
   * @param authority file with the issuers of the nodes' certificates; null if other nodes need no
   *     certificate
   * @param clusterToken a cluster token given directly; empty if there is none
   * @param clusterTokens file with tokens of the nodes; null if there is none
   * @param accounts file with tokens of clients; null if clients need none
   */
  public record Settings(
      Tls tls,
      @Nullable Path certificate,
      @Nullable Path key,
      @Nullable Path authority,
      String clusterToken,
      @Nullable Path clusterTokens,
      @Nullable Path accounts) {

    /** The settings of an unauthenticated node without TLS. */
    public static final Settings NONE = new Settings(Tls.OFF, null, null, null, "", null, null);
  }

  /**
   * The security state, as reported to operators.
   *
   * @param authenticatesNodes whether other nodes need a certificate or a token
   * @param authenticatesClients whether clients need a token
   * @param expires when the certificate or one of its issuers expires; null without one
   * @param problems why changed files could not be loaded, keyed by the variables that name the
   *     files
   */
  public record SecurityStatus(
      Tls tls,
      boolean authenticatesNodes,
      boolean authenticatesClients,
      @Nullable Instant expires,
      Map<String, Optional<String>> problems) {

    /** Whole days until the certificate expires; negative afterwards, null without one. */
    public @Nullable Long daysLeft() {
      return expires == null
          ? null
          : (Long) Math.floorDiv(Duration.between(Instant.now(), expires).toSeconds(), 86_400L);
    }
  }

  /** A long-running request that must be aborted when its login is revoked. */
  private record RevocationListener(Login login, Runnable onRevoked) {}

  private static final Logger LOG = LoggerFactory.getLogger(Credentials.class);

  private static final long POLL_INTERVAL_MILLIS = 1_000;

  /** No authentication and no TLS. */
  public static final Credentials UNSECURED = unsecured();

  private final Settings settings;
  private final @Nullable WatchedFiles<TlsContexts> tls;
  private final @Nullable WatchedFiles<ClusterTokens> clusterFile;
  private final ClusterTokens inlineClusterTokens;
  private final @Nullable WatchedFiles<Accounts> accounts;
  private final Set<RevocationListener> revocationListeners = ConcurrentHashMap.newKeySet();

  /** The login of a caller without credentials. */
  private volatile Login anonymous;

  /** Incremented whenever the tokens change. */
  private final AtomicInteger generation = new AtomicInteger();

  /** Null if there is nothing to reload. */
  private @Nullable ScheduledExecutorService poller;

  private Credentials(Settings settings, @Nullable OwnName name) throws UnusableFileException {
    this.settings = settings;
    this.tls = tls(settings, name);
    this.inlineClusterTokens =
        settings.clusterToken().isEmpty()
            ? ClusterTokens.NONE
            : ClusterTokens.read(settings.clusterToken());
    Path tokens = settings.clusterTokens();
    this.clusterFile =
        tokens == null
            ? null
            : new WatchedFiles<>(
                Map.of("CLUSTER_TOKEN_FILE", tokens),
                texts -> ClusterTokens.read(texts.get(0)),
                (valid, texts) -> valid.retain(texts.get(0)));
    Path clients = settings.accounts();
    this.accounts =
        clients == null
            ? null
            : new WatchedFiles<>(
                Map.of("AUTH_FILE", clients),
                texts -> Accounts.read(texts.get(0)),
                (valid, texts) -> valid.retain(texts.get(0)));
    this.anonymous = newAnonymous();
  }

  private static Credentials unsecured() {
    try {
      return new Credentials(Settings.NONE, null);
    } catch (UnusableFileException noFile) {
      throw new IllegalStateException(noFile);
    }
  }

  /** Loads all files, and starts polling them for changes. */
  public static Credentials read(Settings settings, @Nullable OwnName name)
      throws UnusableFileException {
    if (settings.equals(Settings.NONE)) {
      return UNSECURED;
    }
    Credentials credentials = new Credentials(settings, name);
    ScheduledExecutorService poller =
        Executors.newSingleThreadScheduledExecutor(new DefaultThreadFactory("credentials", true));
    poller.scheduleWithFixedDelay(
        credentials::pollSafely, POLL_INTERVAL_MILLIS, POLL_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    credentials.poller = poller;
    return credentials;
  }

  /** Stops polling the files. */
  public void close() {
    if (poller != null) {
      poller.shutdown();
    }
  }

  static @Nullable WatchedFiles<TlsContexts> tls(Settings settings, @Nullable OwnName name)
      throws UnusableFileException {
    Map<String, Path> files = new LinkedHashMap<>();
    Path certificate = settings.certificate();
    Path key = settings.key();
    Path authority = settings.authority();
    if (certificate != null && key != null) {
      files.put("TLS_CERT", certificate);
      files.put("TLS_KEY", key);
    }
    if (authority != null) {
      files.put("TLS_CA", authority);
    }
    TlsLoader loader = new TlsLoader(settings, name);
    return files.isEmpty() ? null : new WatchedFiles<>(files, loader, loader);
  }

  /** Catches exceptions, which would otherwise cancel the periodic task. */
  private void pollSafely() {
    try {
      poll();
    } catch (RuntimeException bug) {
      LOG.error("cannot reload certificates or tokens", bug);
    }
  }

  /** Rereads all files. Only one thread may poll. */
  void poll() {
    if (tls != null) {
      tls.poll();
    }
    boolean changed = clusterFile != null && clusterFile.poll();
    changed |= accounts != null && accounts.poll();
    if (changed) {
      anonymous = newAnonymous();
      generation.incrementAndGet();
      revocationListeners.stream()
          .filter(listener -> !isValid(listener.login()))
          .forEach(listener -> listener.onRevoked().run());
    }
  }

  private Login newAnonymous() {
    boolean byToken = !clusterTokens().header().isEmpty();
    boolean optional = byToken ? clusterTokens().optional() : settings.tls() == Tls.OPTIONAL;
    return Login.anonymous(accounts != null, authenticatesNodes() && !optional);
  }

  private boolean isValid(Login login) {
    return login.node() || accounts == null || accounts.current().has(login);
  }

  private ClusterTokens clusterTokens() {
    return clusterFile == null ? inlineClusterTokens : clusterFile.current();
  }

  private boolean authenticatesNodes() {
    boolean byCertificate = settings.tls() != Tls.OFF && settings.authority() != null;
    return byCertificate || !clusterTokens().header().isEmpty();
  }

  /** The name of the TLS provider: BoringSSL or Java. */
  public static String tlsProvider() {
    return TlsContexts.provider() == SslProvider.JDK ? "Java" : "BoringSSL";
  }

  /** Whether neither authentication nor TLS is configured. */
  public boolean isUnsecured() {
    return settings.equals(Settings.NONE);
  }

  /** Whether clients need a token. */
  public boolean authenticatesClients() {
    return accounts != null;
  }

  public Tls tls() {
    return settings.tls();
  }

  /** Increases whenever cached logins may have become invalid. */
  public int generation() {
    return generation.get();
  }

  /** The login of a caller that presents neither a token nor a certificate. */
  public Login anonymous() {
    return anonymous;
  }

  /**
   * Authenticates the value of an Authorization header.
   *
   * @param value bytes from {@code from} to {@code to}
   */
  public Login login(byte[] value, int from, int to) {
    Authorization presented = Authorization.of(value, from, to);
    Login found = presented == null ? null : find(presented);
    return found != null ? found : accounts == null ? anonymous : Login.UNKNOWN;
  }

  private @Nullable Login find(Authorization presented) {
    Hash hash = presented.hash();
    if (clusterTokens().accepted().contains(hash)) {
      return Login.NODE;
    }
    Login client = accounts == null ? null : accounts.current().find(hash);
    return client != null && presented.matchesAccount(client.name()) ? client : null;
  }

  /**
   * Runs {@code onRevoked}, on any thread, if this login is revoked. The returned action
   * unregisters the callback.
   */
  public Runnable onRevocation(Login login, Runnable onRevoked) {
    RevocationListener listener = new RevocationListener(login, onRevoked);
    revocationListeners.add(listener);
    if (!isValid(login)) { // revoked since the request arrived
      onRevoked.run();
    }
    return () -> revocationListeners.remove(listener);
  }

  /** The Authorization header that this node sends to other nodes; empty if there is none. */
  public String authorization() {
    return clusterTokens().header();
  }

  /**
   * Proves to other nodes that a node has named this client address. Empty without a cluster token.
   */
  public String signAddress(String address) {
    return clusterTokens().sign(address);
  }

  /**
   * Whether {@link #signAddress} has returned this signature, for a token that this node accepts.
   */
  public boolean verifiesAddress(String address, String signature) {
    return clusterTokens().verifies(address, signature);
  }

  /** Whether this node encrypts all its connections to others, regardless of their URL schemes. */
  public boolean alwaysEncrypts() {
    return settings.tls() == Tls.REQUIRED;
  }

  /** Whether this node tries to encrypt connections to nodes that have http URLs. */
  public boolean triesToEncrypt() {
    return alwaysEncrypts() || (settings.tls() == Tls.OPTIONAL && settings.authority() != null);
  }

  /** Creates the TLS handler for an accepted connection. */
  public SslHandler server(ByteBufAllocator allocator) {
    SslContext context = Objects.requireNonNull(tls).current().server();
    return Objects.requireNonNull(context).newHandler(allocator);
  }

  /**
   * Creates the TLS handler for a connection to another node, whose certificate must match the
   * host.
   *
   * @param host a name or an address, with or without brackets for IPv6
   * @param timeoutNanos for the handshake
   */
  public SslHandler client(ByteBufAllocator allocator, String host, int port, long timeoutNanos) {
    SslHandler handler =
        clientContext().newHandler(allocator, TlsContexts.certifiedName(host), port);
    handler.setHandshakeTimeoutMillis(TimeUnit.NANOSECONDS.toMillis(timeoutNanos));
    return handler;
  }

  private SslContext clientContext() {
    return tls == null ? DefaultClient.CONTEXT : tls.current().client();
  }

  /** For nodes without TLS of their own that reach others by https. */
  private static final class DefaultClient {
    static final SslContext CONTEXT = context();

    private static SslContext context() {
      try {
        return TlsContexts.of(null, List.of(), null).client();
      } catch (UnusableFileException noFile) {
        throw new IllegalStateException(noFile);
      }
    }
  }

  public SecurityStatus status() {
    Map<String, Optional<String>> problems = new LinkedHashMap<>();
    Stream.of(tls, clusterFile, accounts)
        .filter(Objects::nonNull)
        .forEach(files -> problems.put(files.names(), Optional.ofNullable(files.problem())));
    return new SecurityStatus(
        settings.tls(),
        !anonymous.node(),
        accounts != null,
        tls == null ? null : tls.current().expires(),
        problems);
  }
}
