package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A task that ends its process leaves no key behind, if the client is closed. */
@Tag("slow")
@Timeout(120)
final class ExitInTaskTest {
  private static final Duration HOUR = Duration.ofHours(1);

  /** Beyond the limit of the test, so that a close cannot pass by waiting it out. */
  private static final Duration CLIENT_TIMEOUT = Duration.ofMinutes(5);

  private static final int EXIT_STATUS = 7;

  enum Closer {
    TASK,
    SHUTDOWN_HOOK
  }

  /** Takes the URL of a node, and who closes the client. */
  static final class Service {
    private Service() {}

    public static void main(String[] args) throws InterruptedException {
      QuorateClient client = QuorateClient.builder(args[0]).timeout(CLIENT_TIMEOUT).build();
      Closer closer = Closer.valueOf(args[1]);
      if (closer == Closer.SHUTDOWN_HOOK) {
        Runtime.getRuntime().addShutdownHook(new Thread(client::close));
      }
      client.lease("lease", HOUR);
      client.campaign(
          "leader",
          "",
          HOUR,
          lock -> {
            if (closer == Closer.TASK) {
              client.close();
            }
            System.exit(EXIT_STATUS);
          });
      new CountDownLatch(1).await();
    }
  }

  @ParameterizedTest
  @EnumSource
  void lockAndLeaseAreDeletedBeforeTheProcessEnds(Closer closer) throws Exception {
    try (FakeNode node = new FakeNode().then(200, FakeNode.WRITTEN)) {
      Process service =
          new ProcessBuilder(
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "-XX:TieredStopAtLevel=1",
                  "-cp",
                  System.getProperty("java.class.path"),
                  Service.class.getName(),
                  node.url(),
                  closer.name())
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .redirectError(ProcessBuilder.Redirect.INHERIT)
              .start();
      try {
        assertThat(service.waitFor()).isEqualTo(EXIT_STATUS);
      } finally {
        service.destroyForcibly();
      }
      assertThat(node.requests()).filteredOn(each -> !each.header("If-Match").isEmpty()).hasSize(2);
    }
  }
}
