package io.quorate.command.credentials;

import io.quorate.client.http.Credentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * The credentials that a command presents to a node, and the CAs that it trusts.
 *
 * @param authorities empty for the JVM's trust store
 * @param own the client certificate; null if there is none
 * @param tls a context with both of these; null for the JVM's default
 * @param token the bearer token; empty if there is none
 * @param tokenFile where the token came from; null if not from a file
 */
public record CommandCredentials(
    List<X509Certificate> authorities,
    @Nullable CertifiedKey own,
    @Nullable SSLContext tls,
    String token,
    @Nullable Path tokenFile) {

  /** No credentials, and the JVM's trust store. */
  public static final CommandCredentials NONE =
      new CommandCredentials(List.of(), null, null, "", null);

  /** This variable and the following ones are optional fallbacks for the corresponding flags. */
  private static final String CA = "QUORATE_CA";

  public static final String CERTIFICATE = "QUORATE_CERT";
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
    List<X509Certificate> authorities =
        trusted.isEmpty()
            ? List.of()
            : CertifiedKey.certificates("--ca", FileText.read("--ca", trusted.get()));
    Path chain = file(certificate, CERTIFICATE, variables).orElse(null);
    CertifiedKey own = null;
    if (chain != null) {
      Path ownKey = file(key, KEY, variables).orElse(chain); // one file may have both
      own =
          CertifiedKey.read(
              "--cert", FileText.read("--cert", chain), "--key", FileText.read("--key", ownKey));
    }
    SSLContext tls = authorities.isEmpty() && own == null ? null : context(authorities, own);
    String direct = variables.getOrDefault(TOKEN, "").strip();
    Path source =
        tokenFile == null && !direct.isEmpty()
            ? null
            : file(tokenFile, TOKEN_FILE, variables).orElse(null);
    String token =
        source != null ? readToken(source) : validToken(TOKEN, tokenFile == null ? direct : "");
    return new CommandCredentials(authorities, own, tls, token, source);
  }

  public Credentials forClient() {
    Credentials credentials = Credentials.NONE.withToken(token);
    // A pipe can be read only once.
    Path file = tokenFile;
    if (file != null && Files.isRegularFile(file)) {
      credentials = credentials.withTokenSource(() -> readToken(file));
    }
    return tls == null ? credentials : credentials.withTls(tls);
  }

  private static SSLContext context(List<X509Certificate> authorities, @Nullable CertifiedKey own)
      throws UnusableFileException {
    try {
      KeyStore trusted = emptyStore();
      for (X509Certificate authority : authorities) {
        trusted.setCertificateEntry("ca-" + trusted.size(), authority);
      }
      var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(authorities.isEmpty() ? null : trusted);
      KeyStore presented = emptyStore();
      char[] noPassword = {};
      if (own != null) {
        presented.setKeyEntry(
            "own", own.key(), noPassword, own.chain().toArray(X509Certificate[]::new));
      }
      var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      keys.init(presented, noPassword);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException | IOException refused) {
      throw new UnusableFileException("--cert: cannot be used: " + refused.getMessage());
    }
  }

  private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    return store;
  }

  private static Optional<Path> file(
      @Nullable Path flag, String variable, Map<String, String> variables) {
    return flag != null
        ? Optional.of(flag).filter(path -> !path.toString().isBlank())
        : Optional.ofNullable(variables.get(variable))
            .filter(text -> !text.isBlank())
            .map(Path::of);
  }

  private static String readToken(Path file) throws UnusableFileException {
    return validToken("--token-file", FileText.read("--token-file", file).strip());
  }

  private static String validToken(String source, String token) throws UnusableFileException {
    if (!token.matches("[!-~]*")) {
      throw new UnusableFileException(
          source
              + ": got something other than a token; takes one line of visible ASCII characters, without a comment");
    }
    return token;
  }
}
