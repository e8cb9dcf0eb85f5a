import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * Run it as java Client.java URL, with the URL of any node, such as http://127.0.0.1:8081.
 *
 * <p>For a secured cluster: --ca FILE, --token-file FILE, and --cert FILE with --key FILE, or the
 * variables QUORATE_CA, QUORATE_TOKEN_FILE or QUORATE_TOKEN, QUORATE_CERT and QUORATE_KEY.
 */
class Client {

  static HttpClient http;
  static String token;

  public static void main(String[] args) throws Exception {
    String tokenFile = setting(args, "--token-file", "QUORATE_TOKEN_FILE");
    token =
        tokenFile == null ? System.getenv("QUORATE_TOKEN") : Files.readString(Path.of(tokenFile));
    http =
        HttpClient.newBuilder()
            .sslContext(
                tls(
                    setting(args, "--ca", "QUORATE_CA"),
                    setting(args, "--cert", "QUORATE_CERT"),
                    setting(args, "--key", "QUORATE_KEY")))
            .build();
    String keys = args[0] + "/v1/kv/";

    // Returns 200 once two followers have the write.
    HttpResponse<String> written =
        send(request(keys + "greeting?w=2").PUT(BodyPublishers.ofString("hello")));
    System.out.println(written.statusCode() + " " + written.body());

    HttpResponse<String> read = send(request(keys + "greeting?consistency=confirmed"));
    System.out.println(read.statusCode() + " " + read.body());

    send(request(keys + "visits").header("If-None-Match", "*").PUT(BodyPublishers.ofString("0")));
    System.out.println("visits: " + increment(keys + "visits"));
  }

  /** Adds one by compare-and-set, so concurrent clients lose no increment. */
  static int increment(String url) throws Exception {
    while (true) {
      HttpResponse<String> read = send(request(url + "?consistency=confirmed"));
      int next = Integer.parseInt(read.body()) + 1;
      String etag = read.headers().firstValue("ETag").orElseThrow();
      HttpResponse<String> written =
          send(request(url).header("If-Match", etag).PUT(BodyPublishers.ofString("" + next)));
      if (written.statusCode() == 200) {
        return next;
      }
      // 412: another client was faster. Nothing was written, so read again and retry.
      if (written.statusCode() != 412) {
        throw new IllegalStateException(written.body());
      }
    }
  }

  static HttpRequest.Builder request(String url) {
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url));
    return token == null ? request : request.header("Authorization", "Bearer " + token.strip());
  }

  /**
   * With FOLLOWER_WRITES=redirect, a follower responds with 307 to whatever only the leader can
   * serve. HttpClient could follow by itself, but would drop the token.
   */
  static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
    HttpResponse<String> response = http.send(request.build(), BodyHandlers.ofString());
    for (int redirects = 0; response.statusCode() == 307 && redirects < 5; redirects++) {
      URI leader = URI.create(response.headers().firstValue("Location").orElseThrow());
      if (response.uri().getScheme().equals("https") && !leader.getScheme().equals("https")) {
        break; // the token would travel unencrypted
      }
      response = http.send(request.uri(leader).build(), BodyHandlers.ofString());
    }
    if (!isFromNode(response)) {
      throw new IllegalStateException(
          "status " + response.statusCode() + " is not from a node: the outcome is unknown");
    }
    return response;
  }

  /** A proxy's own page, even with status 200, has neither a revision nor a problem document. */
  static boolean isFromNode(HttpResponse<String> response) {
    var headers = response.headers();
    return response.statusCode() == 200
        ? headers.firstValue("ETag").orElse("").matches("(W/)?\"\\d+\\.\\d+\"")
        : headers.firstValue("Content-Type").orElse("").startsWith("application/problem+json");
  }

  /** The flag's value, or else the variable's; null if neither is set. */
  static String setting(String[] args, String flag, String variable) {
    int at = Arrays.asList(args).indexOf(flag);
    return at < 0 ? System.getenv(variable) : args[at + 1];
  }

  /** Trusts the CA and presents a client certificate. Each argument is a PEM file, or null. */
  static SSLContext tls(String ca, String cert, String key) throws Exception {
    if (ca == null && cert == null) {
      return SSLContext.getDefault();
    }
    char[] none = new char[0];
    TrustManagerFactory trusted =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    KeyStore issuers = null; // null: Java's default trust store
    if (ca != null) {
      issuers = KeyStore.getInstance("PKCS12");
      issuers.load(null, none);
      for (Certificate issuer : certificates(ca)) {
        issuers.setCertificateEntry("ca-" + issuers.size(), issuer);
      }
    }
    trusted.init(issuers);
    KeyManagerFactory own = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    KeyStore identity = KeyStore.getInstance("PKCS12");
    identity.load(null, none);
    if (cert != null) {
      identity.setKeyEntry("own", key(key), none, certificates(cert));
    }
    own.init(identity, none);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(own.getKeyManagers(), trusted.getTrustManagers(), null);
    return tls;
  }

  static Certificate[] certificates(String file) throws Exception {
    try (InputStream pem = Files.newInputStream(Path.of(file))) {
      return CertificateFactory.getInstance("X.509")
          .generateCertificates(pem)
          .toArray(Certificate[]::new);
    }
  }

  /** Reads an EC or RSA key in PKCS #8 (BEGIN PRIVATE KEY), as openssl writes it. */
  static PrivateKey key(String file) throws Exception {
    String pem = Files.readString(Path.of(file)).replaceAll("-----[^-]*-----", "");
    PKCS8EncodedKeySpec spec = new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(pem));
    try {
      return KeyFactory.getInstance("EC").generatePrivate(spec);
    } catch (java.security.spec.InvalidKeySpecException other) {
      return KeyFactory.getInstance("RSA").generatePrivate(spec);
    }
  }
}
