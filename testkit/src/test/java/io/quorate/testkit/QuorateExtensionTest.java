package io.quorate.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.QuorateClient;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

final class QuorateExtensionTest {
  private static final List<QuorateCluster> USED = new ArrayList<>();

  @AfterAll
  static void allClustersAreClosed() {
    assertThat(USED).flatMap(QuorateCluster::nodes).isNotEmpty().noneMatch(QuorateNode::isRunning);
  }

  @Nested
  final class InAnInstanceField {
    @RegisterExtension final QuorateExtension quorate = new QuorateExtension();

    @RepeatedTest(2)
    void eachTestHasItsOwnCluster() {
      USED.add(quorate.cluster());
      assertThat(quorate.client().increment("n", 1)).isEqualTo(1);
    }
  }

  @Nested
  @ExtendWith(QuorateExtension.class)
  final class OnAClass {
    @RepeatedTest(2)
    void testsShareACluster(QuorateCluster cluster, QuorateClient client, RepetitionInfo run) {
      USED.add(cluster);
      assertThat(client.increment("n", 1)).isEqualTo(run.getCurrentRepetition());
    }
  }
}
