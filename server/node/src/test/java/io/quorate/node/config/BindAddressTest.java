package io.quorate.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BindAddressTest {

  private static final String TOKEN = "CLUSTER_TOKEN=0123456789abcdef";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "ROLE=leader | 127.0.0.1",
        "ROLE=leader FOLLOWER_URLS=http://localhost:1,http://[::1]:2 | 127.0.0.1",
        "ADVERTISE_URL=https://proxy.example | 127.0.0.1",
        "NODE_URL=http://127.0.0.2:1 | 127.0.0.2",
        "NODE_URL=http://[::1]:1 | [::1]",
        "NODE_URL=http://localhost:1 NODE_ID=first | localhost",
        TOKEN + " | 127.0.0.1",
        "TLS_CERT=cert.pem TLS_KEY=key.pem TLS_CA=ca.pem | 127.0.0.1"
      })
  void nodeWhoseClientsNeedNoTokenListensOnLoopback(String variables, String host)
      throws InvalidVariableException {
    assertThat(read(variables)).isEqualTo(new BindAddress(host, true));
  }

  @ParameterizedTest
  @CsvSource({"AUTH_FILE=clients " + TOKEN, "BIND_ADDRESS=0.0.0.0"})
  void nodeListensOnAllAddressesIfItIsSecuredOrToldTo(String variables)
      throws InvalidVariableException {
    assertThat(read(variables + " NODE_URL=http://10.0.0.1:1"))
        .isEqualTo(new BindAddress("0.0.0.0", false));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "NODE_URL=http://10.0.0.1:1 | NODE_URL names 10.0.0.1",
        "NODE_URL=http://node-1:1 | NODE_URL names node-1",
        "NODE_ID=node-1:1 | NODE_ID names node-1",
        "ROLE=leader FOLLOWER_URLS=http://127.0.0.1:1,http://b:1 | names b",
        "NODE_URL=http://127.0.0.1:1 CLUSTER_URLS=http://b:1,http://127.0.0.1:1 | names b",
        "SPARE_FOR=http://b:1 | names b"
      })
  void nodeOnLoopbackRefusesVariablesThatNameOtherMachines(String variables, String cause) {
    assertThatThrownBy(() -> read(variables))
        .isInstanceOf(InvalidVariableException.class)
        .hasMessageStartingWith("BIND_ADDRESS: ")
        .hasMessageContainingAll(cause, "AUTH_FILE", "BIND_ADDRESS=0.0.0.0");
  }

  private static BindAddress read(String variables) throws InvalidVariableException {
    Map<String, String> values = new HashMap<>();
    for (String variable : variables.split(" ", -1)) {
      String[] parts = variable.split("=", 2);
      values.put(parts[0], parts[1]);
    }
    return NodeConfig.read(new Environment(values)).bindAddress();
  }
}
