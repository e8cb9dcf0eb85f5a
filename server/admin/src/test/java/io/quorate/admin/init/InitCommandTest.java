package io.quorate.admin.init;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.command.CommandRunner;
import io.quorate.command.Terminal;
import io.quorate.command.credentials.CertifiedKey;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class InitCommandTest {
  @TempDir private Path directory = Path.of("");

  private String init(int status, String... arguments) {
    return init(Map.of(), status, arguments);
  }

  private String init(Map<String, String> variables, int status, String... arguments) {
    var out = new ByteArrayOutputStream();
    var terminal =
        new Terminal(
            InputStream.nullInputStream(), out, new PrintStream(out, true, UTF_8), variables);
    String[] all =
        Stream.concat(Stream.of("init", "--dir=" + directory), Stream.of(arguments))
            .toArray(String[]::new);
    assertThat(CommandRunner.run("node", terminal, all)).as("%s", out).isEqualTo(status);
    return out.toString(UTF_8);
  }

  private String text(String file) throws Exception {
    return Files.readString(directory.resolve(file));
  }

  /** Fails unless the certificate matches the folder's key and CA. */
  private X509Certificate certificate(String folder) throws Exception {
    X509Certificate certificate =
        CertifiedKey.read("cert", text(folder + "/cert.pem"), "key", text(folder + "/key.pem"))
            .chain()
            .get(0);
    certificate.verify(
        CertifiedKey.certificates("ca", text(folder + "/ca.pem")).get(0).getPublicKey());
    return certificate;
  }

  @Test
  @Tag("slow")
  void laterRunsKeepKeysNamesAndEditsUnlessToldOtherwise() throws Exception {
    init(0, "--days=29", "Node-1,192.0.2.1,[2001:db8::1],*.a.example,bücher.example");
    X509Certificate first = certificate("node-1");
    String token = text("admin/token");
    for (String secret : new String[] {"ca.key", "node-1/key.pem", "admin/token"}) {
      assertThat(Files.getPosixFilePermissions(directory.resolve(secret)))
          .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }
    assertThat(directory.resolve(".gitignore")).as("in the user's own folder").doesNotExist();
    assertThat(text("node-1/.gitignore")).isEqualTo(text("admin/.gitignore")).isEqualTo("*\n");
    Files.writeString(directory.resolve("node-1/node.env"), text("node-1/node.env") + "ZONE=a\n");
    Files.writeString(directory.resolve("clients"), text("clients") + "# edited\n");

    assertThat(init(0)).contains("certificate renewed");
    X509Certificate renewed = certificate("node-1");
    assertThat(renewed.getNotAfter()).isAfter(first.getNotAfter());
    assertThat(renewed.getPublicKey()).isEqualTo(first.getPublicKey());
    // Type 2 is a host name, and type 7 an address.
    assertThat(
            renewed.getSubjectAlternativeNames().stream()
                .map(name -> name.get(0) + " " + name.get(1)))
        .containsExactly(
            "2 node-1",
            "7 192.0.2.1",
            "7 2001:db8:0:0:0:0:0:1",
            "2 *.a.example",
            "2 xn--bcher-kva.example",
            "2 localhost",
            "7 127.0.0.1");
    assertThat(text("node-1/node.env")).contains("ROLE=leader", "ZONE=a");
    assertThat(text("node-1/clients")).contains("# edited");
    assertThat(text("admin/token")).isEqualTo(token);
    assertThat(init(0, "https://node-1:8080")).contains("certificate kept");
    assertThat(init(1, "node-2")).contains("single-node cluster");

    String key = text("node-1/key.pem");
    Files.delete(directory.resolve("node-1/cert.pem"));
    assertThat(init(1)).contains("--new-keys");
    assertThat(text("node-1/key.pem")).isEqualTo(key);
    init(0, "--new-keys");
    assertThat(certificate("node-1").getPublicKey()).isNotEqualTo(first.getPublicKey());

    Files.delete(directory.resolve("ca.key"));
    assertThat(init(1, "--renew")).contains("ca.key is missing");
  }

  @Test
  @Tag("slow")
  void aRenewalFollowsAnEditedUrlAndReportsAnEarlierEndOfTheCa() throws Exception {
    assertThat(init(0, "--days=5000", "a,b")).contains("single node").doesNotContain("CA expires");
    String key = text("a/key.pem");
    Files.writeString(directory.resolve("a/node.env"), text("a/node.env").replace("//a:", "//c:"));

    assertThat(init(0, "--days=6000")).contains("certificate renewed", "when the CA expires");
    assertThat(certificate("a").getSubjectAlternativeNames().stream().map(name -> "" + name.get(1)))
        .startsWith("c", "b");
    assertThat(text("a/key.pem")).isEqualTo(key);
    assertThat(directory.resolve("c")).doesNotExist();
    assertThat(init(1, "a")).contains("another NODE_URL");
  }

  @Test
  @Tag("slow")
  void theServerJarSuggestsOnlyACommandThatItHas() {
    assertThat(init(Map.of("QUORATE_COMMAND", "java -jar server.jar"), 0, "a"))
        .contains("java -jar server.jar members")
        .doesNotContain("server.jar status");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "a_b",
        "../b",
        "b:99999",
        "http://b",
        "b,",
        "*.b",
        "0.0.0.0",
        "10.0.0.256",
        "A:8080",
        "root@b"
      })
  void anInvalidHostWritesNothing(String host) {
    assertThat(init(2, "a", host)).contains("HOST: got").hasLineCount(1);
    assertThat(directory).isEmptyDirectory();
  }
}
