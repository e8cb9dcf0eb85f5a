package io.quorate.access;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.access.Credentials.Settings;
import io.quorate.access.Credentials.Tls;
import io.quorate.core.data.Key;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What a running node still accepts while a file of credentials is unusable. */
final class InvalidFilesTest {

  private static final String KEPT = "kept " + Secrets.hashed("kept") + " write shop/\n";
  private static final String LEAKED = "leaked " + Secrets.hashed("leaked") + " write\n";
  private static final String ADDED = "added " + Secrets.hashed("added") + " write\n";
  private static final String TYPO = "typo " + Secrets.hashed("typo") + " wirte\n";
  private static final String FIRST = "first-token-0123456";
  private static final String SECOND = "second-token-0123456";

  @TempDir private Path directory = Path.of("");
  private Path accounts = Path.of("");
  private Path tokens = Path.of("");
  private Credentials credentials = Credentials.UNSECURED;

  @BeforeEach
  void start() throws Exception {
    accounts = Files.writeString(directory.resolve("clients"), KEPT + LEAKED);
    tokens = Files.write(directory.resolve("tokens"), List.of(FIRST, SECOND, "optional"));
    credentials =
        Credentials.read(new Settings(Tls.OFF, null, null, null, "", tokens, accounts), null);
    credentials.close(); // the test polls
  }

  static Stream<Named<byte[]>> filesWithoutTheLeakedToken() {
    String hash = Secrets.hashed("leaked");
    return Stream.of(
        file("deleted line", KEPT + ADDED + TYPO),
        file("comment", KEPT + ADDED + TYPO + "  #" + LEAKED),
        file("comment with slashes", KEPT + ADDED + "// " + LEAKED),
        file("comment with a semicolon", KEPT + ADDED + "; " + LEAKED),
        file("comment after a mark", KEPT + ADDED + "\ufeff# " + LEAKED),
        file("trailing comment", KEPT + ADDED.strip() + " # replaces " + hash),
        file("typo in the kept line", KEPT.replace("write", "wirte") + ADDED),
        file("repeated line", KEPT + KEPT + ADDED),
        file("too large", KEPT + ADDED + "#".repeat(8 << 20)),
        file("mark and CRLF", "\ufeff" + (KEPT + ADDED + TYPO).replace("\n", "\r\n")),
        Named.of("UTF-16", (KEPT + ADDED + TYPO).getBytes(UTF_16)),
        Named.of("UTF-16 without a mark", (KEPT + ADDED).getBytes(UTF_16LE)));
  }

  private static Named<byte[]> file(String name, String text) {
    return Named.of(name, text.getBytes(UTF_8));
  }

  @ParameterizedTest
  @MethodSource("filesWithoutTheLeakedToken")
  void onlyEarlierAccountsThatAreStillListedStay(byte[] content) throws Exception {
    Login kept = login("kept");
    int generation = credentials.generation();
    List<String> aborted = new ArrayList<>();
    credentials.onRevocation(kept, () -> aborted.add("kept"));
    credentials.onRevocation(login("leaked"), () -> aborted.add("leaked"));

    Files.write(accounts, content);
    settle();

    assertThat(login("kept")).isEqualTo(kept);
    assertThat(login("leaked")).isEqualTo(Login.UNKNOWN);
    assertThat(login("added")).isEqualTo(Login.UNKNOWN);
    assertThat(aborted).containsExactly("leaked");
    assertThat(credentials.generation()).isEqualTo(generation + 1);
    assertThat(credentials.status().problems().get("AUTH_FILE")).isPresent();
  }

  @ParameterizedTest
  @CsvSource({
    "read shop/, READ, shop/",
    "read shop/ # for now, READ, shop/",
    "write shop/a/, WRITE, shop/a/",
    "metrics, METRICS, ''",
    "admin, WRITE, shop/",
    "write, WRITE, shop/",
    "write other/, NONE, ''"
  })
  void validLineReducesRightsButAddsNone(String rights, Role role, String prefix) throws Exception {
    Files.writeString(accounts, KEPT.replace("write shop/", rights) + TYPO);
    settle();

    assertThat(login("kept").role()).isEqualTo(role);
    assertThat(login("kept").prefix()).isEqualTo(Key.of(prefix));
  }

  @Test
  void missingFileRevokesAllAccountsUntilItIsBack() throws Exception {
    Files.delete(accounts);
    settle();
    assertThat(login("kept")).isEqualTo(Login.UNKNOWN);
    assertThat(credentials.anonymous().role()).isEqualTo(Role.NONE);

    Files.writeString(accounts, KEPT + LEAKED);
    settle();
    assertThat(login("kept").name()).isEqualTo("kept");
    assertThat(credentials.status().problems()).containsEntry("AUTH_FILE", Optional.empty());
  }

  @Test
  void fileThatIsBeingReplacedRevokesNothing() throws Exception {
    int generation = credentials.generation();
    Files.delete(accounts);
    credentials.poll();
    Files.writeString(accounts, "kept sha2");
    credentials.poll();
    Files.writeString(accounts, KEPT + LEAKED);
    settle();

    assertThat(credentials.generation()).isEqualTo(generation);
  }

  @Test
  void deletedClusterTokenIsNeitherAcceptedNorSent() throws Exception {
    Files.write(tokens, List.of("# " + FIRST, SECOND + " # new", "added-token-0123456"));
    settle();

    assertThat(login(FIRST)).isEqualTo(Login.UNKNOWN);
    assertThat(login("added-token-0123456")).isEqualTo(Login.UNKNOWN);
    assertThat(login(SECOND)).isEqualTo(Login.NODE);
    assertThat(credentials.authorization()).isEqualTo("Bearer " + SECOND);
    assertThat(credentials.anonymous().node()).isFalse();
  }

  @Test
  void clusterTokensThatAreStillListedKeepTheirOrder() throws Exception {
    Files.write(tokens, List.of(SECOND, FIRST, "optional", "short"));
    settle();

    assertThat(login(SECOND)).isEqualTo(Login.NODE);
    assertThat(credentials.authorization()).isEqualTo("Bearer " + FIRST);
    assertThat(credentials.anonymous().node()).isTrue();
  }

  @Test
  void missingFileOfClusterTokensCutsOffNoNode() throws Exception {
    Files.delete(tokens);
    settle();

    assertThat(login(FIRST)).isEqualTo(Login.NODE);
  }

  @Test
  void nodeWithoutAClusterTokenLeftAdmitsNoNode() throws Exception {
    Files.writeString(tokens, "short");
    settle();

    assertThat(login(FIRST)).isEqualTo(Login.UNKNOWN);
    assertThat(credentials.anonymous().node()).isFalse();
  }

  @Test
  void removedAuthorityIsNotTrustedAlthoughAnotherIsDamaged() throws Exception {
    TestAuthority own = new TestAuthority("own");
    TestAuthority leaked = new TestAuthority("leaked");
    own.write(directory, "node");
    Path file = Files.writeString(directory.resolve("ca.pem"), own.pem() + leaked.pem());
    leaked.write(directory.resolve("other"), "other");
    TlsContexts other = contexts(directory.resolve("other")).current();
    WatchedFiles<TlsContexts> node = contexts(directory);
    assertThat(handshakeFailure(other, node.current())).isEmpty();

    Files.writeString(
        file, own.pem() + "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n");
    for (int poll = 0; poll < 3; poll++) {
      node.poll();
    }

    assertThat(node.problem()).startsWith("TLS_CA");
    assertThat(handshakeFailure(other, node.current())).isPresent();
    assertThat(handshakeFailure(node.current(), node.current())).isEmpty();
  }

  /** The node of the folder. It also trusts the test's first CA, so only its peer can refuse. */
  private WatchedFiles<TlsContexts> contexts(Path folder) throws Exception {
    Path authorities = folder.resolve("ca.pem");
    Files.copy(directory.resolve("ca.pem"), authorities, StandardCopyOption.REPLACE_EXISTING);
    return Objects.requireNonNull(
        Credentials.tls(TestAuthority.settings(Tls.REQUIRED, folder, null), null));
  }

  private static Optional<String> handshakeFailure(TlsContexts server, TlsContexts client) {
    return Optional.ofNullable(
        SelfHandshake.failure(Objects.requireNonNull(server.server()), client.client(), null));
  }

  private void settle() {
    for (int poll = 0; poll < 4; poll++) {
      credentials.poll();
    }
  }

  private Login login(String token) {
    byte[] header = ("Bearer " + token).getBytes(UTF_8);
    return credentials.login(header, 0, header.length);
  }
}
