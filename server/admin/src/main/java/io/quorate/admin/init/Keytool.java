package io.quorate.admin.init;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.access.Secrets;
import io.quorate.command.credentials.CertifiedKey;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Issues X.509 certificates with the keytool of the running Java, which has no API for that. Keys
 * pass through a temporary key store, whose random password is never saved.
 */
final class Keytool implements AutoCloseable {

  private static final String AUTHORITY = "authority";
  private static final String SUBJECT = "subject";
  private static final String NEW_KEY =
      "-genkeypair -keyalg EC -groupname secp256r1 -alias subject";
  private static final String PASSWORD_VARIABLE = "STORE_PASSWORD";
  private static final int MAX_COMMON_NAME_LENGTH = 64;

  private final String password = Secrets.newToken();
  private final Path store;

  Keytool() throws IOException {
    store = Files.createTempFile("quorate-", ".p12");
  }

  CertifiedKey newAuthority(int days) throws IOException, GeneralSecurityException {
    fillStore(Map.of());
    String usage = " -ext bc:critical=ca:true -ext ku:critical=keyCertSign,cRLSign";
    run(NEW_KEY + validity(days) + usage, "Quorate CA", new byte[0]);
    return generated();
  }

  /** A new key, certified for a server and a client with these names, and for loopback. */
  CertifiedKey issue(CertifiedKey authority, List<String> names, int days)
      throws IOException, GeneralSecurityException {
    fillStore(Map.of(AUTHORITY, authority));
    run(NEW_KEY + " -signer " + AUTHORITY + nodeOptions(names, days), names.get(0), new byte[0]);
    return generated();
  }

  /** As {@link #issue}, for the key of an earlier certificate. */
  CertifiedKey reissue(CertifiedKey authority, CertifiedKey earlier, List<String> names, int days)
      throws IOException, GeneralSecurityException {
    fillStore(Map.of(AUTHORITY, authority, SUBJECT, earlier));
    byte[] request = run("-certreq -alias " + SUBJECT, names.get(0), new byte[0]);
    byte[] issued =
        run("-gencert -rfc -alias " + AUTHORITY + nodeOptions(names, days), names.get(0), request);
    Certificate certificate =
        CertificateFactory.getInstance("X.509")
            .generateCertificate(new ByteArrayInputStream(issued));
    return new CertifiedKey(List.of((X509Certificate) certificate), earlier.key());
  }

  private static String nodeOptions(List<String> names, int days) {
    return validity(days)
        + " -ext ku=digitalSignature -ext eku=serverAuth,clientAuth -ext san="
        + Stream.concat(names.stream(), Stream.of("localhost", "127.0.0.1"))
            .distinct()
            .map(name -> (Host.isAddress(name) ? "ip:" : "dns:") + name)
            .collect(Collectors.joining(","));
  }

  /** Begins an hour ago, for machines whose clocks are behind. */
  private static String validity(int days) {
    return " -startdate -1H -validity " + days;
  }

  private void fillStore(Map<String, CertifiedKey> entries)
      throws IOException, GeneralSecurityException {
    KeyStore keys = KeyStore.getInstance("PKCS12");
    keys.load(null, null);
    for (Map.Entry<String, CertifiedKey> entry : entries.entrySet()) {
      Certificate[] chain = {entry.getValue().chain().get(0)};
      keys.setKeyEntry(entry.getKey(), entry.getValue().key(), password.toCharArray(), chain);
    }
    try (OutputStream out = Files.newOutputStream(store)) {
      keys.store(out, password.toCharArray());
    }
  }

  private CertifiedKey generated() throws IOException, GeneralSecurityException {
    KeyStore keys = KeyStore.getInstance(store.toFile(), password.toCharArray());
    return new CertifiedKey(
        List.of((X509Certificate) keys.getCertificate(SUBJECT)),
        (PrivateKey) keys.getKey(SUBJECT, password.toCharArray()));
  }

  /** Returns keytool's output. The options are separated by spaces. */
  private byte[] run(String options, String commonName, byte[] input)
      throws IOException, GeneralSecurityException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    command.addAll(List.of("-J-Xmx64m", "-J-XX:TieredStopAtLevel=1", "-J-Duser.language=en"));
    command.addAll(List.of(options.split(" ", -1)));
    int length = Math.min(commonName.length(), MAX_COMMON_NAME_LENGTH);
    command.addAll(List.of("-dname", "CN=" + commonName.substring(0, length)));
    command.addAll(List.of("-keystore", store.toString(), "-storepass:env", PASSWORD_VARIABLE));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().keySet().removeAll(List.of("JAVA_TOOL_OPTIONS", "_JAVA_OPTIONS"));
    builder.environment().put(PASSWORD_VARIABLE, password);
    Process process = builder.start();
    try (OutputStream out = process.getOutputStream()) {
      out.write(input);
    }
    try (InputStream in = process.getInputStream()) {
      byte[] output = in.readAllBytes();
      if (process.onExit().join().exitValue() != 0) {
        throw new GeneralSecurityException(
            new String(output, UTF_8).strip().replaceAll("\\s+", " "));
      }
      return output;
    }
  }

  @Override
  public void close() throws IOException {
    Files.deleteIfExists(store);
  }
}
