package io.quorate.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.QuorateClient;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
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

  abstract static class Base {
    @RegisterExtension static final QuorateExtension SHARED = new QuorateExtension();

    private static final Set<String> URLS = new HashSet<>();

    @Test
    void subclassesShareACluster() {
      URLS.add(SHARED.cluster().urls());
      assertThat(URLS).hasSize(1);
    }
  }

  @Nested
  final class FirstSubclass extends Base {}

  @Nested
  final class SecondSubclass extends Base {}
}
