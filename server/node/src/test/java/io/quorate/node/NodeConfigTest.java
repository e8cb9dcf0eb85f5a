package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.cluster.HttpUrl;
import io.quorate.http.exchange.HttpOptions;
import io.quorate.log.Fsync;
import io.quorate.log.LogSettings;
import io.quorate.node.config.Environment;
import io.quorate.node.config.InvalidVariableException;
import io.quorate.node.config.NodeConfig;
import io.quorate.replication.api.Role;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodeConfigTest {

  private static final String FIVE = "http://a:1,http://b:1,http://c:1,http://d:1,http://e:1";

  @Test
  void nodeIsAFollowerOnPort8080ByDefault() throws InvalidVariableException {
    NodeConfig config = NodeConfig.read(new Environment(Map.of()));
    assertThat(config.role()).isEqualTo(Role.FOLLOWER);
    assertThat(config.port()).isEqualTo(8080);
    assertThat(config.settings().writeTimeoutNanos()).isEqualTo(TimeUnit.SECONDS.toNanos(5));
  }

  @Test
  void emptyVariableIsTreatedAsUnset() throws InvalidVariableException {
    assertThat(NodeConfig.read(new Environment(Map.of("PORT", " "))).port()).isEqualTo(8080);
  }

  @ParameterizedTest
  @CsvSource({"majority, 3", "all, 5", "0, 0", "2, 2", "5, 5"})
  void quorumIsANumberOrAKeyword(String configured, int expected) throws InvalidVariableException {
    assertThat(leader("WRITE_QUORUM", configured).settings().writeQuorum()).isEqualTo(expected);
  }

  @Test
  void eventLoopsAreOneForEveryTwoProcessorsUnlessSet() throws InvalidVariableException {
    int processors = Runtime.getRuntime().availableProcessors();
    int chosen = Math.min(Math.max(processors / 2, 1), 8);
    assertThat(leader().eventLoops()).isEqualTo(chosen);
    assertThat(leader("EVENT_LOOPS", "AUTO").eventLoops()).isEqualTo(chosen);
    assertThat(leader("EVENT_LOOPS", "64").eventLoops()).isEqualTo(64);
    assertThatThrownBy(() -> leader("EVENT_LOOPS", "0"))
        .hasMessageContaining("got \"0\"")
        .hasMessageContaining("auto or 1 to 64");
  }

  @Test
  void variablesSetClientTimeoutsAndLimits() throws InvalidVariableException {
    HttpOptions http =
        leader(
                "IDLE_TIMEOUT_MS", "5",
                "HEADER_TIMEOUT_MS", "6",
                "BODY_TIMEOUT_MS", "7",
                "ANSWER_TIMEOUT_MS", "8",
                "MAX_REQUESTS", "9",
                "MAX_ANSWER_BYTES", "2000")
            .http();
    assertThat(http.timeouts())
        .isEqualTo(new HttpOptions.Timeouts(5_000_000, 6_000_000, 7_000_000, 8_000_000));
    assertThat(http.load().maxRequests()).isEqualTo(9);
    assertThat(http.load().maxResponseBytes()).isEqualTo(2000);
    assertThat(leader().http().timeouts()).isEqualTo(HttpOptions.Timeouts.DEFAULT);
  }

  @Test
  void nodeWithoutADataDirectoryKeepsItsDataInMemory() throws InvalidVariableException {
    NodeConfig config = leader("DATA_DIR", "none");
    assertThat(config.dataDirectory()).isEmpty();
    assertThat(NodeLauncher.describePersistence(config))
        .startsWith("keeps its data in memory only: ");
  }

  @ParameterizedTest
  @CsvSource({
    "always, may lose: nothing that was acknowledged",
    "interval:50ms, may lose: when the machine stops without warning",
    "never, may lose: when the machine stops without warning",
  })
  void startupLineReportsWhereDataIsAndWhatMayBeLost(String fsync, String loss)
      throws InvalidVariableException {
    NodeConfig config = leader("DATA_DIR", "/data/n0", "FSYNC", fsync);
    assertThat(config.dataDirectory()).contains(Path.of("/data/n0"));
    assertThat(NodeLauncher.describePersistence(config))
        .startsWith("keeps its data in /data/n0, FSYNC=" + fsync + "; ")
        .contains(loss)
        .doesNotContain("\n");
  }

  @Test
  void variablesOverrideTheLogDefaults() throws InvalidVariableException {
    assertDefaultLog(leader());
    NodeConfig config =
        leader(
            "FSYNC",
            "interval:2s",
            "SEGMENT_BYTES",
            "2101248",
            "SNAPSHOT_BYTES",
            "8192",
            "MAX_VALUE_BYTES",
            "2048");
    assertThat(config.log())
        .isEqualTo(
            new LogSettings(
                Fsync.interval(2_000_000_000L),
                2_101_248,
                8192,
                config.memory().logQueueBytes(),
                1_050_624));
  }

  private static void assertDefaultLog(NodeConfig config) {
    LogSettings defaults = LogSettings.DEFAULT;
    assertThat(config.log())
        .isEqualTo(
            new LogSettings(
                defaults.fsync(),
                defaults.segmentBytes(),
                defaults.snapshotBytes(),
                config.memory().logQueueBytes(),
                (1 << 20) + config.memory().valueBytes()));
  }

  @ParameterizedTest
  @CsvSource({"0, 2097152", "16384, 2129920", "1048576, 4194304", "16777216, 35651584"})
  void segmentMustHoldTwoOfTheLargestBatches(String valueBytes, int min)
      throws InvalidVariableException {
    assertThat(leader("MAX_VALUE_BYTES", valueBytes, "SEGMENT_BYTES", "" + min).log())
        .extracting(LogSettings::segmentBytes)
        .isEqualTo(min);
    assertDefaultLog(leader("MAX_VALUE_BYTES", valueBytes));
    String tooSmall = "" + (min - 1);
    assertThatThrownBy(() -> leader("MAX_VALUE_BYTES", valueBytes, "SEGMENT_BYTES", tooSmall))
        .isInstanceOf(InvalidVariableException.class)
        .hasMessage(
            "SEGMENT_BYTES: got \"%s\"; takes 2 x (1048576 + MAX_VALUE_BYTES) to 1073741824",
            tooSmall);
  }

  @Test
  void excessiveValueLimitIsRefusedByItsOwnName() {
    assertThatThrownBy(() -> leader("MAX_VALUE_BYTES", "33554432"))
        .isInstanceOf(InvalidVariableException.class)
        .hasMessageStartingWith("MAX_VALUE_BYTES: got \"33554432\"; takes ");
  }

  @Test
  void invalidDataDirectoryPathIsRefused() {
    assertThatThrownBy(() -> leader("DATA_DIR", "a\0b"))
        .isInstanceOf(InvalidVariableException.class)
        .hasMessageStartingWith("DATA_DIR: got ");
  }

  @Test
  void readLeaseDefaultsToTheLinkTimeout() throws InvalidVariableException {
    assertThat(leader().readLeaseNanos()).isEqualTo(2_000_000_000L);
    assertThat(leader("LINK_TIMEOUT_MS", "300").readLeaseNanos()).isEqualTo(300_000_000L);
    assertThat(leader("LEASE_MS", "700", "LINK_TIMEOUT_MS", "300").readLeaseNanos())
        .isEqualTo(700_000_000L);
    assertThatThrownBy(() -> leader("LINK_TIMEOUT_MS", "1"))
        .hasMessageStartingWith("LINK_TIMEOUT_MS: ");
  }

  @ParameterizedTest
  @CsvSource({"1, 2", "2, 3", "majority, 4"})
  void nonZeroQuorumBelowTheMinimumIsRefused(String quorum, String min) {
    assertThatThrownBy(() -> leader("WRITE_QUORUM", quorum, "MIN_WRITE_QUORUM", min))
        .isInstanceOf(InvalidVariableException.class)
        .hasMessageStartingWith("WRITE_QUORUM: got \"" + quorum + "\"; takes ")
        .hasMessageContaining("MIN_WRITE_QUORUM");
  }

  @ParameterizedTest
  @CsvSource({"0, 4", "4, 4", "all, 5", "majority, 3"})
  void quorumOfZeroOrAtLeastTheMinimumIsAccepted(String quorum, int min)
      throws InvalidVariableException {
    NodeConfig config = leader("WRITE_QUORUM", quorum, "MIN_WRITE_QUORUM", "" + min);
    assertThat(config.minWriteQuorum()).isEqualTo(min);
  }

  @Test
  void shortReadLeaseIsStillRenewedSeveralTimes() throws InvalidVariableException {
    NodeConfig config =
        NodeConfig.read(new Environment(Map.of("ROLE", "leader", "LEASE_MS", "100")));
    assertThat(config.limits().heartbeatNanos()).isEqualTo(config.readLeaseNanos() / 4);
  }

  @Test
  void leaderWithoutFollowersConfirmsAlone() throws InvalidVariableException {
    NodeConfig config = NodeConfig.read(new Environment(Map.of("ROLE", "leader")));
    assertThat(config.settings().writeQuorum()).isZero();
    assertThat(config.followerUrls()).isEmpty();
  }

  @Test
  void delaysAcceptDecimals() throws InvalidVariableException {
    NodeConfig config = leader("MIN_DELAY_MS", "0.1", "MAX_DELAY_MS", "1.0");
    assertThat(config.settings().minDelayNanos()).isEqualTo(100_000);
    assertThat(config.settings().maxDelayNanos()).isEqualTo(1_000_000);
  }

  @Test
  void advertisedProxyUrlIsUsedForClientsOnly() throws InvalidVariableException {
    NodeConfig config = leader("NODE_ID", "n0:80", "ADVERTISE_URL", "https://kv.example/quorate/");
    Addresses addresses = Addresses.of(config, 80);
    assertThat(addresses.forClients()).isEqualTo("https://kv.example/quorate");
    assertThat(addresses.forNodes()).isEqualTo("http://n0:80");
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.0.0.0", "::", "[::]", "0:0:0:0:0:0:0:0", "::0", "::ffff:0.0.0.0", "0"})
  void nodeListeningOnAllAddressesIsNamedAfterItsHost(String any)
      throws InvalidVariableException, UnknownHostException {
    Addresses addresses = Addresses.of(leader("BIND_ADDRESS", any), 8080);
    String url = "http://" + InetAddress.getLocalHost().getHostName() + ":8080";
    assertThat(addresses)
        .isEqualTo(new Addresses(url.substring(7), url, url, url, /* isGuessed= */ true));
  }

  @ParameterizedTest
  @CsvSource({"127.0.0.1, 127.0.0.1", "::1, [::1]", "[::1], [::1]", "localhost, localhost"})
  void nodeIsNamedAfterTheAddressItListensOn(String bound, String host)
      throws InvalidVariableException {
    assertThat(Addresses.of(leader("BIND_ADDRESS", bound), 80).id()).isEqualTo(host + ":80");
  }

  @Test
  void hostNamesWithAnUnderscoreAreAccepted() throws InvalidVariableException {
    String url = "http://my_project_leader_1:8080";
    NodeConfig config = leader("FOLLOWER_URLS", url, "NODE_URL", url, "ADVERTISE_URL", url);
    assertThat(config.followerUrls()).extracting(HttpUrl::toString).containsExactly(url);
    assertThat(leader("NODE_ID", "my_node:80").nodeId()).contains("my_node:80");
  }

  @Test
  void trailingSlashOfAUrlIsDropped() throws InvalidVariableException {
    NodeConfig config = leader("FOLLOWER_URLS", "http://f:81/ , http://g");
    assertThat(config.followerUrls())
        .extracting(HttpUrl::toString)
        .containsExactly("http://f:81", "http://g");
  }

  @ParameterizedTest
  @CsvSource({
    "ROLE, boss",
    "PORT, 65536",
    "PORT, -1",
    "PORT, eighty",
    "PORT, +80",
    "WRITE_QUORUM, 6",
    "WRITE_QUORUM, -1",
    "WRITE_QUORUM, most",
    "MIN_WRITE_QUORUM, 0",
    "MIN_WRITE_QUORUM, 6",
    "MIN_WRITE_QUORUM, majority",
    "LEASE_MS, 49",
    "LEASE_MS, 1s",
    "FSYNC, sometimes",
    "FSYNC, interval:0ms",
    "FSYNC, interval:50",
    "SEGMENT_BYTES, 4096",
    "SEGMENT_BYTES, 1073741825",
    "SEGMENT_BYTES, 4194303",
    "SNAPSHOT_BYTES, 4095",
    "MIN_DELAY_MS, 1e3",
    "MIN_DELAY_MS, -1",
    "MAX_DELAY_MS, 60001",
    "WRITE_TIMEOUT_MS, 0",
    "LINK_TIMEOUT_MS, 1",
    "HEADER_TIMEOUT_MS, 0",
    "BODY_TIMEOUT_MS, 3600001",
    "ANSWER_TIMEOUT_MS, 3",
    "IDLE_TIMEOUT_MS, x",
    "ALLOWED_ORIGINS, page:3000",
    "AUDIT_PREFIXES, 'a/,,b/'",
    "AUDIT_PREFIXES, a%2",
    "AUDIT_PREFIXES, config/*",
    "MAX_REQUESTS, 0",
    "MAX_ANSWER_BYTES, 1023",
    "FOLLOWER_URLS, ftp://a:1",
    "FOLLOWER_URLS, a:1",
    "FOLLOWER_URLS, 'http://b:1,a:1'",
    "FOLLOWER_URLS, http://a:1/path",
    "FOLLOWER_URLS, 'http://a:1,http://a:1'",
    "FOLLOWER_URLS, 'http://a:1,http://A.:1/'",
    "FOLLOWER_URLS, 'http://a:1,,http://b:1'",
    "NODE_URL, nowhere",
    "NODE_URL, ftp://a:1",
    "ADVERTISE_URL, http://",
    "ADVERTISE_URL, https://a/b?c=d",
    "BACKLOG_BYTES, 12",
    "TRANSPORT, carrier pigeon",
    "TEST_DOOR, ajar",
    "EVENT_LOOPS, 0",
    "NODE_ID, two words",
    "NODE_ID, no/host",
    "NODE_ID, no-port",
    "BIND_ADDRESS, no.such.host.invalid",
    "MAX_STORE_BYTES, many"
  })
  void invalidValueIsRefusedNamingVariableAndValue(String name, String value) {
    assertThatThrownBy(() -> leader(name, value))
        .isInstanceOf(InvalidVariableException.class)
        .hasMessageStartingWith(name + ": got \"" + value + "\"; takes ")
        .hasMessageNotContaining("\n");
  }

  @Test
  void errorStaysOnOneLineWhateverTheInput() {
    assertThatThrownBy(() -> leader("PORT", "80\n80"))
        .hasMessage("PORT: got \"80?80\"; takes 0 to 65535");
  }

  @Test
  void maximumDelayBelowTheMinimumIsRefused() {
    assertThatThrownBy(() -> leader("MIN_DELAY_MS", "2", "MAX_DELAY_MS", "1"))
        .isInstanceOf(InvalidVariableException.class)
        .hasMessageStartingWith("MAX_DELAY_MS: got \"1\"");
  }

  @Test
  void anyNodeIdIsAcceptedWhenTheNodeUrlIsSet() throws InvalidVariableException {
    NodeConfig config = leader("NODE_ID", "rack-7/leader", "NODE_URL", "http://10.0.0.7:8080");
    assertThat(config.nodeId()).contains("rack-7/leader");
  }

  @Test
  void minimumDelayAloneIsRefusedByItsOwnName() {
    assertThatThrownBy(() -> leader("MIN_DELAY_MS", "0.1"))
        .isInstanceOf(InvalidVariableException.class)
        .hasMessageStartingWith("MIN_DELAY_MS: got \"0.1\"; takes milliseconds from 0 to MAX_");
  }

  @ParameterizedTest
  @ValueSource(strings = {"http://a:1", "HTTP://A.:1/", "https://a:1"})
  void firstNodeOfAClusterLeadsTheOthers(String url) throws InvalidVariableException {
    NodeConfig config = member(url, "http://a:1, http://b:1 ,http://c:1");
    assertThat(config.role()).isEqualTo(Role.LEADER);
    assertThat(config.followerUrls())
        .extracting(HttpUrl::toString)
        .containsExactly("http://b:1", "http://c:1");
    assertThat(config.settings().writeQuorum()).isEqualTo(2);
    assertThat(config.transfersLeadershipOnStop()).isTrue();
    assertThat(leader().transfersLeadershipOnStop()).as("named by its role").isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"http://b:1", "http://e:1", "http://new:1"})
  void anyOtherNodeOfAClusterFollows(String url) throws InvalidVariableException {
    NodeConfig config = member(url, FIVE);
    assertThat(config.role()).isEqualTo(Role.FOLLOWER);
    assertThat(config.followerUrls()).isEmpty();
    assertThat(config.transfersLeadershipOnStop()).isTrue();
  }

  @Test
  void largestClusterHasOneLeaderAnd63Followers() throws InvalidVariableException {
    String maxUrls =
        IntStream.range(0, 64).mapToObj(node -> "http://n" + node).collect(Collectors.joining(","));
    assertThat(member("http://n0", maxUrls).followerUrls()).hasSize(63);
    assertClusterRefused(maxUrls + ",http://n64", Map.of("NODE_URL", "http://n0"));
  }

  @ParameterizedTest
  @CsvSource({
    "http://a:1",
    "'http://a:1,http://b:1,http://a:1'",
    "'http://a:1,http://A.:1/'",
    "'http://a:1,http://b:1,'",
    "'http://a:1,,http://b:1'",
    "','",
    "'http://a:1 http://b:1'",
    "'http://a:1,b:1'",
    "'http://a:1,http://b:1/path'",
  })
  void invalidClusterUrlsAreRefused(String urls) {
    assertClusterRefused(urls, Map.of("NODE_URL", "http://a:1"));
  }

  @Test
  void nodeOfAClusterHasAUrlAndNoOtherRole() {
    assertClusterRefused(FIVE, Map.of());
    assertClusterRefused(FIVE, Map.of("NODE_URL", "http://a:1", "ROLE", "leader"));
    assertClusterRefused(FIVE, Map.of("NODE_URL", "http://b:1", "ROLE", "follower"));
    assertClusterRefused(FIVE, Map.of("NODE_URL", "http://a:1", "FOLLOWER_URLS", "http://b:1"));
  }

  @Test
  void spareNeedsADisk() {
    assertThatThrownBy(() -> leader("SPARE_FOR", "http://a:1", "DATA_DIR", "none"))
        .isInstanceOf(InvalidVariableException.class)
        .hasMessageStartingWith("SPARE_FOR: got \"http://a:1\"; takes ")
        .hasMessageEndingWith("not with DATA_DIR=none");
  }

  private static void assertClusterRefused(String urls, Map<String, String> others) {
    Map<String, String> values = new HashMap<>(others);
    values.put("CLUSTER_URLS", urls);
    assertThatThrownBy(() -> NodeConfig.read(new Environment(values)))
        .isInstanceOf(InvalidVariableException.class)
        .hasMessageStartingWith("CLUSTER_URLS: got \"" + urls + "\"; takes 2 to 64 different ")
        .hasMessageEndingWith("; only with NODE_URL, and without ROLE and FOLLOWER_URLS");
  }

  private static NodeConfig member(String url, String cluster) throws InvalidVariableException {
    return NodeConfig.read(
        new Environment(
            Map.of("BIND_ADDRESS", "0.0.0.0", "NODE_URL", url, "CLUSTER_URLS", cluster)));
  }

  private static NodeConfig leader(String... pairs) throws InvalidVariableException {
    Map<String, String> values = new HashMap<>(Map.of("ROLE", "leader", "FOLLOWER_URLS", FIVE));
    values.put("BIND_ADDRESS", "0.0.0.0");
    for (int i = 0; i < pairs.length; i += 2) {
      values.put(pairs[i], pairs[i + 1]);
    }
    return NodeConfig.read(new Environment(values));
  }
}
