package io.quorate.it.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.support.client.ClientCredentials;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.util.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The blocks that start single nodes, and those that create their credentials. */
final class NodesByHandIT {
  private static final String ACCESS = "docs/operate/access.md";
  private static final String DEPLOY = "docs/operate/deploy.md";

  private static final String CERTIFICATES = "--dir pki";
  private static final String TOKEN = "quorate token shop write shop/";
  private static final String SECURED_NODE = "TLS_CERT=";
  private static final String REQUEST = "$QUORATE_TOKEN";
  private static final String AUDITING_NODE = "AUDIT_PREFIXES=";
  private static final String MEMBER = "NODE_URL=";

  @AutoClose private final Workstation workstation;

  NodesByHandIT(@TempDir Path directory) throws IOException {
    workstation = new Workstation(directory);
  }

  @Test
  @Runs(page = DEPLOY, blocks = MEMBER)
  void threeMachinesFormAClusterThatTheFirstLeads() {
    for (int node = 0; node < 3; node++) {
      Terminal machine = terminalOfNode(node);
      machine.type("cd \"$(mktemp -d)\"");
      machine.replacing("BIND_ADDRESS=0.0.0.0", "BIND_ADDRESS=127.0.0.1");
      machine.replacing("NODE_URL=http://10.0.0.1:8080", "NODE_URL=" + workstation.url(node));
      for (int member = 0; member < 3; member++) {
        machine.replacing("http://10.0.0." + (member + 1) + ":8080", workstation.url(member));
      }
      workstation.startNode(machine, ShellBlock.of(DEPLOY, MEMBER), node);
    }

    NodeClient first = workstation.client(0);
    Eventually.asserted(() -> assertThat(first.put("key", "value", "w=2").status()).isEqualTo(200));
  }

  @Test
  @Runs(
      page = ACCESS,
      blocks = {CERTIFICATES, TOKEN, SECURED_NODE, REQUEST})
  void securedNodeServesOnlyThePrefixOfAToken() throws IOException {
    Terminal client =
        workstation.open().replacing("node-1:8080", "localhost:" + workstation.port(0));
    client.replacing("node-1", "localhost").run(ShellBlock.of(ACCESS, CERTIFICATES));
    List<String> printed =
        client
            .run(ShellBlock.of(ACCESS, TOKEN))
            .lines()
            .map(line -> line.split(": +", 2)[1])
            .toList();
    client.type("cp pki/ca.pem pki/localhost/*.pem . && QUORATE_TOKEN=" + printed.get(0));
    Files.writeString(workstation.file("clients"), printed.get(1) + "\n");
    String ca = Files.readString(workstation.file("ca.pem"));
    String url = "https://localhost:" + workstation.port(0);
    NodeClient shop = new NodeClient(url, new ClientCredentials(ca, printed.get(0)));

    Terminal node = terminalOfNode(0);
    node.type("export ROLE=leader NODE_URL=" + url);
    node.start(
        ShellBlock.of(ACCESS, SECURED_NODE),
        log -> assertThat(shop.put("shop/key", "value", "").status()).as(log).isEqualTo(200));

    assertThat(client.run(ShellBlock.of(ACCESS, REQUEST))).isEqualTo("value");
    assertThat(shop.read("other", "").status()).isEqualTo(403);
    NodeClient anonymous = new NodeClient(url, new ClientCredentials(ca, ""));
    assertThat(anonymous.read("shop/key", "").status()).isEqualTo(401);
  }

  @Test
  @Runs(page = ACCESS, blocks = AUDITING_NODE)
  void auditingNodeLogsTheKeyButNotTheValue() {
    Terminal node = terminalOfNode(0);
    node.type("export ROLE=leader");

    node.start(
        ShellBlock.of(ACCESS, AUDITING_NODE),
        log -> {
          workstation.client(0).put("other", "confidential", "");
          workstation.client(0).put("config/a", "confidential", "");
          assertThat(log).contains("put config/a").doesNotContain("put other", "confidential");
        });
  }

  private Terminal terminalOfNode(int lastDigit) {
    Terminal terminal = workstation.open();
    terminal.type("export BIND_ADDRESS=127.0.0.1 PORT=" + workstation.port(lastDigit));
    return terminal;
  }
}
