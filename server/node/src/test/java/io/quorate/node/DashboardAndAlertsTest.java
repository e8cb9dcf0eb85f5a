package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.quorate.replication.api.HealthProblem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The dashboard, the alerts and their page use only metrics that nodes have. */
final class DashboardAndAlertsTest {

  private static final Path DASHBOARD = Path.of("../../docker/grafana/dashboards/quorate.json");
  private static final Path ALERTS = Path.of("../../docker/prometheus/alerts.yml");
  private static final Path MANUAL = Path.of("../../docs/operate/monitoring.md");
  private static final Path SCRAPES = Path.of("../../docker/prometheus/nodes.yml");

  private static final Pattern NON_METRIC_SYNTAX =
      Pattern.compile(
          "\"[^\"]*\"|\\{[^}]*}|\\[[^]]*]|\\w+ +(by|without) *\\([^)]*\\)|\\b(on|ignoring)"
              + " *\\([^)]*\\)|\\w+ *(?=\\()");
  private static final Pattern NAME = Pattern.compile("[a-zA-Z_:][a-zA-Z0-9_:]*");
  private static final Set<String> KEYWORDS = Set.of("and", "or", "unless", "bool", "offset");

  /** Prometheus adds this metric itself. */
  private static final String UP = "up";

  /** The metrics in an expression. */
  private static Set<String> names(String expression) {
    Set<String> names = new TreeSet<>();
    NAME.matcher(NON_METRIC_SYNTAX.matcher(expression).replaceAll(" "))
        .results()
        .map(MatchResult::group)
        .filter(name -> !KEYWORDS.contains(name))
        .forEach(names::add);
    return names;
  }

  private static List<String> ofDashboard() throws Exception {
    List<String> expressions = new ArrayList<>();
    try (JsonParser json = new JsonFactory().createParser(DASHBOARD.toFile())) {
      for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
        if (token == JsonToken.VALUE_STRING && "expr".equals(json.currentName())) {
          expressions.add(json.getText());
        }
      }
    }
    return expressions;
  }

  private static List<String> ofAlerts() throws Exception {
    return Files.readAllLines(ALERTS).stream()
        .map(String::strip)
        .filter(line -> line.startsWith("expr: "))
        .map(line -> line.substring("expr: ".length()))
        .toList();
  }

  @Test
  void everyExpressionUsesExistingMetrics(@TempDir Path disks) throws Exception {
    List<String> expressions = new ArrayList<>(ofDashboard());
    expressions.addAll(ofAlerts());
    List<String> signals = findAll("(?m)^\\| [^|]+ \\| `([^`]+)` \\|", MANUAL);
    expressions.addAll(signals);
    assertThat(signals).hasSizeGreaterThan(4);
    assertThat(ofDashboard()).hasSizeGreaterThan(20);
    assertThat(ofAlerts()).hasSizeGreaterThan(10);
    try (SmallCluster cluster = new SmallCluster(disks)) {
      cluster.send("PUT", cluster.leader(), "/v1/kv/k?w=all", "value");
      Set<String> exported = cluster.scrape(cluster.leader()).names();
      exported.add(UP);
      for (String expression : expressions) {
        assertThat(exported).as(expression).containsAll(names(expression));
        assertThat(names(expression)).as(expression).isNotEmpty();
      }
    }
  }

  @Test
  void everyAlertLinksToItsOwnSectionOfTheManual() throws Exception {
    List<String> alerts = findAll("- alert: (\\w+)", ALERTS);
    assertThat(findAll("(?m)^### (.+)", MANUAL)).containsExactlyInAnyOrderElementsOf(alerts);
    assertThat(findAll("runbook: \"docs/operate/monitoring.md#(\\w+)\"", ALERTS))
        .isNotEmpty()
        .isEqualTo(alerts.stream().map(alert -> alert.toLowerCase(Locale.ROOT)).toList());
  }

  /** The first group of each match. */
  private static List<String> findAll(String regex, Path file) throws Exception {
    return Pattern.compile(regex)
        .matcher(Files.readString(file))
        .results()
        .map(match -> match.group(1))
        .toList();
  }

  @ParameterizedTest
  @EnumSource
  void everyProblemIsDocumentedWithAnAlertThatReadsIt(HealthProblem.Kind kind) throws Exception {
    Map<HealthProblem.Kind, String> ownMetrics =
        Map.of(
            HealthProblem.Kind.FOLLOWER_UNAVAILABLE, "quorate_follower_connected",
            HealthProblem.Kind.DAMAGED_FILES, "quorate_damaged_directories",
            HealthProblem.Kind.CERTIFICATE_EXPIRES, "quorate_certificate_days_left",
            HealthProblem.Kind.CREDENTIALS_STALE, "quorate_credentials_stale");
    Matcher row =
        Pattern.compile("\\| `" + kind.label() + "` \\|.*`(\\w+)` \\|")
            .matcher(Files.readString(Path.of("../../docs/operate/repair.md")));
    assertThat(row.find()).isTrue();
    assertThat(Files.readString(ALERTS))
        .containsPattern(
            "alert: "
                + row.group(1)
                + "\\s+expr: .*"
                + ownMetrics.getOrDefault(kind, "quorate_problem.*" + kind.label()));
  }

  @Test
  void dashboardUsesTheSelectedDataSource() throws Exception {
    List<String> sources =
        Pattern.compile("\"datasource\": \\{[^}]*\"uid\": \"([^\"]*)\"")
            .matcher(Files.readString(DASHBOARD))
            .results()
            .map(source -> source.group(1))
            .toList();
    assertThat(sources).hasSizeGreaterThan(20).containsOnly("${datasource}");
    assertThat(ofDashboard()).noneMatch(expression -> expression.contains("job="));
  }

  @Test
  void metricNamesAreFoundAnywhereInAnExpression() {
    assertThat(names("sum by (a, le) (rate(b_total{c=\"d\"}[5m])) / on(e) f * 2 > bool g and h"))
        .containsExactly("b_total", "f", "g", "h");
    assertThat(names("histogram_quantile(0.99, sum by (le) (rate(gone_bucket[$__rate_interval])))"))
        .containsExactly("gone_bucket");
  }

  @Test
  void everyNodeOfTheComposeFileIsScraped() throws Exception {
    String compose = Files.readString(Path.of("../../docker-compose.yml"));
    List<String> nodes =
        Pattern.compile("hostname: (\\S+)\\s+environment:[^:]+:[^:]+: \\w+\\s+PORT: (\\d+)")
            .matcher(compose.replace("<<: *environment", "<<: environment"))
            .results()
            .map(node -> node.group(1) + ":" + node.group(2))
            .toList();
    assertThat(nodes).hasSize(6);
    assertThat(Files.readAllLines(SCRAPES))
        .map(line -> line.replaceAll("^ *- ", ""))
        .containsAll(nodes);
  }
}
