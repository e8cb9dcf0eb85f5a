package io.quorate.it.deployment;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.Base64;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * The program of a {@link WriterPod}: one class file that needs only the JDK. It uses sockets,
 * because HTTP clients retry silently. Writes new keys with their names as values, and prints the
 * time, the key and the status or failure of each write.
 */
final class ServiceWriter {

  private static final int TIMEOUT_MILLIS = 10_000;
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private final URI url = URI.create(System.getenv("URL"));
  private final SocketFactory sockets;
  private final String prefix;
  private long sequence;

  private ServiceWriter(SocketFactory sockets, String prefix) {
    this.sockets = sockets;
    this.prefix = prefix;
  }

  /** One client connects for each write. The others keep their connections as long as they may. */
  public static void main(String[] arguments) throws IOException, GeneralSecurityException {
    String ca = System.getenv("CA");
    SocketFactory sockets = ca.isEmpty() ? SocketFactory.getDefault() : trusting(ca);
    for (int client = 0; client < WriterPod.CLIENTS; client++) {
      ServiceWriter writer = new ServiceWriter(sockets, "key-" + client + "-");
      boolean keepAlive = client > 0;
      new Thread(() -> writer.run(keepAlive)).start();
    }
  }

  private static SocketFactory trusting(String base64)
      throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    InputStream pem = new ByteArrayInputStream(Base64.getDecoder().decode(base64));
    store.setCertificateEntry(
        "ca", CertificateFactory.getInstance("X.509").generateCertificate(pem));
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return context.getSocketFactory();
  }

  private void run(boolean keepAlive) {
    while (true) {
      try (Socket socket = sockets.createSocket()) {
        socket.connect(new InetSocketAddress(url.getHost(), url.getPort()), TIMEOUT_MILLIS);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        socket.setTcpNoDelay(true);
        BufferedReader in =
            new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
        boolean open;
        do {
          open = put(socket, in);
        } while (open && keepAlive);
      } catch (IOException failed) {
        report(failed.toString());
      }
    }
  }

  /** Returns whether the connection stays open. */
  private boolean put(Socket socket, BufferedReader in) throws IOException {
    String key = prefix + sequence;
    String request =
        String.join(
            "\r\n",
            "PUT /v1/kv/" + key + " HTTP/1.1",
            "Host: " + url.getAuthority(),
            "Authorization: Bearer " + System.getenv("TOKEN"),
            "Content-Length: " + key.length(),
            "",
            key);
    socket.getOutputStream().write(request.getBytes(UTF_8));
    String status = readLine(in).split(" ", 3)[1];
    Map<String, String> headers = new HashMap<>();
    for (String line = readLine(in); !line.isEmpty(); line = readLine(in)) {
      String[] header = line.toLowerCase(Locale.ROOT).split(": ", 2);
      headers.put(header[0], header[1]);
    }
    StringBuilder body = new StringBuilder();
    for (int left = Integer.parseInt(headers.getOrDefault("content-length", "0"));
        left > 0;
        left--) {
      body.append((char) in.read());
    }
    report(status.equals("200") ? status : status + " " + body.toString().strip());
    return !"close".equals(headers.get("connection"));
  }

  private static String readLine(BufferedReader in) throws IOException {
    String line = in.readLine();
    if (line == null) {
      throw new IOException("closed without a response");
    }
    return line;
  }

  private void report(String outcome) {
    System.out.println(
        TimeUnit.NANOSECONDS.toMillis(System.nanoTime())
            + " "
            + prefix
            + sequence++
            + " "
            + outcome);
    LockSupport.parkNanos(PAUSE_NANOS);
  }
}
