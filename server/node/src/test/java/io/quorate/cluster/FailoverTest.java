package io.quorate.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How a node determines whether failover is automatic. */
final class FailoverTest {

  private final List<Boolean> stored = new ArrayList<>();

  @Test
  void clusterOfAnEarlierReleaseWaitsForAnOperator() {
    Failover node = Failover.inherited(null, stored::add);
    node.adoptFromLeader(null); // its leader has no setting either
    node.adoptIfUnset(null);
    assertThat(node.isAutomatic()).isFalse();
    assertThat(node.known()).isNull();
    assertThat(stored).isEmpty();
  }

  @Test
  void nodeAdoptsAndPersistsItsLeadersSetting() {
    Failover node = Failover.inherited(null, stored::add);
    node.adoptFromLeader(true);
    node.adoptFromLeader(null); // a heartbeat without fields changes nothing
    assertThat(node.isAutomatic()).isTrue();
    node.adoptFromLeader(false);
    assertThat(node.isAutomatic()).isFalse();
    assertThat(stored).containsExactly(true, false);
  }

  @Test
  void nodeThatLostItsDiskAdoptsAnyPeersSetting() {
    Failover emptied = Failover.inherited(null, stored::add);
    emptied.adoptIfUnset(true);
    emptied.adoptIfUnset(false);
    assertThat(emptied.isAutomatic()).isTrue();
    assertThat(stored).containsExactly(true);
  }

  @Test
  void configuredNodeKeepsItsOwnSetting() {
    Failover node = Failover.configured(false);
    node.adoptFromLeader(true);
    node.adoptIfUnset(true);
    assertThat(node.isAutomatic()).isFalse();
  }
}
