package io.quorate.it.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Replaces a cluster's CA as docs/operate/deploy.md says, and checks the files with OpenSSL. */
@Tag("soak")
@Timeout(600)
final class CaRotationIT {
  private static final String PAGE = "docs/operate/deploy.md";
  private static final String ROTATION = "--new-keys";

  private static final String CERTIFICATE = "quorate-cluster/node-1/cert.pem";

  @Test
  @Runs(page = PAGE, blocks = ROTATION)
  void nodesAreTrustedWhicheverStepFails(@TempDir Path directory) throws IOException {
    try (Workstation workstation = new Workstation(directory)) {
      Terminal terminal = workstation.open();
      terminal.type("mkdir before && cd before && quorate init node-1 node-2 node-3");
      terminal.type("cp -a . ../attempt && cd ../attempt");

      terminal.runFailingEachStep(
          ShellBlock.of(PAGE, ROTATION),
          List.of("quorate", "cat", "cp", "mv", "rm"),
          failed -> {
            assertTrusted(terminal, failed);
            terminal.type("cd .. && rm -r attempt && cp -a before attempt && cd attempt");
          });

      assertTrusted(terminal, "no step");
      String old = "../before/" + CERTIFICATE;
      assertThat(verify(terminal, "quorate-cluster/node-2/ca.pem", old)).as("old key").isNotZero();
    }
  }

  /** The CA's key must still belong to a trusted CA, or no certificate could be renewed. */
  private static void assertTrusted(Terminal terminal, String failed) {
    for (String holder : List.of("node-2", "admin")) {
      assertThat(verify(terminal, "quorate-cluster/" + holder + "/ca.pem", CERTIFICATE))
          .as("whether %s trusts node-1 after %s has failed", holder, failed)
          .isZero();
    }
    String trusted =
        terminal.type(
            "while openssl x509 -noout -pubkey 2>/dev/null; do :; done <quorate-cluster/ca.pem");
    assertThat(trusted)
        .as("the trusted CAs after %s has failed", failed)
        .contains(terminal.type("openssl pkey -pubout -in quorate-cluster/ca.key"));
  }

  private static int verify(Terminal terminal, String ca, String certificate) {
    return terminal.enter("openssl verify -CAfile " + ca + " " + certificate).status();
  }
}
