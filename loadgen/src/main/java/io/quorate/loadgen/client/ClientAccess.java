package io.quorate.loadgen.client;

import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.quorate.client.http.Credentials;
import io.quorate.client.http.Transport;
import io.quorate.command.CommandException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Function;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** The credentials that a client presents to nodes, and the certificates that it trusts. */
public final class ClientAccess {

  /** No credentials, and the JVM's default trust store. */
  public static final ClientAccess NONE = new ClientAccess(null, null, null, "");

  private final @Nullable Path ca;
  private final @Nullable Path certificate;
  private final @Nullable Path key;
  private final String token;

  private Credentials credentials;

  /** Created lazily, for the first TLS connection. */
  private @Nullable SslContext tls;

  private ClientAccess(
      @Nullable Path ca, @Nullable Path certificate, @Nullable Path key, String token) {
    this.ca = ca;
    this.certificate = certificate;
    this.key = key;
    this.credentials = Credentials.NONE.withToken(token);
    this.token = token;
  }

  /**
   * Reads the credentials from the flags, or else from the variables {@code QUORATE_CA}, {@code
   * QUORATE_CERT}, {@code QUORATE_KEY}, {@code QUORATE_TOKEN} and {@code QUORATE_TOKEN_FILE}.
   *
   * @param flags the values of {@code --ca}, {@code --cert}, {@code --key} and {@code --token-file}
   *     that were given
   */
  public static ClientAccess read(Map<String, String> flags, Map<String, String> variables)
      throws CommandException {
    Function<String, @Nullable Path> file =
        flag -> {
          String variable = "QUORATE_" + flag.substring(2).toUpperCase(java.util.Locale.ROOT);
          String given =
              flags.getOrDefault(flag, variables.getOrDefault(variable.replace('-', '_'), ""));
          return given.isBlank() ? null : Path.of(given);
        };
    Path clientCertificate = file.apply("--cert");
    Path clientKey = file.apply("--key");
    ClientAccess access =
        new ClientAccess(
            file.apply("--ca"),
            clientCertificate,
            clientKey == null ? clientCertificate : clientKey,
            token(flags, variables, file.apply("--token-file")));
    if (access.ca != null || clientCertificate != null) {
      access.tls = access.context(null);
      access.credentials =
          access.credentials.withTls(((JdkSslContext) access.context(SslProvider.JDK)).context());
    }
    return access;
  }

  private static String token(
      Map<String, String> flags, Map<String, String> variables, @Nullable Path file)
      throws CommandException {
    String token = variables.getOrDefault("QUORATE_TOKEN", "").strip();
    try {
      if (file != null && (token.isEmpty() || flags.containsKey("--token-file"))) {
        token = Files.readString(file).replace("\ufeff", "").strip();
      }
    } catch (IOException unreadable) {
      throw CommandException.flag("--token-file", file + "", "a file that can be read");
    }
    if (!token.matches("[!-~]*")) {
      throw CommandException.badUsage("--token-file: takes one line of visible ASCII characters");
    }
    return token;
  }

  /** Builds a context with this provider, or with the fastest if that is null. */
  private SslContext context(@Nullable SslProvider provider) throws CommandException {
    SslContextBuilder builder = SslContextBuilder.forClient().sslProvider(provider);
    try {
      if (ca != null) {
        builder.trustManager(readable("--ca", ca));
      }
      if (certificate != null && key != null) {
        builder.keyManager(readable("--cert", certificate), readable("--key", key));
      }
      return builder.build();
    } catch (SSLException | IllegalArgumentException unusable) {
      throw CommandException.badUsage(
          "--ca, --cert, --key: "
              + Transport.reason(unusable)
              + "; use PEM files, and a key that begins with -----BEGIN PRIVATE KEY-----");
    }
  }

  private static File readable(String flag, Path file) throws CommandException {
    if (!Files.isReadable(file)) {
      throw CommandException.flag(flag, file.toString(), "a PEM file that can be read");
    }
    return file.toFile();
  }

  Credentials credentials() {
    return credentials;
  }

  /** The context for TLS connections. */
  synchronized SslContext tls() {
    SslContext cached = tls;
    if (cached == null) {
      try {
        cached = context(null);
      } catch (CommandException impossible) {
        throw new IllegalStateException(impossible);
      }
      tls = cached;
    }
    return cached;
  }

  /** Header fields of every request, with their line ends. */
  public String headers() {
    return token.isEmpty() ? "" : "authorization: Bearer " + token + "\r\n";
  }
}
