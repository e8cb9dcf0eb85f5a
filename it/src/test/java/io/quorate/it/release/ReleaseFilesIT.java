package io.quorate.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorate.client.Operation;
import io.quorate.client.QuorateClient;
import io.quorate.client.Quorum;
import io.quorate.command.process.Launcher;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Jars;
import io.quorate.it.support.util.PortBlock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Releases the last commit, and installs and uses each file outside the checkout. */
@Tag("soak")
@Timeout(1_200)
final class ReleaseFilesIT {
  private static final String NAME = "quorate-" + Jars.VERSION;
  private static final String SERVER =
      "ROLE=leader exec \"$JAVA_HOME/bin/java\" -jar \"$RELEASE/server.jar\"";

  @TempDir private static Path release;
  @TempDir private Path directory;
  private final int port = PortBlock.next(10);
  private final String url = "http://127.0.0.1:" + port;
  private final List<Process> background = new ArrayList<>();
  private Shell shell;

  @BeforeAll
  @Timeout(1_200)
  static void build() {
    var builder = new Shell(release);
    builder.assumeCloneAnd("micromamba");
    builder.output("\"$CHECKOUT/.ci/release\" .");
  }

  @BeforeEach
  void openShell() {
    shell = new Shell(directory);
    shell.set("RELEASE", release);
    shell.set("NAME", NAME);
    shell.set("BIND_ADDRESS", "127.0.0.1");
    shell.set("PORT", port);
    shell.set("QUORATE_URL", url);
  }

  @AfterEach
  void stop() {
    background.forEach(Launcher::killTree);
    background.forEach(process -> process.onExit().join());
  }

  private void start(String script) {
    background.add(
        Command.start(shell.script(script).redirectOutput(directory.resolve("log").toFile())));
  }

  /** Starts a node or a cluster, and checks that it serves a put and a get. */
  private void serve(String script) {
    start(script);
    try (QuorateClient client = QuorateClient.builder(url).timeout(Duration.ofMinutes(2)).build()) {
      client.write(Operation.put("serving", "yes"), Quorum.ALL);
      assertThat(client.get("serving").orElseThrow().text()).isEqualTo("yes");
    }
  }

  @Test
  void buildFromAnotherCloneWithOtherSettingsIsIdentical() {
    shell.output(
        """
        umask 077
        git clone --quiet "$CHECKOUT" 'my clone'
        TZ=Asia/Kathmandu LC_ALL=C 'my clone/.ci/release'
        diff -r "$RELEASE" 'my clone/target/release'
        """);
  }

  @Test
  void usedFolderAndWrongTagAreRefused() {
    shell.output("git clone --quiet \"$CHECKOUT\" .");

    assertThat(shell.output(2, ".ci/release docs")).startsWith("docs is not empty");
    assertThat(shell.output(2, "git tag v0.0.1; .ci/release")).startsWith("the tag v0.0.1 is on");
  }

  @Test
  void checksumsCoverEveryFile() {
    assertThat(
            shell.output("cd \"$RELEASE\"; shasum --check SHA256SUMS").replace(": OK", "").lines())
        .containsExactlyInAnyOrderElementsOf(
            shell.output("ls \"$RELEASE\" | grep -v SHA256SUMS").lines().toList());
  }

  @ParameterizedTest
  @ValueSource(strings = {"tar -xzf \"$RELEASE/$NAME.tar.gz\"", "unzip \"$RELEASE/$NAME.zip\""})
  void archiveRunsANodeAndItsCommands(String unpack) {
    shell.output(unpack);
    // With this option, the launcher trains no class cache in the user's home.
    serve("ROLE=leader JAVA_TOOL_OPTIONS=-Xshare:auto exec $NAME/bin/quorate node");

    assertThat(shell.output("$NAME/bin/quorate put k hello; $NAME/bin/quorate get k"))
        .endsWith("hello");
    assertThat(shell.output("$NAME/bin/quorate --version"))
        .contains(Jars.VERSION)
        .doesNotContain("unknown");
  }

  @Test
  void loadGeneratorRunsAClusterByItself() {
    shell.output("cp \"$RELEASE/loadgen.jar\" .");

    serve("exec \"$JAVA_HOME/bin/java\" -jar loadgen.jar cluster --followers 1 --port $PORT");
  }

  @Test
  void mavenProjectResolvesAndRunsTheClientAndTheTestKit() throws IOException {
    serve(
        "exec \"$JAVA_HOME/bin/java\" -jar \"$RELEASE/loadgen.jar\" cluster --followers 2 --port $PORT");
    shell.set("LIBRARIES", System.getProperty("quorate.repository"));
    shell.output(
        "cp -R \"$CHECKOUT\"/docs/examples/java-client/{pom.xml,src} .; unzip \"$RELEASE/$NAME-maven.zip\"");
    String manual = Files.readString(Path.of("../docs/start/install.md"));
    String repositories = manual.split("```xml", 2)[1].split("```", 2)[0];
    Path pom = directory.resolve("pom.xml");
    Files.writeString(pom, Files.readString(pom).replace("<build>", repositories + "<build>"));

    String printed =
        shell.output(
            """
            # The user's repository provides the libraries, but not a Quorate that is installed there.
            mkdir libraries .mvn
            find "$LIBRARIES/" -mindepth 1 -maxdepth 1 ! -name io -exec ln -s {} libraries ';'
            MAVEN_OPTS=-XX:TieredStopAtLevel=1 sh "$CHECKOUT/mvnw" -B --strict-checksums test exec:java \\
              -Dmaven.repo.local=local -Dmaven.repo.local.tail="$PWD/libraries" -Dexec.args=$QUORATE_URL
            """);

    assertThat(printed)
        .contains("Downloaded from quorate", "Tests run: 1, Failures: 0", "visits: 1");
    assertThat(
            shell.output(
                "for jar in $NAME-maven/io/quorate/*/*/*-{sources,javadoc}.jar; do unzip -l $jar; done"))
        .contains(
            "QuorateClient.java",
            "QuorateClient.html",
            "QuorateCluster.java",
            "QuorateCluster.html");
  }

  @Test
  void clientInALinkedRuntimeAcceptsTheCertificatesOfInit() throws IOException {
    shell.output("tar -xzf \"$RELEASE/$NAME.tar.gz\"; $NAME/bin/quorate init 127.0.0.1:$PORT");
    start("cd quorate-cluster/127*; TLS_CERT=cert.pem TLS_KEY=key.pem TLS_CA=ca.pem " + SERVER);
    Files.writeString(
        directory.resolve("Main.java"),
        """
        import io.quorate.client.QuorateClient;
        import io.quorate.client.http.Credentials;
        import java.nio.file.Path;
        import java.time.Duration;

        class Main {
          public static void main(String[] args) throws Exception {
            var builder = QuorateClient.builder(args[0]).timeout(Duration.ofMinutes(2));
            try (var client = builder.credentials(Credentials.NONE.withCa(Path.of(args[1]))).build()) {
              client.put("k", "hello");
              System.out.println(client.get("k").orElseThrow().text());
            }
          }
        }
        """);

    String printed =
        shell.output(
            """
            unzip -j "$RELEASE/$NAME-maven.zip" "*/client-$VERSION.jar"
            "$JAVA_HOME/bin/javac" -cp client-$VERSION.jar Main.java
            "$JAVA_HOME/bin/jlink" -p client-$VERSION.jar --add-modules io.quorate.client --output runtime
            runtime/bin/java Main https://127.0.0.1:$PORT quorate-cluster/127*/ca.pem
            """);

    assertThat(printed.lines()).contains("hello");
  }

  @ParameterizedTest
  @ValueSource(strings = {"py3-none-any.whl", "sdist.tar.gz"})
  void pythonPackageInstallsAndRuns(String suffix) {
    serve(SERVER);
    shell.set("PACKAGE", release.resolve(NAME + "-" + suffix));

    String printed =
        shell.output(
            """
            python=$("$CHECKOUT/.ci/conda" python=3.11 pip flit-core)/python3
            "$python" -m pip install --no-index --no-build-isolation --no-cache-dir --target site "$PACKAGE"
            PYTHONPATH=site "$python" - <<END
            import quorate
            with quorate.Client("$QUORATE_URL") as client:
                client.put("k", "hello")
                print(client.get("k").text)
            END
            """);

    assertThat(printed).contains("installed " + NAME).endsWith("hello");
  }

  @Test
  void npmPackageInstallsAndRuns() {
    serve(SERVER);

    String printed =
        shell.output(
            """
            PATH=$("$CHECKOUT/.ci/conda" nodejs==26.10.0):$PATH
            npm install --offline --no-audit --prefix . "$RELEASE/$NAME-npm.tgz"
            node --input-type=module <<END
            import { Client } from "quorate";
            console.log((await new Client("$QUORATE_URL").get("serving")).text);
            END
            """);

    assertThat(printed).endsWith("yes");
  }

  @Test
  void chartRendersNodesOfThisVersion() {
    String printed =
        shell.output(
            """
            PATH=$("$CHECKOUT/.ci/conda" kubernetes-helm):$PATH
            helm template quorate "$RELEASE/$NAME-chart.tgz" --set backup.enabled=true
            """);

    assertThat(printed).contains("kind: StatefulSet", "quorate:" + Jars.VERSION, "quorate backup");
  }

  @Test
  void siteHasThePagesAndTheReports() {
    assertThat(shell.output("unzip -Z1 \"$RELEASE/$NAME-site.zip\"").lines())
        .contains(
            NAME + "-site/index.html",
            NAME + "-site/http.html",
            NAME + "-site/charts/published/closed/report.html");
  }

  @Test
  void componentListNamesTheBundledLibrariesButNoneOfTheTests() throws IOException {
    JsonNode list = new ObjectMapper().readTree(release.resolve(NAME + ".cdx.json").toFile());

    assertThat(list.path("bomFormat").asText()).isEqualTo("CycloneDX");
    assertThat(list.at("/metadata/component/version").asText()).isEqualTo(Jars.VERSION);
    assertThat(list.path("components").findValuesAsText("name"))
        .contains("netty-handler", "httpcore5", "logback-classic", "jfreechart", "picocli")
        .doesNotContain("junit-jupiter", "assertj-core");
  }
}
