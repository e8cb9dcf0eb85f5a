package io.quorate.access;

import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * The credentials that a command presents to a node, and the CAs that it trusts.
 *
 * @param tls null for the JVM's default
 * @param token the bearer token; empty if there is none
 */
public record CommandCredentials(@Nullable SSLContext tls, String token) {

  /** This variable and the following ones are optional fallbacks for the corresponding flags. */
  private static final String CA = "QUORATE_CA";

  private static final String CERTIFICATE = "QUORATE_CERT";
  private static final String KEY = "QUORATE_KEY";
  private static final String TOKEN = "QUORATE_TOKEN";
  private static final String TOKEN_FILE = "QUORATE_TOKEN_FILE";

  /**
   * Reads the files that the flags name, or else the variables.
   *
   * @param ca flag {@code --ca}; null if it is not given, like the others
   */
  public static CommandCredentials read(
      @Nullable Path ca,
      @Nullable Path certificate,
      @Nullable Path key,
      @Nullable Path tokenFile,
      Map<String, String> variables)
      throws UnusableFileException {
    Optional<Path> trusted = file(ca, CA, variables);
    Optional<Path> own = file(certificate, CERTIFICATE, variables);
    SSLContext tls =
        trusted.isEmpty() && own.isEmpty()
            ? null
            : context(trusted, own, file(key, KEY, variables));
    return new CommandCredentials(tls, token(tokenFile, variables));
  }

  public SSLSocketFactory sockets() {
    return tls == null ? (SSLSocketFactory) SSLSocketFactory.getDefault() : tls.getSocketFactory();
  }

  private static SSLContext context(Optional<Path> trusted, Optional<Path> own, Optional<Path> key)
      throws UnusableFileException {
    SslContextBuilder builder =
        SslContextBuilder.forClient()
            .sslProvider(SslProvider.JDK)
            .endpointIdentificationAlgorithm("HTTPS");
    if (trusted.isPresent()) {
      builder.trustManager(CertifiedKey.certificates("--ca", FileText.read("--ca", trusted.get())));
    }
    if (own.isPresent()) {
      Path ownKey = key.orElse(own.get()); // one file may have both
      CertifiedKey pair =
          CertifiedKey.read(
              "--cert",
              FileText.read("--cert", own.get()),
              "--key",
              FileText.read("--key", ownKey));
      builder.keyManager(pair.key(), pair.chain());
    }
    try {
      return ((JdkSslContext) builder.build()).context();
    } catch (SSLException refused) {
      throw new UnusableFileException("--cert: cannot be used: " + refused.getMessage());
    }
  }

  private static Optional<Path> file(
      @Nullable Path flag, String variable, Map<String, String> variables) {
    return flag != null
        ? Optional.of(flag)
        : Optional.ofNullable(variables.get(variable))
            .filter(text -> !text.isBlank())
            .map(Path::of);
  }

  private static String token(@Nullable Path tokenFile, Map<String, String> variables)
      throws UnusableFileException {
    String direct = variables.getOrDefault(TOKEN, "").strip();
    Optional<Path> file = file(tokenFile, TOKEN_FILE, variables);
    String token =
        tokenFile == null && !direct.isEmpty()
            ? direct
            : file.isEmpty() ? "" : FileText.read("--token-file", file.get()).strip();
    if (!token.matches("[!-~]*")) {
      throw new UnusableFileException(
          "--token-file: got something other than a token; takes one line of visible ASCII"
              + " characters");
    }
    return token;
  }
}
