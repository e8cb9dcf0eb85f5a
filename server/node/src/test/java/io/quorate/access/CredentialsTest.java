package io.quorate.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quorate.access.Credentials.Settings;
import io.quorate.access.Credentials.Tls;
import io.quorate.command.credentials.UnusableFileException;
import io.quorate.core.data.Key;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Authentication by token, and reloading of changed files. */
final class CredentialsTest {

  private static final String TOKEN = Secrets.newToken();

  @TempDir private Path directory = Path.of("");

  private Path accounts(String... lines) throws Exception {
    return Files.write(directory.resolve("auth"), List.of(lines));
  }

  private static Settings settings(String clusterToken, @Nullable Path accounts) {
    return new Settings(Tls.OFF, null, null, null, clusterToken, null, accounts);
  }

  private static Optional<String> problem(Credentials credentials, String files) {
    return credentials.status().problems().getOrDefault(files, Optional.empty());
  }

  private static String line(String name, String token, String rest) {
    return name + " " + Secrets.hashed(token) + " " + rest;
  }

  private static Login login(Credentials credentials, String value) {
    byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
    return credentials.login(bytes, 0, bytes.length);
  }

  private static String basic(String name, String token) {
    byte[] pair = (name + ":" + token).getBytes(StandardCharsets.UTF_8);
    return "Basic " + Base64.getEncoder().encodeToString(pair);
  }

  @Test
  void clientAuthenticatesWithItsTokenAsBearerOrPassword() throws Exception {
    String cluster = Secrets.newToken();
    Credentials credentials =
        Credentials.read(
            settings(cluster, accounts("# all", "", line("a", TOKEN, "read x%20/"))), null);
    Login known = new Login("a", Role.READ, false, Key.of("x /"), Secrets.hashed(TOKEN));
    assertThat(login(credentials, "Bearer " + TOKEN)).isEqualTo(known);
    assertThat(login(credentials, "bearer  " + TOKEN)).isEqualTo(known);
    assertThat(login(credentials, basic("a", TOKEN))).isEqualTo(known);
    assertThat(login(credentials, basic("", TOKEN))).isEqualTo(known);
    assertThat(login(credentials, "Bearer " + cluster)).isEqualTo(Login.NODE);
    for (String wrong :
        new String[] {
          basic("b", TOKEN),
          basic("a", TOKEN + "x"),
          "Bearer ",
          "Bearer x",
          "Basic !",
          "Basic eA==",
          "Digest a",
          ""
        }) {
      assertThat(login(credentials, wrong)).as(wrong).isEqualTo(Login.UNKNOWN);
    }
    assertThat(credentials.anonymous().role()).isEqualTo(Role.NONE);
  }

  @Test
  void clientTokensAreIgnoredWithoutAnAuthFile() throws Exception {
    Credentials credentials = Credentials.read(settings("a-token-of-the-nodes", null), null);
    assertThat(login(credentials, "Bearer whatever")).isEqualTo(credentials.anonymous());
    assertThat(credentials.anonymous().role()).isEqualTo(Role.ADMIN);
    assertThat(credentials.anonymous().node()).isFalse();
    assertThat(Credentials.UNSECURED.anonymous().node()).isTrue();
  }

  @Test
  void invalidLinesAreExplainedWithoutLeakingTokens() throws Exception {
    assertRefused("line 2", "2 fields", "# n", "a b");
    assertRefused("line 1", "not a token hash", "a " + TOKEN + " read");
    assertRefused("line 1", "got the role root, takes metrics", line("a", TOKEN, "root"));
    assertRefused("line 1", "the name", line("a:b", TOKEN, "read"));
    assertRefused("line 1", "percent-encoded", line("a", TOKEN, "read %2"));
    assertRefused("line 1", "admin cannot be restricted", line("a", TOKEN, "admin x/"));
    assertRefused("line 2", "has this hash", line("a", TOKEN, "read"), line("b", TOKEN, "read"));
  }

  @Test
  void prefixInALegacyEncodingIsRefusedButACommentIsNot() throws Exception {
    assertRefused("line 1", "not UTF-8", line("a", TOKEN, "read caf%E9/"));

    Path file = accounts();
    String text = "# caf\u00e9\n" + line("a", TOKEN, "read caf\u00e9/");
    Files.writeString(file, text, StandardCharsets.ISO_8859_1);
    assertThatThrownBy(() -> Credentials.read(settings("a-token-of-the-nodes", file), null))
        .hasMessageContainingAll("line 2", "not UTF-8");
  }

  private void assertRefused(String where, String why, String... lines) throws Exception {
    Path file = accounts(lines);
    assertThatThrownBy(() -> Credentials.read(settings("a-token-of-the-nodes", file), null))
        .isInstanceOf(UnusableFileException.class)
        .hasMessageStartingWith("AUTH_FILE: " + where + ": ")
        .hasMessageContaining(why)
        .hasMessageNotContainingAny(TOKEN, "\n");
  }

  @Test
  void reloadRevokesOldTokensAndAbortsTheirRequests() throws Exception {
    Path file = accounts(line("a", TOKEN, "read"), line("b", "other", "read"));
    Credentials credentials = Credentials.read(settings("a-token-of-the-nodes", file), null);
    int generation = credentials.generation();
    AtomicBoolean revokedA = new AtomicBoolean();
    AtomicBoolean revokedB = new AtomicBoolean();
    credentials.onRevocation(login(credentials, "Bearer " + TOKEN), () -> revokedA.set(true));
    credentials.onRevocation(login(credentials, "Bearer other"), () -> revokedB.set(true));

    accounts(line("a", "renewed", "read"), line("b", "other", "read"));
    await().until(() -> login(credentials, "Bearer " + TOKEN).equals(Login.UNKNOWN));
    await().untilTrue(revokedA);
    assertThat(revokedB).isFalse();
    assertThat(credentials.generation()).isGreaterThan(generation);
    assertThat(credentials.status().problems()).containsEntry("AUTH_FILE", Optional.empty());
  }

  @Test
  void nodesAcceptAllClusterTokensAndSendTheFirst() throws Exception {
    Path file =
        Files.writeString(directory.resolve("cluster"), "new-token-0123456\nold-token-0123456\n");
    Credentials credentials =
        Credentials.read(new Settings(Tls.OFF, null, null, null, "", file, null), null);
    assertThat(credentials.authorization()).isEqualTo("Bearer new-token-0123456");
    assertThat(login(credentials, "Bearer old-token-0123456")).isEqualTo(Login.NODE);
    assertThat(credentials.anonymous().node()).isFalse();
    Files.writeString(file, "optional\nnew-token-0123456\n");
    await().until(() -> credentials.anonymous().node());
    assertThat(credentials.authorization()).isEqualTo("Bearer new-token-0123456");
  }

  @Test
  @Tag("slow")
  void certificateIsReplacedOnlyByOneThatOtherNodesAccept() throws Exception {
    TestAuthority ca = new TestAuthority("ca");
    ca.write(directory, "n0");
    Credentials credentials =
        Credentials.read(TestAuthority.settings(Tls.REQUIRED, directory, null), null);
    assertThat(credentials.status().daysLeft()).isZero();
    String names = "TLS_CERT, TLS_KEY, TLS_CA";
    assertThat(credentials.status().problems()).containsEntry(names, Optional.empty());

    TestAuthority otherCa = new TestAuthority("stranger");
    Files.writeString(directory.resolve("cert.pem"), otherCa.certificate("x").getCertificatePEM());
    await().until(() -> problem(credentials, names).isPresent());
    assertThat(problem(credentials, names).orElseThrow())
        .startsWith("TLS_KEY: the key does not match the certificate in TLS_CERT");

    ca.write(directory, "n1");
    await().until(() -> problem(credentials, names).isEmpty());
    otherCa.write(directory.resolve("other"), "x");
    Files.copy(
        directory.resolve("ca.pem"),
        directory.resolve("other/ca.pem"),
        StandardCopyOption.REPLACE_EXISTING);
    assertThatThrownBy(
            () ->
                Credentials.read(
                    TestAuthority.settings(Tls.REQUIRED, directory.resolve("other"), null), null))
        .hasMessageStartingWith("TLS_CERT: other nodes would refuse the certificate of CN=x: ");
  }
}
