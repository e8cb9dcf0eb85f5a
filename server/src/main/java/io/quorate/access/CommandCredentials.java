package io.quorate.access;

import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * The credentials that a command presents to a node, and the CAs that it trusts.
 *
 * @param sockets for https
 * @param authorization the Authorization header; empty if there is none
 */
public record CommandCredentials(SSLSocketFactory sockets, String authorization) {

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
    SslContextBuilder builder =
        SslContextBuilder.forClient()
            .sslProvider(SslProvider.JDK)
            .endpointIdentificationAlgorithm("HTTPS");
    Optional<Path> trusted = file(ca, CA, variables);
    if (trusted.isPresent()) {
      builder.trustManager(CertifiedKey.certificates("--ca", FileText.read("--ca", trusted.get())));
    }
    Optional<Path> own = file(certificate, CERTIFICATE, variables);
    if (own.isPresent()) {
      Path ownKey = file(key, KEY, variables).orElse(own.get()); // one file may have both
      CertifiedKey pair =
          CertifiedKey.read(
              "--cert",
              FileText.read("--cert", own.get()),
              "--key",
              FileText.read("--key", ownKey));
      builder.keyManager(pair.key(), pair.chain());
    }
    try {
      return new CommandCredentials(
          ((JdkSslContext) builder.build()).context().getSocketFactory(),
          authorization(tokenFile, variables));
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

  private static String authorization(@Nullable Path tokenFile, Map<String, String> variables)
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
    return token.isEmpty() ? "" : "Bearer " + token;
  }
}
