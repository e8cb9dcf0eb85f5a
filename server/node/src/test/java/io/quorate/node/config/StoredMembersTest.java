package io.quorate.node.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.EpochState;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Revision;
import io.quorate.core.identity.ClusterIdentity;
import io.quorate.core.state.NodeState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Starts of a node that has led alone. */
final class StoredMembersTest {

  private static final String CLUSTER = "CLUSTER_URLS=http://a:1,http://b:1";

  private final NodeState state = new NodeState(1 << 20);

  @BeforeEach
  void leadAlone() {
    state.enterEpoch(new EpochState(new Leadership(1, 11), 0, true, false, List.of()));
    state.storeMembership(new Membership(List.of("http://b:1"), 0, 0, 0, 0));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        CLUSTER + " NODE_URL=http://a:1",
        CLUSTER + " NODE_URL=http://b:1",
        CLUSTER + " NODE_URL=http://unlisted:1",
        "ROLE=leader FOLLOWER_URLS=http://a:1",
        "ROLE=follower",
        "SPARE_FOR=http://a:1"
      })
  void nodeDoesNotStartAsOneOfSeveral(String variables) throws Exception {
    assertThat(refusal(variables))
        .contains("single-node cluster", "nothing was written", "empty DATA_DIR");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ROLE=leader", "ROLE=", "ROLE=leader NODE_URL=http://moved:1"})
  void nodeStartsAloneAgain(String variables) throws Exception {
    assertThat(refusal(variables)).isEmpty();
  }

  @Test
  void restoredNodeThatWasNeverElectedStartsOnlyIfItReplacesItsList() throws Exception {
    var backup = new ClusterIdentity.Backup(11, new Revision(1, 0));
    state.clusterIdentity().set(ClusterIdentity.restoredFrom(backup));

    assertThat(refusal(CLUSTER + " NODE_URL=http://a:1")).isEmpty();
    assertThat(refusal(CLUSTER + " NODE_URL=http://b:1")).contains("single-node cluster");
  }

  @Test
  void memberThatOtherMachinesReachDoesNotStartOnLoopbackUnnoticed() throws Exception {
    state.storeMembership(new Membership(List.of("http://b:1", "http://a:1"), 0, 0, 0, 0));

    assertThat(refusal("ROLE=follower BIND_ADDRESS="))
        .startsWith("BIND_ADDRESS: ")
        .contains("http://b:1");
    assertThat(refusal("ROLE=follower")).isEmpty();
  }

  @Test
  void singleNodeMovesToLoopback() throws Exception {
    assertThat(refusal("ROLE=leader BIND_ADDRESS=")).isEmpty();
  }

  private String refusal(String variables) throws InvalidVariableException {
    Map<String, String> values =
        new HashMap<>(Map.of("DATA_DIR", "data", "BIND_ADDRESS", "0.0.0.0"));
    for (String variable : variables.split(" ", -1)) {
      String[] parts = variable.split("=", 2);
      values.put(parts[0], parts[1]);
    }
    NodeConfig config = NodeConfig.read(new Environment(values));
    return StoredMembers.check(config, values.getOrDefault("NODE_URL", "http://b:1"), state)
        .orElse("");
  }
}
