package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.client.ManualNode.Pending;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An asynchronous {@code writeGroups} follows the rules of all asynchronous writes. */
@Timeout(60)
final class AsyncGroupsTest {
  /** Two requests, because both groups write the same key. */
  private static final List<List<Operation>> TWO_GROUPS =
      List.of(List.of(Operation.put("k", "first")), List.of(Operation.put("k", "second")));

  private final ManualNode node;
  private final QuorateClient client;
  private final AsyncClient async;

  AsyncGroupsTest() throws IOException {
    node = new ManualNode();
    client = QuorateClient.builder(node.url()).timeout(Duration.ofMinutes(1)).build();
    async = client.async();
  }

  @AfterEach
  void close() throws IOException {
    node.close(); // first, because the client would wait for its requests in flight
    client.close();
  }

  @Test
  void writerWaitsWhileOpenGroupsFillTheBudget() {
    node.started = new CompletableFuture<>();
    List<List<Operation>> groups =
        Collections.nCopies(17, List.of(Operation.put("k", new byte[1 << 20])));
    var first = async.writeGroups(groups, Quorum.DEFAULT);
    // Only a call that has to wait notices the interrupt.
    Thread.currentThread().interrupt();
    var second = async.writeGroups(groups, Quorum.DEFAULT);
    assertThat(Thread.interrupted()).isTrue();
    assertThat(second).isCompletedExceptionally();
    assertThat(first).isNotDone();
    node.started.complete(null);
  }

  @Test
  void invalidGroupFailsTheFutureWithoutWaitingForItsTurn() {
    async.put("k", "never confirmed");
    var reading = async.writeGroups(List.of(List.of(Operation.get("k"))), Quorum.DEFAULT);
    assertThat(reading).isCompletedExceptionally();
    assertThatThrownBy(reading::join).hasCauseInstanceOf(IllegalArgumentException.class);
    assertThat(async.writeGroups(Collections.nCopies(1, null), Quorum.DEFAULT))
        .isCompletedExceptionally();
  }

  @Test
  void groupsAreCopiedAndKeepTheirPlaceAmongTheThreadsWrites() throws Exception {
    async.put("a", "before");
    List<Operation> group = new ArrayList<>(List.of(Operation.put("b", "group")));
    var written = async.writeGroups(List.of(group), Quorum.DEFAULT);
    group.clear();
    async.put("c", "after");
    for (String expected : List.of("before", "group", "after")) {
      Pending request = node.next();
      request.confirm();
      assertThat(request.body()).isEqualTo(expected);
    }
    assertThat(written.join()).hasSize(1);
  }

  @Test
  void callThatNeverStartsHasAnOutcomeForEachGroup() {
    client.close();
    assertThatThrownBy(async.writeGroups(TWO_GROUPS, Quorum.DEFAULT)::join)
        .cause()
        .isInstanceOfSatisfying(
            GroupsFailedException.class,
            failed ->
                assertThat(failed.failures().values())
                    .hasSize(2)
                    .hasOnlyElementsOfType(UnavailableException.class));
  }

  @Test
  void cancelledCallSendsNoFurtherGroupWhileItsCallbackBlocks() throws Exception {
    var groups = async.writeGroups(TWO_GROUPS, Quorum.DEFAULT);
    async.put("k", "after");
    Pending first = node.next();
    CompletableFuture<Boolean> cancelled = new CompletableFuture<>();
    CompletableFuture<Boolean> resume = new CompletableFuture<>();
    groups.handle((written, failure) -> cancelled.complete(true) && resume.join());
    CompletableFuture.runAsync(() -> groups.cancel(false));
    try {
      cancelled.get();
      first.confirm();
      assertThat(node.next().body()).isEqualTo("after");
    } finally {
      resume.complete(true);
    }
  }

  @Test
  void callsBehindOneThatHasTimedOutGetNoNewTimeout() {
    try (QuorateClient brief =
        QuorateClient.builder(node.url()).timeout(Duration.ofSeconds(1)).build()) {
      var first = brief.async().writeGroups(TWO_GROUPS, Quorum.DEFAULT);
      var second = brief.async().writeGroups(TWO_GROUPS, Quorum.DEFAULT);
      var third = brief.async().writeGroups(TWO_GROUPS, Quorum.DEFAULT);
      for (var call : List.of(first, second, third)) {
        assertThatThrownBy(call::join).hasCauseInstanceOf(GroupsFailedException.class);
      }
      assertThatThrownBy(third::join).hasMessageContaining("timed out behind others");
    }
  }
}
