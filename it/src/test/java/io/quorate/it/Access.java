package io.quorate.it;

import io.quorate.access.Secrets;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.util.Map;

/** The security mode of this test run. Clusters are unauthenticated by default. With {@code -Dquorate.access=closed} they are secured with TLS, node certificates and client tokens. */
final class Access {

  /** The directory of the credential files inside a container. */
  static final String PLACE = "/access";

  /** The directory of the credential files on the host, one per test JVM. */
  static final Path FILES =
      Path.of("target", "access", "" + ProcessHandle.current().pid()).toAbsolutePath();

  private static final boolean SECURED = parseSecured(System.getProperty("quorate.access", "open"));

  /** Holder that generates the credentials on first use. */
  private static final class Generated {
    static final Certificates CERTIFICATES = new Certificates();
    static final Visitor ADMIN = new Visitor(CERTIFICATES.pem(), Secrets.newToken());

    static {
      CERTIFICATES.issue(FILES);
      Certificates.write(FILES.resolve("token"), ADMIN.token());
      Certificates.write(FILES.resolve("ca.pem"), CERTIFICATES.pem());
      Certificates.write(
          FILES.resolve("auth"), "test " + Secrets.hashed(ADMIN.token()) + " admin\n");
    }

    private static Map<String, String> variables(String directory) {
      return Map.of(
          "TLS_CERT", directory + "/cert.pem",
          "TLS_KEY", directory + "/key.pem",
          "TLS_CA", directory + "/ca.pem",
          "AUTH_FILE", directory + "/auth");
    }
  }

  private Access() {}

  private static boolean parseSecured(String text) {
    return switch (text) {
      case "open" -> false;
      case "closed" -> true;
      default ->
          throw new IllegalArgumentException(
              "quorate.access: got '" + text + "', takes open or closed");
    };
  }

  static boolean isClosed() {
    return SECURED;
  }

  /** The scheme of node URLs. */
  static String scheme() {
    return SECURED ? "https://" : "http://";
  }

  /**
   * The security variables of every node.
   *
   * @param directory where the node finds the credential files
   */
  static Map<String, String> variables(String directory) {
    return SECURED ? Generated.variables(directory) : Map.of();
  }

  /** Credentials that permit every request. */
  static Visitor visitor() {
    return SECURED ? Generated.ADMIN : Visitor.STRANGER;
  }

  /** The variables that give CLI commands and client examples access to the nodes. */
  static Map<String, String> forCommands() {
    return SECURED
        ? Map.of(
            "QUORATE_CA", FILES.resolve("ca.pem").toString(),
            "QUORATE_TOKEN_FILE", FILES.resolve("token").toString())
        : Map.of();
  }

  /** An HTTP client that trusts the certificates of all nodes. */
  static HttpClient.Builder client() {
    return visitor().client();
  }

  /** A request that every node authorizes. */
  static HttpRequest.Builder request(String url) {
    return visitor().request(url);
  }
}
