package io.quorate.it.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.ManualPage;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The alert rules, evaluated by Prometheus's own promtool. */
final class AlertsIT {

  private static final Path RULES = Path.of("..", "docker", "prometheus", "alerts.test.yml");
  private static final Path MANUAL = Path.of("..", "docs", "operate", "monitoring.md");
  private static final String PROMTOOL = "promtool";

  /** A gauge's value, or with a plus sign a counter's increase in a second. */
  private static final String CAUSES =
      """
      NodeDown: up{job="quorate"} 0
      LeaderMissing: quorate_serving{instance="a"} 0
      SeveralLeaders: quorate_serving{instance="b"} 1
      LeadershipUnclean: quorate_unclean{instance="a"} 1
      FollowerNotConnected: quorate_follower_connected{instance="a",follower="b"} 0
      MemberMissing: quorate_follower_connected{instance="a",follower="b"} 0
      NoFailureTolerated: quorate_failures_tolerated{instance="a"} 0
      FollowerLags: quorate_follower_lag_seconds{instance="a",follower="b"} 11
      WritesWaitForFollowers: quorate_problem{instance="a",kind="followers_lag"} 1
      WritesRefused: quorate_refusals_total{request="write",reason="store_full"} +1
      WritesTimeOut: quorate_write_duration_seconds_bucket{le="0.1"} +90
      WritesTimeOut: quorate_writes_total{outcome="unknown"} +5
      PendingHeldBack: quorate_confirmation_lag_seconds{instance="a"} 31
      DiskForceSlow: quorate_log_force_seconds_bucket{instance="a",le="0.1"} +90
      DamagedFiles: quorate_damaged_directories{instance="a"} 1
      LogDiskFull: quorate_log_room_bytes{instance="a"} 0
      LogDiskFull: quorate_problem{instance="a",kind="disk_full"} 1
      WritesRolledBack: quorate_problem{instance="a",kind="writes_rolled_back"} 1
      LogDiskNearlyFull: quorate_problem{instance="a",kind="disk_nearly_full"} 1
      LogDiskSlow: quorate_problem{instance="a",kind="disk_slow"} 1
      ReplicaDiffers: quorate_problem{instance="a",kind="replica_differs"} 1
      ReplicasNotCompared: quorate_last_agreement_timestamp_seconds{instance="a"} -90000
      StoreNearlyFull: quorate_problem{instance="a",kind="store_nearly_full"} 1
      WritesBlocked: quorate_problem{instance="a",kind="store_full"} 1
      NodeNotReady: quorate_problem{instance="b",kind="lease_expired"} 1
      BackupBehind: quorate_backup_timestamp_seconds{instance="a"} 1
      CertificateExpires: quorate_certificate_days_left{instance="a"} 13
      CredentialsStale: quorate_credentials_stale{instance="a"} 1
      LoginsRefused: quorate_refusals_total{request="read",reason="unauthenticated"} +2
      WatchesNearLimit: quorate_watchers{instance="a"} 800
      HeapNearlyFull: jvm_memory_pool_collection_used_bytes{job="quorate",pool="G1 Old Gen"} 95
      """;

  /** A healthy cluster whose clients send bad requests, and choose timeouts that are too short. */
  private static final String HEALTHY =
      """
      quorate_serving{instance="a"} 1
      quorate_log_bytes{instance="a"} 1
      quorate_uptime_seconds{instance="a"} 90000
      quorate_last_agreement_timestamp_seconds{instance="a"} +1
      quorate_backup_timestamp_seconds{instance="a"} 0
      quorate_watchers{instance="a"} 799
      quorate_watchers_limit{instance="a"} 1000
      quorate_follower_connected{instance="a",follower="b"} 1
      quorate_follower_connected{instance="a",follower="c"} 1
      quorate_problem{instance="a",kind="disk_full"} 0
      quorate_problem{instance="a",kind="store_full"} 0
      quorate_writes_total{outcome="confirmed"} +90
      quorate_writes_total{outcome="unconfirmed"} +10
      quorate_write_duration_seconds_bucket{le="0.1"} +100
      quorate_write_duration_seconds_count +100
      quorate_log_force_seconds_bucket{instance="a",le="0.1"} +100
      quorate_log_force_seconds_bucket{instance="a",le="0.25"} +100
      quorate_log_force_seconds_bucket{instance="a",le="+Inf"} +100
      jvm_memory_pool_collection_max_bytes{job="quorate",pool="G1 Old Gen"} 100
      """
          + Stream.of(
                  "bad_request",
                  "redirected",
                  "too_large",
                  "too_slow",
                  "unsupported",
                  "condition_unmet",
                  "forbidden",
                  "conflict",
                  "sequence_superseded",
                  "sequence_expired",
                  "sequence_ahead",
                  "sequence_unsupported")
              .map(
                  reason ->
                      "quorate_refusals_total{request=\"write\",reason=\"" + reason + "\"} +5\n")
              .collect(Collectors.joining());

  @ParameterizedTest
  @ValueSource(ints = {15, 60})
  void everyAlertFiresForItsCauseAndNoneForMistakesOfClients(int seconds, @TempDir Path files)
      throws Exception {
    Path alerts = Files.copy(RULES.resolveSibling("alerts.yml"), files.resolve("alerts.yml"));
    Files.readAllLines(alerts).stream()
        .filter(line -> line.contains("- alert: "))
        .forEach(line -> assertThat(CAUSES).contains(line.replace("- alert:", "").strip() + ": "));
    List<Object> tests = new ArrayList<>(List.of(test(seconds, "", "absent(ALERTS)")));
    CAUSES
        .lines()
        .map(line -> line.split(": ", 2))
        .forEach(
            cause ->
                tests.add(
                    test(
                        seconds,
                        cause[1],
                        "count(ALERTS{alertstate=\"firing\",alertname=\"" + cause[0] + "\"})")));
    Path file = files.resolve("test.yml");
    new ObjectMapper()
        .writeValue(
            file.toFile(),
            Map.of(
                "rule_files",
                List.of("alerts.yml"),
                "evaluation_interval",
                seconds + "s",
                "tests",
                tests));
    assertPasses(file);
  }

  /** Expects the query to return 1 after ten minutes. Scrapes fall between the evaluations. */
  private static Map<String, Object> test(int seconds, String cause, String query) {
    Map<String, Object> series = new LinkedHashMap<>();
    for (String line : (HEALTHY + cause).lines().toList()) {
      String name = line.substring(0, line.lastIndexOf(' '));
      String value = line.substring(name.length() + 1);
      String values =
          IntStream.rangeClosed(0, 120)
              .mapToObj(
                  step ->
                      5 * step % seconds != 5
                          ? "_"
                          : Integer.toString(
                              Integer.parseInt(value) * (value.startsWith("+") ? 5 * step : 1)))
              .collect(Collectors.joining(" "));
      series.put(name, Map.of("series", name, "values", values));
    }
    var expected = List.of(Map.of("labels", "{}", "value", 1));
    return Map.of(
        "interval", "5s",
        "input_series", series.values(),
        "promql_expr_test",
            List.of(Map.of("expr", query, "eval_time", "10m", "exp_samples", expected)));
  }

  @Test
  void alertsFireWhenTheyShouldAndOnlyThen() throws Exception {
    assertPasses(RULES);
  }

  @Test
  void configurationsOfTheManualAreValid(@TempDir Path files) throws Exception {
    List<ManualPage.Block> blocks = ManualPage.read(MANUAL, "yaml").blocks();
    assertThat(blocks).hasSize(2);
    Files.copy(RULES.resolveSibling("alerts.yml"), files.resolve("alerts.yml"));
    Files.writeString(files.resolve("quorate-token"), "token");
    for (ManualPage.Block block : blocks) {
      Path config = Files.writeString(files.resolve("prometheus.yml"), block.code());
      assertThat(promtool("check", "config", config)).contains("rules found");
    }
  }

  private static void assertPasses(Path tests) throws Exception {
    assertThat(promtool("test", "rules", tests)).contains("SUCCESS");
  }

  /** Returns the output of a command that must succeed. */
  private static String promtool(String verb, String object, Path file) throws Exception {
    assumeTrue(
        Arrays.stream(System.getenv("PATH").split(File.pathSeparator))
            .anyMatch(folder -> Path.of(folder, PROMTOOL).toFile().canExecute()),
        "promtool is not installed");
    Process promtool =
        Command.start(
            new ProcessBuilder(PROMTOOL, verb, object, file.toString()).redirectErrorStream(true));
    String printed = new String(promtool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(promtool.waitFor()).as(printed).isZero();
    return printed;
  }
}
