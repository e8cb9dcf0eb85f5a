package io.quorate.loadgen.grader.grade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.charts.file.SweepFile;
import io.quorate.charts.json.Json;
import io.quorate.command.SavedFile;
import io.quorate.loadgen.engine.client.StopSignal;
import io.quorate.loadgen.grader.compose.ComposeProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

final class IsolationTest {
  private final Path folder;

  IsolationTest(@TempDir Path directory) throws IOException {
    folder = Files.createDirectory(directory.toRealPath().resolve("lab4"));
    Files.createSymbolicLink(folder.resolve("link"), directory);
  }

  private ObjectNode project(String yaml) {
    Object document = new Yaml().load(yaml.replace("HERE", folder.toString()));
    return Json.MAPPER.valueToTree(document);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "services: {a: {privileged: true}}",
        "services: {a: {network_mode: host}}",
        "services: {a: {pid: host}}",
        "services: {a: {cap_add: [CHOWN, NET_ADMIN]}}",
        "services: {a: {unknown_key: 1}}",
        "services: {a: {volumes: ['HERE/../engine.sock:/s:ro']}}",
        "services: {a: {volumes: [{type: bind, source: HERE/link/new}]}}",
        "services: {a: {build: {context: HERE/..}}}",
        "services: {a: {build: {context: HERE, network: host}}}",
        "services: {a: {build: {additional_contexts: {c: HERE/..}}}}",
        "services: {a: {build: {ssh: [default]}}}",
        "services: {a: {credential_spec: {file: key}}}",
        "services: {a: {security_opt: [no-new-privileges, 'seccomp=file']}}",
        "services: {a: {volumes_from: ['container:a']}}",
        "services: {a: {post_start: [{privileged: true}]}}",
        "services: {a: {use_api_socket: true}}",
        "configs: {c: {environment: HOME}}",
        "volumes: {v: {driver_opts: {o: bind}}}",
        "volumes: {v: {driver_opts: {type: tmpfs, device: HERE/.., o: 'size=1m,rbind'}}}",
        "volumes: {v: {driver_opts: {type: ext4, device: tmpfs}}}",
        "networks: {n: {driver: macvlan}}",
        "secrets: {s: {file: HERE-other/key}}"
      })
  void refusalNamesTheFlag(String yaml) {
    assertThatThrownBy(() -> new Privileges(folder).check(project(yaml)))
        .hasMessageEndingWith("--trust");
  }

  @Test
  void ordinaryFileIsAcceptedAndSharesNothing() throws Exception {
    Files.writeString(folder.resolve("app.py"), "code");
    ObjectNode project =
        project(
            """
            name: shared
            networks: {net: {name: shared, driver: bridge}}
            services:
              a: {build: {context: HERE}, image: shared, container_name: one, networks: {net: null}}
              b: {image: 'shared:latest', privileged: false, ports: ['80:80'], volumes: ['HERE:/app:rw', 'data:/d']}
            """);
    RunningPart.retain(project, List.of("a", "b"));
    new Privileges(folder).check(project);
    Path mounts = folder.resolveSibling("mounts");
    new IsolatedFile(folder, mounts).rewrite(project, new StopSignal());
    assertThat(project.toString())
        .doesNotContain("shared", "ports", "container_name")
        .contains(mounts + "/m0:/app:rw", "data:/d");
    assertThat(project.at("/services/a/networks/net/aliases/0").asText()).isEqualTo("one");
    assertThat(project.at("/services/b/build/context").asText()).isEqualTo(folder.toString());
    assertThat(mounts.resolve("m0/app.py")).hasContent("code");
    assertThat(mounts.resolve("m0/link")).isSymbolicLink();
  }

  @Test
  void mountIsNotCopiedAfterTheTimeLimit() throws Exception {
    Files.writeString(folder.resolve("app.py"), "code");
    Path mounts = folder.resolveSibling("mounts");
    StopSignal limit = new StopSignal();
    limit.request();
    ObjectNode project = project("services: {a: {volumes: ['HERE:/app']}}");
    new IsolatedFile(folder, mounts).rewrite(project, limit);
    assertThat(mounts).isEmptyDirectory();
  }

  @Test
  void editedStoreIsNotDoneAndForeignResultsAreKept() throws Exception {
    Submission store = new Submission("ann", folder, folder.resolveSibling("results"));
    SavedFile.write(store.results().resolve(SweepFile.NAME), "{}");
    assertThatThrownBy(store::clearResults).hasMessageContaining("an earlier sweep");
    store.markDone(store.fingerprint());
    assertThat(store.isDone(store.fingerprint())).isTrue();
    Files.writeString(folder.resolve("app.py"), "code");
    assertThat(store.isDone(store.fingerprint())).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "env_file: ~/variables}}",
        "env_file: deep/../../variables}}",
        "env_file: '${FILE:-x}'}}",
        "env_file: 'x !reset'}}",
        "env_file: ../variables}}",
        "<<: {env_file: ../variables}, env_file: !reset []}}",
        "env_file: !reset ../variables}}",
        "extends: {service: '${BASE}'}}}",
        "}, a: !!set {env_file: x}}",
        "env_file: !!pairs [path: x]}}",
        "!!binary ZW52X2ZpbGU=: x}}",
        "!!merge env_file: [path: x]}}",
        "label_file: ../labels}}",
        "extends: {file: ../other.yml, service: a}}}",
        "}}\n---\nservices: {leader: {env_file: ../variables}}",
        "ports: !reset [], image: !override x}}\ninclude: [other.yml]"
      })
  void composeOpensOtherFilesOnlyWithTrust(String end) throws Exception {
    Files.createSymbolicLink(
        folder.resolve("deep"), Files.createDirectories(folder.resolve("a/b")));
    Files.writeString(folder.resolve("compose.yml"), "services: {leader: {" + end);
    Files.writeString(folder.resolveSibling("other.yml"), "services: {a: {}}");
    Path ran = folder.resolveSibling("ran");
    String script = ": > \"$0\"; echo 'services: {leader: {privileged: true}, follower1: {}}'";
    var compose = new ComposeProgram(List.of("sh", "-c", script, ran.toString()), Map.of());
    var store = new Submission("ann", folder, folder.resolveSibling("results"));
    store.clearResults();
    assertThatThrownBy(() -> new Deployment(store, compose, false, line -> {}))
        .hasMessageEndingWith("--trust");
    assertThat(ran).doesNotExist();
    new Deployment(store, compose, true, line -> {}).close();
    assertThat(ran).exists();
  }

  @Test
  void outermostVisibleComposeFileIsTheStore() throws Exception {
    for (String each : List.of("pr/lab 4", "pr/lab 4/tests", "pr/.devcontainer")) {
      SavedFile.write(folder.resolve(each).resolve("compose.yml"), "");
    }
    var store = new Submission("ann", folder, folder.resolveSibling("results"));
    assertThat(store.composeDirectory()).isEqualTo(folder.resolve("pr/lab 4"));
    SavedFile.write(folder.resolve("pr/lab 3/compose.yml"), "");
    assertThatThrownBy(store::composeDirectory).hasMessageContaining("several folders");
  }

  @Test
  void limitsAndWhatDoesNotRunNeedNoTrust() throws Exception {
    ObjectNode project =
        project(
            """
            volumes: {gone: {driver_opts: {o: bind}}, data: {}}
            services:
              a: {image: 'gone:1', cpuset: gone, domainname: lab, cap_add: [], links: ['db:alias']}
              db: {volumes: ['data:/d', '/etc/localtime:/gone:ro'], deploy: {resources: {limits: {cpus: gone}}}}
              base: {build: {context: HERE, tags: ['gone:1'], cache_to: [gone], args: {gone: null}}}
              monitor: {privileged: true, volumes: ['gone:/g']}
            """);
    assertThat(RunningPart.retain(project, List.of("a"))).containsExactly("a", "db");
    new Privileges(folder).check(project);
    new IsolatedFile(folder, folder.resolveSibling("mounts")).rewrite(project, new StopSignal());
    assertThat(project.toString())
        .contains("context", "domainname", "\"data\":")
        .doesNotContain("gone");
  }

  @Test
  void dependencyOnAnInactiveProfileIsDropped() {
    ObjectNode project =
        project("services: {a: {depends_on: {db: {}, monitor: {required: false}}}, db: {}}");
    RunningPart.retain(project, List.of("a"));
    assertThat(RunningPart.names(project.at("/services/a/depends_on"))).containsExactly("db");
  }

  @Test
  void defaultCapabilitiesNeedNoTrust() throws Exception {
    new Privileges(folder)
        .check(project("services: {a: {cap_drop: [ALL], cap_add: [NET_BIND_SERVICE, CHOWN]}}"));
  }

  @Test
  void refusedFileMattersOnlyIfItsServiceRuns() throws Exception {
    Files.writeString(
        folder.resolve("compose.yml"),
        "services: {leader: {}, follower: {}, tests: {env_file: ../variables}}");
    var store = new Submission("ann", folder, folder.resolveSibling("results"));
    store.clearResults();
    var compose =
        new ComposeProgram(
            List.of("sh", "-c", "echo \"services: {leader: $0, follower: {}, tests: {}}\""),
            Map.of());
    new Deployment(store, compose.with("{}"), false, line -> {}).close();
    assertThatThrownBy(
            () -> new Deployment(store, compose.with("{depends_on: [tests]}"), false, line -> {}))
        .hasMessageEndingWith("--trust");
  }

  @Test
  void composeReadsTheFileWithAProjectNameAndWithoutSecrets() throws Exception {
    Files.writeString(folder.resolve("compose.yml"), "services: {leader: {}}");
    var variables =
        DockerVariables.forRunning(Map.of("DOCKER_PASSWORD", "secret", "DOCKER_CONTEXT", "secret"));
    assertThat(variables).containsOnlyKeys("DOCKER_CONTEXT");
    var compose =
        new ComposeProgram(
            List.of("sh", "-c", "echo \"[$DOCKER_CONTEXT] $*\"; exit 1", "sh"), variables);
    var store = new Submission("ann", folder, folder.resolveSibling("results"));
    assertThatThrownBy(() -> new Deployment(store, compose, false, line -> {}))
        .hasMessageContaining("[] -p " + store.project());
  }

  @Test
  void onlyProxiesWithCredentialsAreWithheld() throws Exception {
    Path home = folder.resolveSibling("home");
    Path config = home.resolve(".docker/config.json");
    SavedFile.write(
        config,
        project(
                "proxies: {default: {HttpProxy: 'http://me:secret@proxy', ftpProxy: 'http://proxy'}}")
            .toString());
    String yaml =
        "services: {leader: {build: {args: {http_proxy: null}}}, follower: {environment: {HTTP_PROXY: own}}}";
    Files.writeString(folder.resolve("compose.yml"), yaml);
    var compose =
        new ComposeProgram(
            List.of("sh", "-c", "echo \"$0\"", yaml), Map.of("HOME", home.toString()));
    var store = new Submission("ann", folder, folder.resolveSibling("results"));
    store.clearResults();
    try (var deployment = new Deployment(store, compose, true, line -> {})) {
      deployment.build(new StopSignal());
    }
    var copy = Json.MAPPER.readTree(store.results().resolve("compose.json").toFile());
    ObjectNode empty = project("{http_proxy: '', HTTP_PROXY: ''}");
    assertThat(copy.at("/services/leader/build/args")).isEqualTo(empty);
    assertThat(copy.at("/services/leader/environment")).isEqualTo(empty);
    assertThat(copy.at("/services/follower/environment"))
        .isEqualTo(project("{http_proxy: '', HTTP_PROXY: own}"));
  }

  @ParameterizedTest
  @CsvSource({
    "the --mount option requires BuildKit, builds without BuildKit",
    "Version mismatch: file a.json specifies version 3.3, Compose is too old",
    "COPY failed: file not found, the store does not build: COPY failed"
  })
  void failedBuildIsBlamedOnWhatCausedIt(String error, String reason) throws Exception {
    String yaml = "services: {leader: {image: kv}, follower: {image: kv}}";
    Files.writeString(folder.resolve("compose.yml"), yaml);
    String script = "case $* in *config) echo \"$0\";; *--force-rm*) echo \"$1\"; exit 1; esac";
    var compose = new ComposeProgram(List.of("sh", "-c", script, yaml, error), Map.of());
    var store = new Submission("ann", folder, folder.resolveSibling("results"));
    store.clearResults();
    try (var deployment = new Deployment(store, compose, false, line -> {})) {
      assertThatThrownBy(() -> deployment.build(new StopSignal())).hasMessageContaining(reason);
    }
  }

  @Test
  void missingFilesOfVariablesGetStandInsButOnlyFromTheFolder() throws Exception {
    Files.writeString(
        folder.resolve("compose.yml"),
        "services: {leader: {image: kv, env_file: [.env, local.env]}, follower: {image: kv}}");
    Path example = Files.writeString(folder.resolve(".env.example"), "WRITE_QUORUM=1");
    // Rejects the file, and quotes its arguments and the last file on one line.
    String script = "for f; do [ -f \"$f\" ] && last=$f; done; echo $* $(cat $last); exit 1";
    var compose =
        new ComposeProgram(
            List.of("sh", "-c", "set -f; " + script, "compose"), Map.of("PATH", "/bin:/usr/bin"));
    var store = new Submission("ann", folder, folder.resolveSibling("results"));
    store.clearResults();
    assertThatThrownBy(() -> new Deployment(store, compose, false, line -> {}).close())
        .hasMessageContainingAll("--env-file " + example, "!override [\"" + example + "\"]");

    Files.delete(example);
    Files.createSymbolicLink(example, Files.writeString(folder.resolveSibling("other"), ""));
    assertThatThrownBy(() -> new Deployment(store, compose, false, line -> {}).close())
        .hasMessageContaining("outside its folder");
  }

  @Test
  void unreadableDockerConfigWithholdsAllProxies() throws Exception {
    var variables = Map.of("DOCKER_CONFIG", folder.toString());
    assertThat(PrivateProxies.read(variables).protocols()).isEmpty();
    Files.writeString(folder.resolve("config.json"), "{");
    assertThat(PrivateProxies.read(variables).protocols()).contains("http", "https", "ftp", "all");
  }

  @Test
  void onlyTheGradersPathsAreShortened() {
    var store = new Submission("ann", Path.of("/var/me/class/a$b"), Path.of("/var/me/out/ann"));
    var paths = new ReportPaths(store, Map.of("HOME", "/var/me"));
    assertThat(
            paths.shorten(
                "/var/me/class/a$$b/x /var/me/class/a$b2 /var/me/x /var/me/out/ann /var/x"))
        .isEqualTo("a$b/x a$b/../a$b2 ~/x RESULTS /var/x");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a$b", "a$$b"})
  void folderMayHaveADollarSign(String name) throws Exception {
    Path own = Files.createDirectory(folder.resolve(name));
    var privileges = new Privileges(own);
    privileges.checkPath(Files.writeString(own.resolve("app.py"), "code"));
    String printed = "HERE/" + name.replace("$", "$$");
    ObjectNode project =
        project(
            "{services: {a: {build: {context: OWN}, volumes: ['OWN:/app']}}, secrets: {s: {file: OWN/s}}}"
                .replace("OWN", printed));
    privileges.check(project);
    Path mounts = folder.resolveSibling("mounts");
    new IsolatedFile(own, mounts).rewrite(project, new StopSignal());
    assertThat(mounts.resolve("m0/app.py")).hasContent("code");

    Files.createSymbolicLink(own.resolve("$out"), folder);
    ObjectNode outside =
        project("services: {a: {build: {context: " + printed + ", dockerfile: $$out/x}}}");
    assertThatThrownBy(() -> privileges.check(outside)).hasMessageContaining("outside its folder");
  }

  @Test
  void composeFileOfALibraryIsNotAStore() throws Exception {
    for (String each : List.of("kv", "web/node_modules/x", "vendor/x", ".venv/x", "py/share")) {
      SavedFile.write(folder.resolve(each).resolve("compose.yml"), "");
    }
    SavedFile.write(folder.resolve("py/pyvenv.cfg"), "");
    SavedFile.write(folder.resolve("kv/pyvenv.cfg"), "");
    var store = new Submission("ann", folder, folder.resolveSibling("results"));
    assertThat(store.composeDirectory()).isEqualTo(folder.resolve("kv"));
  }

  @Test
  void tmpfsVolumeIsKeptAndBridgeNameIsDropped() throws Exception {
    ObjectNode project =
        project(
            """
            volumes: {v: {driver_opts: {type: tmpfs, device: tmpfs, o: 'size=9m,uid=1000'}}}
            networks: {n: {driver_opts: {com.docker.network.bridge.name: gone}}}
            """);
    new Privileges(folder).check(project);
    new IsolatedFile(folder, folder.resolveSibling("mounts")).rewrite(project, new StopSignal());
    assertThat(project.toString()).contains("size=9m,uid=1000").doesNotContain("gone");
  }
}
