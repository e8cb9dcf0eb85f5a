package io.quorate.it.deployment;

import static io.quorate.it.deployment.HelmRelease.CHART;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorate.it.support.util.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

/** Lints and renders the Helm chart, without a cluster. */
final class ChartIT {

  private static final String OPTIONS =
      "backup.enabled=true,continuousBackup.enabled=true,restore.enabled=true,networkPolicy.enabled=true,podMonitor.enabled=true";
  private static final String EXISTING_SECRETS =
      "security.enabled=true,security.existingCertificateSecret=quorate-certificate,security.existingTokenSecret=quorate-clients";
  private static final String PEERS = "NetworkPolicy/quorate/spec/ingress/0/from/";
  private static final List<String> SERVICES =
      List.of("quorate", "quorate-nodes", "quorate-0-peer", "quorate-1-peer", "quorate-2-peer");

  @BeforeAll
  static void needsHelm() {
    HelmRelease.assumeHelm();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--set=replicaCount=3",
        "--values=" + CHART + "/values-one-machine.yaml",
        "--set=security.enabled=true," + OPTIONS
      })
  void lintPasses(String values) {
    Command lint = helm("lint", "--strict", CHART, values);
    assertThat(lint.status()).as(lint.printed()).isZero();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void plainManifestsAgreeWithTheChart(boolean secured) throws IOException {
    Map<String, String> plain = new TreeMap<>();
    for (String file :
        List.of(
            "nodes",
            "services",
            "disruption-budget",
            secured ? "closed/nodes" : "network-policy")) {
      plain.putAll(fields(Files.readString(Path.of("..", "kubernetes", file + ".yaml"))));
    }
    if (secured) {
      Object patch =
          new Yaml().load(Files.readString(Path.of("../kubernetes/closed/services.yaml")));
      JsonNode operations = new ObjectMapper().valueToTree(patch);
      for (String service : SERVICES) {
        plain.put(protocolOf(service), operations.at("/0/value").asText());
      }
    }
    Map<String, String> chart = render("quorate", secured ? EXISTING_SECRETS : "replicaCount=3");
    // The selectors of release 1.0 are immutable, and its certificates may lack the advertised
    // names.
    String chartOnly =
        "(Job|Pod|ConfigMap)/.*|.*/(instance|managed-by|chart|namespace|quorate.io/tls)|.*/env/(ADVERTISE_URL|ZONE|QUORATE_TOKEN_FILE)/.*";
    chart.keySet().removeIf(path -> path.matches(chartOnly));
    // The chart's first two peers are its own pods, which the namespace includes.
    chart.keySet().removeIf(path -> path.matches(PEERS + "[01]/.*"));
    if (!secured) {
      chart.put(PEERS + "0/podSelector", chart.remove(PEERS + "2/podSelector"));
    }
    chart.replaceAll(
        (path, value) ->
            value.replace("quorate:" + System.getProperty("quorate.version"), "quorate"));
    assertThat(chart).containsExactlyEntriesOf(plain);
  }

  /** While TLS is optional, the port has both protocols. */
  @ParameterizedTest
  @CsvSource({"required, https", "optional, tcp"})
  void securedPortIsNotDeclaredAsPlainHttp(String tls, String protocol) {
    Map<String, String> chart = render("quorate", "security.enabled=true,security.tls=" + tls);
    for (String service : SERVICES) {
      assertThat(chart).containsEntry(protocolOf(service), protocol);
    }
  }

  private static String protocolOf(String service) {
    return "Service/" + service + "/spec/ports/http/appProtocol";
  }

  @ParameterizedTest
  @ValueSource(strings = {"2.0", "2.0.0", "1.10.0", "latest", "15", "1.5x"})
  void tagThatNamesNoEarlierReleaseIsAccepted(String tag) {
    assertThat(render("quorate", "image.tag=" + tag)).containsValue("quorate:" + tag);
  }

  /** The hook runs before an upgrade replaces anything. Early releases lack the command. */
  @ParameterizedTest
  @CsvSource({
    "echo quorate 1.6.0, 1",
    "return 2, 1",
    "echo quorate 2.0.0, 0",
    "echo quorate 10.0.0, 0"
  })
  void hookRefusesAnEarlierImageWhateverItsTag(String version, int status) {
    String script =
        Objects.requireNonNull(
                render("quorate", "image.tag=latest")
                    .get("Job/quorate-shrink/spec/template/spec/containers/tool/command/2"))
            .replace("$$", "$");
    // The functions stand in for the image, and for a cluster that has no pods.
    String standIns = "quorate() { " + version + "; }; timeout() { false; }; getent() { false; }\n";
    var hook = new ProcessBuilder("bash", "-c", standIns + script, "bash", "shrink");
    hook.environment().putAll(Map.of("NAME", "quorate", "REPLICAS", "3"));

    Command result = Command.run(hook.redirectErrorStream(true));

    assertThat(result.status()).as(result.printed()).isEqualTo(status);
    assertThat(result.printed().contains("2.0 or later")).isEqualTo(status != 0);
  }

  /** With --reuse-values, an upgrade keeps networkPolicy.enabled=false, which nobody has chosen. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "replicaCount=3",
        "networkPolicy.enabled=false",
        "service.type=null",
        "security.enabled=true,security.tls=optional",
        "security.enabled=true,networkPolicy.enabled=true"
      })
  void policyAdmitsOnlyTheNamespace(String values) {
    Map<String, String> chart = render("quorate", values);
    assertThat(chart).containsEntry(PEERS + "2/podSelector", "{}");
    assertThat(chart.keySet())
        .filteredOn(path -> path.startsWith(PEERS))
        .allMatch(path -> path.matches(PEERS + "[012]/podSelector.*"));
  }

  @Test
  void securedReleaseIsReachableFromAnywhere() {
    assertThat(render("quorate", "security.enabled=true,service.type=LoadBalancer").keySet())
        .contains("Service/quorate/spec/type")
        .noneMatch(path -> path.startsWith("NetworkPolicy/"));
  }

  @Test
  void unsecuredServiceIsPublishedToTheNamedAddresses() {
    assertThat(
            render(
                "quorate", "service.type=NodePort,networkPolicy.from[0].ipBlock.cidr=10.0.0.0/8"))
        .containsEntry("Service/quorate/spec/type", "NodePort")
        .containsEntry(PEERS + "2/ipBlock/cidr", "10.0.0.0/8");
  }

  @Test
  void policyAdmitsEveryPodOfTheReleaseWhateverThePeers() {
    Map<String, String> chart = render("quorate", OPTIONS + ",networkPolicy.from=null");
    String name = "app.kubernetes.io/name";
    List<String> admitted =
        List.of(
            chart.get(PEERS + "0/podSelector/matchLabels/" + name),
            chart.get(PEERS + "1/podSelector/matchLabels/" + name));
    chart
        .keySet()
        .removeIf(path -> !path.matches("(Pod/[^/]+|.*/template)/metadata/labels/" + name));

    assertThat(chart.keySet())
        .map(path -> path.split("/", 2)[0])
        .contains("StatefulSet", "Job", "CronJob", "Deployment", "Pod");
    assertThat(chart.values()).isSubsetOf(admitted);
  }

  @Test
  void nodesHaveATemporaryFolderThatDoesNotBlockADrain() {
    assertThat(helm("template", CHART, "--show-only=templates/nodes.yaml").printed())
        .contains("name: TMPDIR")
        .doesNotContain("emptyDir:");
  }

  @Test
  void scalingLeavesThePodTemplateAlone() {
    Map<String, String> three = render("quorate", OPTIONS);
    Map<String, String> five = render("quorate", OPTIONS + ",replicaCount=5");
    five.entrySet().removeAll(three.entrySet());
    assertThat(five.keySet())
        .filteredOn(path -> path.startsWith("StatefulSet/"))
        .containsExactly("StatefulSet/quorate/spec/replicas");
  }

  @ParameterizedTest
  @ValueSource(strings = {"1", "a.b", "a-release-name-of-the-greatest-length-that-helm-takes"})
  void anyReleaseNameGivesValidNames(String release) {
    assertThat(render(release, OPTIONS).keySet().stream().map(path -> path.split("/", 3)))
        .isNotEmpty()
        .allSatisfy(
            path ->
                assertThat(path[1])
                    .matches("[a-z][-a-z0-9]*[a-z0-9]")
                    .hasSizeLessThanOrEqualTo(path[0].equals("Job") ? 63 : 52));
  }

  @Test
  void alertsAreTheTestedOnesRestrictedToTheRelease() {
    assertThat(Path.of(CHART, "files", "alerts.yml"))
        .hasSameBinaryContentAs(Path.of("..", "docker", "prometheus", "alerts.yml"));
    Map<String, String> expressions = render("quorate", OPTIONS);
    expressions.keySet().removeIf(path -> !path.endsWith("/expr"));
    assertThat(expressions.values())
        .allMatch(expression -> expression.contains("{quorate="))
        .contains(
            "up{quorate=\"shop/quorate\", job=\"quorate\"} == 0",
            "sum(quorate_serving{quorate=\"shop/quorate\"}) > 1");
  }

  @ParameterizedTest
  @CsvSource({
    "replicaCount=2, replicaCount",
    "replicas=5, replicas",
    "image.tag=1.6.0, 2.0 or later",
    "image.tag=v1.3-arm64, 2.0 or later",
    "image.tag=0.2.0@sha256:00, 2.0 or later",
    "env.PORT=1, the chart manages",
    "podDisruptionBudget.maxUnavailable=2, less than half",
    "security.existingTokenSecret=mine, security.enabled=true",
    "'" + EXISTING_SECRETS + ",security.extraNames={a}', add the names",
    "'security.enabled=true,security.allowUnsecured=true', set it to false",
    "env.UNSECURED_START=allow, the chart manages",
    "restore.file=backup, set all three",
    "service.type=LoadBalancer, as an ipBlock",
    "'service.type=NodePort,security.enabled=true,security.tls=optional', as an ipBlock",
    "backup.keep=0, keep",
    "continuousBackup.keepFor=7, keepFor",
    "'continuousBackup.enabled=true,continuousBackup.size=null', --reset-then-reuse-values"
  })
  void badValuesAreRefused(String values, String message) {
    Command refused = helm("template", CHART, "--set=" + values);
    assertThat(refused.status()).isNotZero();
    assertThat(refused.printed()).contains(message);
  }

  @Test
  void secretsThatWereGeneratedWithoutAClusterCannotBeReplaced() {
    assertThat(render("quorate", "security.enabled=true"))
        .containsEntry("Secret/quorate-ca/immutable", "true")
        .containsEntry("Secret/quorate-certificate/immutable", "true")
        .containsEntry("Secret/quorate-clients/immutable", "true");
  }

  @ParameterizedTest
  @CsvSource({"false, refuse", "true, allow"})
  void nodesOpenSecuredDataOnlyIfAValueAllowsIt(boolean allowed, String policy) {
    assertThat(render("quorate", "security.allowUnsecured=" + allowed))
        .containsEntry(
            "StatefulSet/quorate/spec/template/spec/containers/node/env/UNSECURED_START/value",
            policy);
  }

  @Test
  void openShiftChoosesTheIdsUnlessTheyAreSet() {
    assertThat(
            helm(
                    "template",
                    CHART,
                    "--api-versions=security.openshift.io/v1",
                    "--set=podSecurityContext.fsGroup=7," + OPTIONS)
                .printed())
        .contains("\"fsGroup\":7")
        .doesNotContain("runAsUser", "runAsGroup");
  }

  @Test
  void twoAliasesNeedDifferentLabels(@TempDir Path parent) throws IOException {
    Path charts = Files.createDirectory(parent.resolve("charts"));
    assertThat(helm("package", CHART, "--destination=" + charts).status()).isZero();
    Files.writeString(
        parent.resolve("Chart.yaml"),
        """
        {apiVersion: v2, name: shop, version: 1.0.0,
         dependencies: [{name: quorate, version: "*", alias: a}, {name: quorate, version: "*", alias: b}]}
        """);
    assertThat(helm("template", "shop", parent.toString(), "--set=a.fullnameOverride=a").printed())
        .contains("would select each other's pods");
    assertThat(
            fields(
                helm("template", "shop", parent.toString(), "--set=b.instanceOverride=b")
                    .printed()))
        .containsEntry("Service/shop-quorate/spec/selector/app.kubernetes.io/instance", "shop")
        .containsEntry("Service/b-quorate/spec/selector/app.kubernetes.io/instance", "b");
  }

  @Test
  void continuousBackupReachesASecuredClusterAndIsNotTakenForANode() {
    Map<String, String> chart = render("quorate", EXISTING_SECRETS + "," + OPTIONS);
    String pod = "Deployment/quorate-continuous/spec/template/";
    String admitted = PEERS + "1/podSelector/matchLabels/";

    for (String label : List.of("app.kubernetes.io/name", "app.kubernetes.io/instance")) {
      assertThat(chart.get(pod + "metadata/labels/" + label))
          .isNotNull()
          .isEqualTo(chart.get(admitted + label));
    }
    assertThat(chart.get(pod + "metadata/labels/app.kubernetes.io/name"))
        .isNotEqualTo(chart.get("Service/quorate/spec/selector/app.kubernetes.io/name"));
    for (String name : List.of("backup", "tool")) {
      String container = pod + "spec/containers/" + name;
      assertThat(chart)
          .containsEntry(container + "/env/QUORATE_URL/value", "https://quorate:8080")
          .containsEntry(container + "/env/QUORATE_CA/value", "/access/ca.crt")
          .containsEntry(container + "/env/QUORATE_TOKEN_FILE/value", "/access/token")
          .containsEntry(container + "/volumeMounts/access/mountPath", "/access");
    }
    assertThat(chart)
        .containsEntry(
            pod + "spec/volumes/access/projected/sources/1/secret/name", "quorate-clients");
  }

  @Test
  void continuousBackupOutlivesTheReleaseAndDoesNotBlockADrain() {
    assertThat(
            helm(
                    "template",
                    CHART,
                    "--set=" + OPTIONS,
                    "--show-only=templates/continuous-backup.yaml")
                .printed())
        .contains("helm.sh/resource-policy: keep")
        .doesNotContain("emptyDir:");
  }

  /** With --reuse-values, an upgrade from an earlier chart gets none of the new defaults. */
  @Test
  void valuesOfAnEarlierChartSuffice() {
    assertThat(render("quorate", "continuousBackup=null"))
        .isEqualTo(render("quorate", "replicaCount=3"));
  }

  /** YAML reads a key without entries as null. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "env=null,podLabels=null,podAnnotations=null,nodeSelector=null,tolerations=null",
        "image=null,persistence=null,service=null,spread=null,podDisruptionBudget=null",
        "security=null,networkPolicy=null,podMonitor=null,backup=null,restore=null"
      })
  void emptiedSectionIsTheSameAsNone(String emptied) {
    assertThat(render("quorate", emptied)).isEqualTo(render("quorate", "replicaCount=3"));
  }

  @Test
  void securedReleaseTakesEmptiedLists() {
    String emptied = "security.enabled=true,security.clients=null,security.extraNames=null";
    assertThat(render("quorate", emptied).keySet())
        .isEqualTo(render("quorate", "security.enabled=true").keySet());
  }

  @Test
  void podWhoseRestoreWasInterruptedJoinsAClusterThatServes(@TempDir Path volume)
      throws IOException {
    for (String file : List.of("restore.unfinished", "snapshot-1", "segment-1", "secured")) {
      Files.createFile(volume.resolve(file));
    }
    // The function stands in for a connection to the cluster's service.
    var script =
        new ProcessBuilder("bash", "-c", "timeout() { :; }; . " + CHART + "/files/restore.sh");
    script
        .environment()
        .putAll(
            Map.of(
                "HOSTNAME",
                "quorate-2",
                "NAME",
                "quorate",
                "FILE",
                "none",
                "DATA_DIR",
                volume.toString()));
    Command.output(script);
    assertThat(volume).isEmptyDirectory();
  }

  private static Command helm(String... arguments) {
    return Command.run(
        new ProcessBuilder(Stream.concat(Stream.of("helm"), Stream.of(arguments)).toList())
            .redirectErrorStream(true));
  }

  private static Map<String, String> render(String release, String values) {
    return fields(
        Command.output(
            new ProcessBuilder(
                "helm", "template", release, CHART, "--namespace=shop", "--set=" + values)));
  }

  /** All scalars by kind, name and path. List items go by their names, as in a strategic merge. */
  private static Map<String, String> fields(String manifests) {
    Map<String, String> fields = new TreeMap<>();
    for (Object document : new Yaml().loadAll(manifests)) {
      JsonNode object = new ObjectMapper().valueToTree(document);
      flatten(
          object.path("kind").asText() + "/" + object.at("/metadata/name").asText(),
          object,
          fields);
    }
    return fields;
  }

  private static void flatten(String path, JsonNode node, Map<String, String> fields) {
    // An empty selector selects everything, so it differs from none.
    if (node.isObject() && node.isEmpty() && path.endsWith("Selector")) {
      fields.put(path, "{}");
    } else if (node.isObject()) {
      node.properties()
          .forEach(field -> flatten(path + "/" + field.getKey(), field.getValue(), fields));
    } else if (node.isArray()) {
      for (int i = 0; i < node.size(); i++) {
        flatten(
            path + "/" + node.get(i).path("name").asText(Integer.toString(i)), node.get(i), fields);
      }
    } else {
      fields.put(path, node.asText());
    }
  }
}
