package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cluster.Identity;
import io.quorate.core.data.Membership;
import io.quorate.node.config.Environment;
import io.quorate.node.config.NodeConfig;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where clients are sent to reach a node that listens on all addresses. */
final class AdvertisedUrlTest {

  @ParameterizedTest
  @CsvSource({
    "ZONE, a, http://10.0.0.7:8080",
    "NODE_ID, seven:1, http://seven:1",
    "NODE_URL, http://seven:2, http://seven:2",
    "ADVERTISE_URL, https://proxy/kv, https://proxy/kv"
  })
  void addressUnderWhichANodeWasAddedAppliesUnlessAVariableNamesOne(
      String variable, String value, String expected) throws Exception {
    assertThat(identity(Map.of(variable, value)).advertiseUrl(memberAt("http://10.0.0.7:8080")))
        .isEqualTo(expected);
  }

  @Test
  void containerNameGivesWayToTheAddressUnderWhichTheNodeWasAdded() throws Exception {
    Identity identity = identity(Map.of("NODE_ID", "shop-node-1:80", "QUORATE_GUESSED_ID", "true"));
    assertThat(identity.id()).isEqualTo("shop-node-1:80");
    assertThat(identity.advertiseUrl(memberAt("http://10.0.0.7:8080")))
        .isEqualTo("http://10.0.0.7:8080");
  }

  @Test
  void hostNameStaysOutsideAClusterAndInPlaceOfLoopback() throws Exception {
    Identity identity = identity(Map.of());
    assertThat(identity.advertiseUrl(null)).isEqualTo(identity.nodeUrl());
    assertThat(identity.advertiseUrl(memberAt("http://127.0.0.1:1"))).isEqualTo(identity.nodeUrl());
  }

  @Test
  void nodeThatRequiresTlsAdvertisesItAlthoughItWasAddedWithout() {
    String guess = "https://rack-seven:8080";
    var identity = new Identity("id", guess, /* isGuessed= */ true, guess, List.of(), "nio", 1, 0);
    assertThat(identity.advertiseUrl(memberAt("http://10.0.0.7:8080")))
        .isEqualTo("https://10.0.0.7:8080");
  }

  private static Identity identity(Map<String, String> variables) throws Exception {
    Map<String, String> all = new HashMap<>(variables);
    all.put("BIND_ADDRESS", "0.0.0.0");
    all.put("DATA_DIR", "none");
    Addresses own = Addresses.of(NodeConfig.read(new Environment(all)), 8080);
    return new Identity(
        own.id(), own.forClients(), own.isGuessed(), own.forNodes(), List.of(), "nio", 1, 0);
  }

  private static Membership memberAt(String url) {
    return new Membership(List.of("http://10.0.0.1:8080", url), 1, 1, 0, 0);
  }
}
