package io.quorate.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.quorate.access.TestAuthority;
import io.quorate.command.CommandRunner;
import io.quorate.command.LoopbackPort;
import io.quorate.command.Terminal;
import io.quorate.core.data.EpochState;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.VersionRanges;
import io.quorate.core.state.StateHead;
import io.quorate.log.snapshot.SnapshotFile;
import io.quorate.node.EmbeddedNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.Channels;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands other than running a node: each prints one line and returns an exit status. */
final class CommandsTest {

  private static final String PROBLEM =
      "{\"outcome\":\"not_applied\",\"x\":{\"detail\":\"not this\"},\"detail\":\"2 of 4 votes\"}";

  private static final String FOLLOWER = "{\"role\":\"follower\",\"incarnation\":\"1\"}";

  private final Map<String, String> variables = new HashMap<>();

  /** A mock follower: records requests and sends a canned response. */
  private final List<String> requests = new CopyOnWriteArrayList<>();

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();
  private HttpServer node = create();
  private volatile int status = 200;
  private volatile String body = "{\"id\":\"f0\",\"epoch\":4}";

  private static HttpServer create() {
    try {
      return HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    } catch (IOException failed) {
      throw new IllegalStateException(failed);
    }
  }

  @TempDir private Path directory = Path.of("");

  @BeforeEach
  void serve() {
    node.createContext(
        "/",
        exchange -> {
          boolean probe = exchange.getRequestURI().getPath().endsWith("/v1/status");
          if (!probe) {
            requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI());
          }
          boolean forwards = exchange.getRequestHeaders().containsKey("Follower-Writes");
          int code = probe ? 200 : forwards ? status : 307;
          byte[] bytes = (probe ? FOLLOWER : body).getBytes(UTF_8);
          if (body.equals(PROBLEM)) {
            exchange.getResponseHeaders().add("Content-Type", "application/problem+json");
          }
          exchange.sendResponseHeaders(code, bytes.length);
          exchange.getResponseBody().write(bytes);
          exchange.close();
        });
    node.start();
  }

  @AfterEach
  void stop() {
    node.stop(0);
  }

  private String url() {
    return "http://127.0.0.1:" + node.getAddress().getPort();
  }

  private int run(String... arguments) {
    return CommandRunner.run(
        "node",
        new Terminal(
            InputStream.nullInputStream(), out, new PrintStream(err, true, UTF_8), variables),
        arguments);
  }

  private void assertRefused(String... parts) {
    assertThat(out.toString(UTF_8)).isEmpty();
    assertThat(err.toString(UTF_8).lines()).hasSize(1);
    assertThat(err.toString(UTF_8)).contains(parts);
  }

  @Test
  void promoteSendsTheRequestAndPrintsTheResponse() {
    assertThat(run("promote", url() + "/", "--force", "--timeout", "5s")).isZero();
    assertThat(requests).containsExactly("POST /v1/promote?force=true&timeout=5s");
    assertThat(out.toString(UTF_8)).isEqualTo(body + System.lineSeparator());
    assertThat(err.toString(UTF_8)).isEmpty();
    assertThat(run("promote", url())).isZero();
    assertThat(requests).last().isEqualTo("POST /v1/promote?timeout=30s");
  }

  @Test
  void switchoverSendsItsTargetUrlEncoded() {
    assertThat(run("switchover", url(), "http://f1:80")).isZero();
    assertThat(requests).containsExactly("POST /v1/switchover?to=http%3A%2F%2Ff1%3A80&timeout=10s");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "'' | GET /v1/members",
        "--add http://n3:80 | POST /v1/members?add=http%3A%2F%2Fn3%3A80&timeout=60s",
        "--remove n1 | POST /v1/members?remove=n1&timeout=60s",
        "--remove n1 --timeout 300s --add n3 | POST /v1/members?add=n3&remove=n1&timeout=300s",
      })
  void membersAreListedOrChanged(String options, String request) {
    String[] arguments = ("members " + url() + " " + options).split(" ");
    assertThat(run(arguments)).isZero();
    assertThat(requests).containsExactly(request);
    assertThat(out.toString(UTF_8)).isEqualTo(body + System.lineSeparator());
    assertThat(err.toString(UTF_8)).isEmpty();
  }

  @Test
  void variableNamesTheClusterButPromoteDoesNotChooseAmongItsNodes() {
    variables.put("QUORATE_URL", url() + "," + url() + "/other");
    assertThat(run("promote")).isEqualTo(2);
    assertRefused("got 2 nodes");
    assertThat(run("members", "--json")).isZero();
    assertThat(run("switchover", "f1")).isZero();
    assertThat(run("promote", "--url", url())).isZero();
    assertThat(requests).hasSize(3);
  }

  @ParameterizedTest
  @CsvSource({"307, 2", "503, 1"})
  void changeIsRepeatedOnlyIfItWasNotForwarded(int responseStatus, int sent) {
    status = responseStatus;
    body = PROBLEM;
    assertThat(run("switchover", url(), "f1")).isEqualTo(1);
    assertThat(requests).hasSize(sent);
  }

  @ParameterizedTest
  @CsvSource({
    "false, https://127.0.0.1, true, with http://",
    "true, http://127.0.0.1, true, with https://",
    "true, https://127.0.0.1, false, --ca",
    "true, https://localhost, true, not for localhost",
    "true, https://127.0.0.1, true, --token-file"
  })
  void adviceNamesTheOneCause(boolean tls, String host, boolean trusted, String advice)
      throws Exception {
    new TestAuthority("ca").write(directory, "node");
    String port = Integer.toString(LoopbackPort.next());
    variables.putAll(Map.of("DATA_DIR", "none", "PORT", port, "ROLE", "leader"));
    if (tls) {
      variables.put("TLS_CERT", directory + "/cert.pem");
      variables.put("TLS_KEY", directory + "/key.pem");
      variables.put("TLS_CA", directory + "/ca.pem");
      variables.put("AUTH_FILE", directory + "/clients");
      assertThat(run("token", "alice", "admin", "--file", directory + "/clients")).isZero();
    }
    EmbeddedNode real = EmbeddedNode.start(variables);
    try {
      variables.put("QUORATE_CA", trusted ? directory + "/ca.pem" : "");
      variables.put("QUORATE_URL", host + ":" + port);
      assertThat(List.of(run("promote"), run("members"), run("backup", "-"))).containsOnly(1);
      assertThat(err.toString(UTF_8).lines()).hasSize(3).allMatch(line -> line.contains(advice));
    } finally {
      real.stop();
    }
  }

  @Test
  void commandReachesANodeBehindAProxyPath() {
    assertThat(run("promote", url() + "/quorate/")).isZero();
    assertThat(requests).containsExactly("POST /quorate/v1/promote?timeout=30s");
  }

  @ParameterizedTest
  @CsvSource({"promote, POST /new/v1/promote?timeout=30s", "members, GET /new/v1/members"})
  void commandFollowsTheRedirectOfAProxy(String command, String request) {
    node.createContext(
        "/old",
        exchange -> {
          exchange.getResponseHeaders().add("Location", url() + "/new/v1/status");
          exchange.sendResponseHeaders(308, -1);
          exchange.close();
        });
    assertThat(run(command, url() + "/old")).isZero();
    assertThat(requests).containsExactly(request);
  }

  @Test
  void tokenDoesNotFollowARedirectToAnotherServer(@TempDir Path directory) throws IOException {
    String elsewhere = url().replace("127.0.0.1", "localhost");
    node.createContext(
        "/old",
        exchange -> {
          exchange.getResponseHeaders().add("Location", elsewhere + "/v1/status");
          exchange.sendResponseHeaders(308, -1);
          exchange.close();
        });
    Path token = Files.writeString(directory.resolve("token"), "secret");
    assertThat(run("promote", url() + "/old", "--token-file=" + token)).isEqualTo(1);
    assertRefused("redirects to " + elsewhere, "give that URL");
    assertThat(requests).isEmpty();
  }

  @Test
  void hostNameWithAnUnderscoreIsResolved() {
    assertThat(run("promote", "http://my_project_leader_1.invalid:8080")).isEqualTo(1);
    assertRefused("http://my_project_leader_1.invalid:8080 does not respond", "can resolve");
  }

  @ParameterizedTest
  @CsvSource({
    "promote, 409, 1",
    "promote, 503, 1",
    "promote, 400, 2",
    "members, 503, 1",
    "members --remove=n1, 409, 1",
    "members --remove=n1, 400, 2",
  })
  void refusalPrintsItsDetailAndSetsTheExitStatus(String command, int responseStatus, int exit) {
    status = responseStatus;
    body = PROBLEM;
    assertThat(run((command + " " + url()).split(" "))).isEqualTo(exit);
    assertRefused("2 of 4 votes");
    assertThat(err.toString(UTF_8)).doesNotContain("{", "not this");
  }

  @ParameterizedTest
  @ValueSource(strings = {"<h1>Back soon</h1>", "{\"ok\":true}", "{\"epoch\":4"})
  void pageOfAProxyIsNoSuccess(String page) {
    body = page;
    assertThat(run("promote", url())).isEqualTo(1);
    assertRefused("not a node's response", "outcome is unknown");
  }

  @Test
  void responseFromAnotherServerIsReportedOnOneLine() {
    status = 404;
    body = "<html>\nnot\nhere";
    assertThat(run("promote", url())).isEqualTo(1);
    assertRefused("responded with status 404: <html> not here");
  }

  @ParameterizedTest
  @ValueSource(strings = {"promote", "members", "members --add=http://n3"})
  void unreachableNodeIsReportedOnOneLine(String command) throws IOException {
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    assertThat(run((command + " http://127.0.0.1:" + port).split(" "))).isEqualTo(1);
    assertRefused("http://127.0.0.1:" + port + " does not respond: nothing listens");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "promote | URL",
        "promote ftp://a | URL: got 'ftp://a', takes a URL",
        "promote http://a:1/?x | URL: got 'http://a:1/?x', takes a URL",
        "promote http://a:1 --froce | --froce",
        "switchover http://a:1 | TO",
        "promote http://a:1 --timeout x | --timeout: got 'x', takes a time",
        "promote http://a:1 --timeout= | --timeout: got '', takes a time",
        "promote http://a:1 --timeout 0s | --timeout: got '0s', takes a time",
        "promote http://a:1 --timeout 30 | --timeout: got '30', takes a time",
        "promote http://a:1 --timeout 3601s | --timeout: got '3601s', takes a time",
        "switchover http://a:1 b --timeout 1.s | --timeout: got '1.s', takes a time",
        "switchover http://a:1 b --timeout | --timeout",
        "switchover a b | URL: got 'a', takes a URL",
        "members http://a:1 --url http://b:1 | give one",
        "switchover http://a:1 b c | 'c'",
        "members n0:80 | URL: got 'n0:80', takes a URL",
        "members http://a:1 --add | --add",
        "members http://a:1 --add b --add c | --add",
        "members http://a:1 --remove b --timeout 5w | --timeout: got '5w', takes a time",
        "members http://a:1 n1 | n1",
        "verify | PATH",
        "verify no/such/file | PATH: got \"no/such/file\"; takes a data directory or a snapshot",
        "restore | FILE",
        "restore no/such/file --data-dir x | FILE: got \"no/such/file\"; takes a snapshot file",
        "restore . --data-dir x | FILE: got \".\"; takes a snapshot file",
        "restore pom.xml | --data-dir",
        "backup x --data-dir no/such/directory | --data-dir: got",
        "promote http://a:1 --ca no/such | --ca: ",
        "promote http://a:1 --cert pom.xml | --cert: ",
        "token alice | ROLE: got nothing, takes metrics, read, write, admin",
        "token alice boss | boss",
        "token alice read %zz | percent-encoded",
        "demote | demote",
      })
  void invalidInputIsReportedOnOneLineWithExitStatusTwo(String arguments, String expected) {
    assertThat(run(arguments.split(" "))).isEqualTo(2);
    assertRefused(expected);
  }

  @Test
  void switchoverWithoutATargetIsNotSent() {
    assertThat(run("switchover", url(), "")).isEqualTo(2);
    assertRefused("TO: got \"\"; takes the id or the URL of a follower");
    assertThat(requests).isEmpty();
  }

  @Test
  void errorStaysOnOneLineWhateverTheInput() {
    assertThat(run("promote", url(), "--timeout", "1\n2")).isEqualTo(2);
    assertRefused("--timeout: got '1 2'");
  }

  @Test
  void commandWithAnInvalidTimeoutIsNotSent() {
    assertThat(run("promote", url(), "--timeout", "5")).isEqualTo(2);
    assertRefused("--timeout: got '5'");
    assertThat(requests).isEmpty();
  }

  @Test
  void helpOfEachCommandListsItsArguments() {
    for (Map.Entry<String, String> command :
        Map.of(
                "promote", "--force",
                "switchover", "[URL] TO",
                "members", "--remove",
                "verify", "PATH",
                "restore", "--data-dir",
                "token", "AUTH_FILE")
            .entrySet()) {
      assertThat(run(command.getKey(), "--help")).isZero();
      assertThat(out.toString(UTF_8)).contains(command.getValue());
    }
    assertThat(run("--help")).isZero();
    assertThat(out.toString(UTF_8)).contains("DATA_DIR", "restore", "switchover");
  }

  @Test
  void tokenIsGeneratedAndItsLineAppendedToTheFile() throws IOException {
    Path file = Files.writeString(directory.resolve("clients"), "# no end of line");
    assertThat(run("token", "alice", "write", "orders%2F", "--file", "" + file)).isZero();
    String token = out.toString(UTF_8).strip();
    assertThat(Files.readString(file)).startsWith("# no end of line\nalice sha256:");
    assertThat(Files.readString(file)).endsWith(" write orders%2F\n").doesNotContain(token);
    assertThat(run("token")).isZero();
    assertThat(out.toString(UTF_8).lines()).hasSize(2).doesNotHaveDuplicates();
  }

  @Test
  void tokenIsNotAppendedToAFileThatNodesWouldRefuse() throws IOException {
    Path file = directory.resolve("clients");
    String almostFull = "#".repeat((8 << 20) - 200);
    Files.writeString(file, almostFull);
    assertThat(run("token", "alice", "admin", "--file", "" + file)).isZero();
    assertThat(run("token", "bob", "admin", "--file", "" + file)).isZero();
    long bytes = Files.size(file);
    out.reset();

    assertThat(run("token", "carol", "admin", "--file", "" + file)).isEqualTo(1);
    assertThat(file).hasSize(bytes);
    Files.writeString(file, "# clients\nalice admin\n");
    assertThat(run("token", "carol", "admin", "--file", "" + file)).isEqualTo(2);
    assertThat(file).hasContent("# clients\nalice admin\n");
    assertThat(run("token", "carol\n", "admin")).isEqualTo(2);

    assertThat(err.toString(UTF_8)).contains("more than 8 MiB", "line 2", "line break");
    assertThat(out.toString(UTF_8)).isEmpty();
  }

  @Test
  void snapshotIsRestoredAndVerified() throws IOException {
    Path file = Files.write(directory.resolve("snapshot"), snapshot());
    Path restored = directory.resolve("data");
    assertThat(run("verify", "" + file)).isZero();
    assertThat(run("restore", "" + file, "--data-dir", "" + restored)).isZero();
    assertThat(run("verify", "" + restored)).isZero();
    assertThat(err.toString(UTF_8)).isEmpty();
    assertThat(out.toString(UTF_8).lines()).hasSize(3);
    assertThat(out.toString(UTF_8))
        .contains("restored 2 entries, through version 8 of epoch 4 to " + restored);
  }

  @Test
  void backupOfADirectoryCanBeRestoredAndOverwritesNoFile() throws IOException {
    Path file = Files.write(directory.resolve("snapshot"), snapshot());
    String data = directory.resolve("data").toString();
    String backup = directory.resolve("backup").toString();
    assertThat(run("restore", "" + file, "--data-dir", data)).isZero();
    assertThat(run("backup", "--data-dir", data, backup)).isZero();
    assertThat(run("restore", backup, "--data-dir", data + "2")).isZero();
    assertThat(out.toString(UTF_8))
        .contains("restored 2 entries, through version 8 of epoch 4 to " + data + "2");
    assertThat(run("backup", "--data-dir", data, backup)).isEqualTo(2);
  }

  @Test
  @EnabledIfSystemProperty(named = "user.name", matches = "root")
  void filesThatRootCreatesBelongToTheOwnerOfTheirDirectory() throws IOException {
    Path file = Files.write(directory.resolve("snapshot"), snapshot());
    Path home =
        Files.setAttribute(Files.createDirectory(directory.resolve("home")), "unix:uid", 61234);
    variables.putAll(Map.of("DATA_DIR", home + "/new/data", "QUORATE_URL", url()));
    assertThat(run("restore", "" + file, "--json")).isZero();
    Files.delete(home.resolve("new/data/lock"));
    assertThat(run("backup", home + "/backup", "--json")).isZero();
    assertThat(out.toString(UTF_8)).contains("\"entries\":2", "\"bytes\":");
    try (Stream<Path> all = Files.walk(home)) {
      assertThat(all)
          .allSatisfy(each -> assertThat(Files.getAttribute(each, "unix:uid")).isEqualTo(61234));
    }
  }

  @Test
  void restoreRefusesADirectoryThatIsNotEmpty() throws IOException {
    Path file = Files.write(directory.resolve("snapshot"), snapshot());
    Path full = Files.createDirectory(directory.resolve("full"));
    Files.writeString(full.resolve("letter.txt"), "dear");
    assertThat(run("restore", "" + file, "--data-dir", "" + full)).isEqualTo(1);
    assertRefused("nothing was restored: ", full + " is not empty");
  }

  @Test
  void restoreRefusesASnapshotInsideTheTargetDirectoryAndKeepsIt() throws IOException {
    Path file = Files.write(directory.resolve("snapshot"), snapshot());
    Files.createFile(directory.resolve("restore.unfinished"));
    assertThat(run("restore", "" + file, "--data-dir", "" + directory)).isEqualTo(1);
    assertRefused("nothing was restored: ", file + " is in the directory that is to be made");
    assertThat(file).exists();
  }

  @Test
  void snapshotWithOneWrongBitIsNotRestored() throws IOException {
    byte[] bytes = snapshot();
    bytes[bytes.length / 2] ^= 1;
    Path file = Files.write(directory.resolve("snapshot"), bytes);
    Path restored = directory.resolve("data");
    assertThat(run("restore", "" + file, "--data-dir", "" + restored)).isEqualTo(1);
    assertRefused("nothing was restored: ", "snapshot", "byte ");
    assertThat(restored).doesNotExist();
    assertThat(run("verify", "" + file)).isEqualTo(1);
    assertThat(run("verify", "" + directory)).isEqualTo(1);
    assertThat(err.toString(UTF_8).lines()).hasSize(3);
  }

  private static byte[] snapshot() throws IOException {
    Leadership leadership = new Leadership(4, 42);
    StateHead state =
        new StateHead(
            new EpochState(leadership, 7, false, false, List.of()),
            leadership,
            8,
            8,
            new VersionRanges(),
            0,
            true,
            null);
    SnapshotFile.Writer writer =
        new SnapshotFile.Writer(new SnapshotFile.Head(1, 1, 0, state, List.of()));
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (WritableByteChannel to = Channels.newChannel(bytes)) {
      to.write(writer.bytes());
      writer.add(new Mutation(Key.of("a"), "1".getBytes(UTF_8), 7, 4));
      writer.add(new Mutation(Key.of("b"), null, 8, 4));
      to.write(writer.end(0));
    }
    return bytes.toByteArray();
  }
}
