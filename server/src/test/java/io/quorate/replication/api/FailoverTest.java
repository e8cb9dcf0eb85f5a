package io.quorate.replication.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How a node determines whether failover is automatic. */
final class FailoverTest {

  private final List<Boolean> stored = new ArrayList<>();

  @Test
  void clusterOfAnEarlierReleaseWaitsForAnOperator() {
    Failover node = Failover.learned(null, stored::add);
    node.learn(null); // its leader has no setting either
    node.learnFirst(null);
    assertThat(node.isAutomatic()).isFalse();
    assertThat(node.known()).isNull();
    assertThat(stored).isEmpty();
  }

  @Test
  void nodeAdoptsAndPersistsItsLeadersSetting() {
    Failover node = Failover.learned(null, stored::add);
    node.learn(true);
    node.learn(null); // a heartbeat without fields changes nothing
    assertThat(node.isAutomatic()).isTrue();
    node.learn(false);
    assertThat(node.isAutomatic()).isFalse();
    assertThat(stored).containsExactly(true, false);
  }

  @Test
  void nodeThatLostItsDiskAdoptsAnyPeersSetting() {
    Failover emptied = Failover.learned(null, stored::add);
    emptied.learnFirst(true);
    emptied.learnFirst(false);
    assertThat(emptied.isAutomatic()).isTrue();
    assertThat(stored).containsExactly(true);
  }

  @Test
  void configuredNodeKeepsItsOwnSetting() {
    Failover node = Failover.configured(false);
    node.learn(true);
    node.learnFirst(true);
    assertThat(node.isAutomatic()).isFalse();
  }
}
