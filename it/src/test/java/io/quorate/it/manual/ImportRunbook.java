package io.quorate.it.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.support.client.NodeClient;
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
    assertOverwritesOnlyAtTheEnd("quorate export", "config/city", "quorate");
    terminal.type("QUORATE_URL=" + leader.url());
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
