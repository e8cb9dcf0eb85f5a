package io.quorate.it.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.client.WriteResult;
import io.quorate.it.support.util.Eventually;
import java.util.List;

/** Follows docs/operate/import-export.md, in which each command may overwrite keys. */
public final class ImportRunbook {
  public static final String PAGE = "docs/operate/import-export.md";

  /** As Consul prints the keys {@code consul/kept} and {@code consul/new} with "imported". */
  private static final String CONSUL =
      """
      [{"key": "consul/kept", "flags": 0, "value": "aW1wb3J0ZWQ="},
       {"key": "consul/new", "flags": 0, "value": "aW1wb3J0ZWQ="}]""";

  private static final String ETCD_V2 =
      """
      {"action": "get", "node": {"dir": true, "nodes": [
        {"key": "/v2", "dir": true, "nodes": [{"key": "/v2/key", "value": "imported"},
          {"key": "/v2/session", "value": "", "ttl": 600}]}]}}""";

  private static final String CONFIG_MAP =
      """
      {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "shop"},
       "data": {"currency": "imported"}}""";

  private final Workstation workstation;
  private final NodeClient leader;
  private final Terminal terminal;

  /** Imports into this cluster. */
  public ImportRunbook(Workstation workstation, NodeClient leader) {
    this.workstation = workstation;
    this.leader = leader;
    terminal = workstation.open().replacing("http://other-cluster:8080", leader.url());
    terminal.type("export QUORATE_URL=" + leader.url());
  }

  void copyFrom(NodeClient source) {
    assertThat(source.put("config/city", "imported", "").status()).isEqualTo(200);
    terminal.type("QUORATE_URL=" + source.url());
    terminal.type("echo '{\"config/city\": \"of an earlier export\"}' >config.jsonl");
    assertOverwritesOnlyAtTheEnd("other-cluster", "config/city", "quorate");
    terminal.type("QUORATE_URL=" + leader.url());
  }

  /** The source has {@code config/city} with the value "imported". */
  void refreshStagingFrom(NodeClient source) {
    terminal.replacing("http://production:8080", source.url());
    terminal.replacing("http://staging:8080", leader.url());
    leader.put("config/city", "mine", "");
    leader.put("config/extra", "mine", "");
    terminal.type("echo '{\"config/city\": \"of an earlier export\"}' >production.jsonl");
    terminal.runFailingEachStep(
        ShellBlock.of(PAGE, "production.jsonl"),
        List.of("quorate"),
        failed ->
            assertThat(leader.value("config/city", ""))
                .as("after %s failed", failed)
                .contains(failed.startsWith("quorate diff") ? "imported" : "mine"));
    assertThat(leader.value("config/extra", "")).isEmpty();
  }

  /** Leaves a continuous backup running. */
  void syncNightly() {
    leader.put("packages/bash", "5.2", "");
    leader.put("packages/curl", "7.88", "");
    WriteResult yesterday = leader.put("packages/telnet", "0.17", "");
    terminal.type("quorate backup --follow backups/ >backup.log 2>&1 &");
    Eventually.asserted(() -> terminal.type("quorate verify backups/ --quick"));
    terminal.replacing("https://example.com", "file://" + workstation.file("upstream"));
    terminal.replacing("--old-at 1d", "--old-at " + yesterday.epoch() + "." + yesterday.version());
    terminal.type("mkdir upstream; echo '{\"bash\": \"5.2\",' >upstream/packages.json");
    ShellBlock sync = ShellBlock.of(PAGE, "packages.json");
    assertThat(terminal.attempt(sync).status()).as("a download that is cut off").isEqualTo(2);

    terminal.type("echo '\"curl\": \"8.14\"}' >>upstream/packages.json");
    String printed =
        terminal.runFailingEachStep(
            sync,
            List.of("curl"),
            failed -> assertThat(leader.value("packages/telnet", "")).contains("0.17"));
    assertThat(printed).contains(sync.output());
    ShellBlock changes = ShellBlock.of(PAGE, "--old-at");
    assertThat(terminal.run(changes)).contains(changes.output());

    terminal.type(printed.substring(printed.lastIndexOf("quorate revert")));
    assertThat(leader.value("packages/telnet", "")).contains("0.17");
  }

  /** The etcd has {@code etcd/key} with the value "imported". */
  void importFromEtcd(String url) {
    terminal.type("export ETCDCTL_ENDPOINTS=" + url);
    assertOverwritesOnlyAtTheEnd("etcdctl", "etcd/key", "etcdctl");
  }

  /** Runs the blocks that need no second server. */
  public void importFromOtherFormats() {
    workstation.standIn("consul", "echo '" + CONSUL + "'");
    leader.put("consul/kept", "mine", "");
    terminal.run(ShellBlock.of(PAGE, "consul"));
    assertThat(leader.value("consul/kept", "")).contains("mine");
    assertThat(leader.value("consul/new", "")).contains("imported");

    terminal.type("echo '" + ETCD_V2 + "' >etcd-v2.json");
    assertOverwritesOnlyAtTheEnd("etcd-v2.json", "/v2/key", "jq");
    assertThat(terminal.type("quorate export /v2/session")).contains("expires_at_ms");

    workstation.standIn("kubectl", "echo '" + CONFIG_MAP + "'");
    assertOverwritesOnlyAtTheEnd("kubectl", "currency", "kubectl", "jq");
  }

  private void assertOverwritesOnlyAtTheEnd(String block, String key, String... steps) {
    assertThat(leader.put(key, "mine", "").status()).isEqualTo(200);
    terminal.runFailingEachStep(
        ShellBlock.of(PAGE, block),
        List.of(steps),
        failed -> assertThat(leader.value(key, "")).as("after %s failed", failed).contains("mine"));
    assertThat(leader.value(key, "")).contains("imported");
  }
}
