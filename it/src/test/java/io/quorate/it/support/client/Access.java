package io.quorate.it.support.client;

import io.quorate.access.Secrets;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.util.Map;

/**
 * The security mode of this test run. Clusters are unauthenticated by default. With {@code
 * -Dquorate.access=closed} they are secured with TLS, node certificates and client tokens.
 */
public final class Access {

  /** The directory of the credential files inside a container. */
  public static final String CONTAINER_DIR = "/access";

  /** The directory of the credential files on the host, one per test JVM. */
  public static final Path HOST_DIR =
      Path.of("target", "access", "" + ProcessHandle.current().pid()).toAbsolutePath();

  private static final boolean SECURED = parseSecured(System.getProperty("quorate.access", "open"));

  /** Holder that generates the credentials on first use. */
  private static final class Generated {
    static final Certificates CERTIFICATES = new Certificates();
    static final ClientCredentials ADMIN =
        new ClientCredentials(CERTIFICATES.pem(), Secrets.newToken());

    static {
      CERTIFICATES.issue(HOST_DIR);
      Certificates.write(HOST_DIR.resolve("token"), ADMIN.token());
      Certificates.write(HOST_DIR.resolve("ca.pem"), CERTIFICATES.pem());
      Certificates.write(
          HOST_DIR.resolve("auth"), "test " + Secrets.hashed(ADMIN.token()) + " admin\n");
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

  public static boolean isSecured() {
    return SECURED;
  }

  /** The scheme of node URLs. */
  public static String scheme() {
    return SECURED ? "https://" : "http://";
  }

  /**
   * The security variables of every node.
   *
   * @param directory where the node finds the credential files
   */
  public static Map<String, String> variables(String directory) {
    return SECURED ? Generated.variables(directory) : Map.of();
  }

  /** Credentials that permit every request. */
  public static ClientCredentials adminCredentials() {
    return SECURED ? Generated.ADMIN : ClientCredentials.ANONYMOUS;
  }

  /** The variables that give CLI commands and client examples access to the nodes. */
  public static Map<String, String> commandEnvironment() {
    return SECURED
        ? Map.of(
            "QUORATE_CA", HOST_DIR.resolve("ca.pem").toString(),
            "QUORATE_TOKEN_FILE", HOST_DIR.resolve("token").toString())
        : Map.of();
  }

  /** An HTTP client that trusts the certificates of all nodes. */
  public static HttpClient.Builder client() {
    return adminCredentials().client();
  }

  /** A request that every node authorizes. */
  public static HttpRequest.Builder request(String url) {
    return adminCredentials().request(url);
  }
}
