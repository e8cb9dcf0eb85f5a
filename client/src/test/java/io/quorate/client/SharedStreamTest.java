package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Refusals of shared streams. Each scripted stream ends at once, so all watches resume together.
 */
final class SharedStreamTest extends AgainstFakeNode {
  private static final Predicate<FakeNode.Received> LIST = target("/v1/watch?heartbeat");
  private static final String REFUSED = "{'detail':'refused'}";

  private final List<Watch> watches = new ArrayList<>();
  private final List<String> seen = new CopyOnWriteArrayList<>();

  /** Watch n has the key k/n, and starts after 1.n. */
  @BeforeEach
  void open() {
    for (int n = 0; n < 6; n++) {
      node.when(after("1." + n), 200, start("1." + n));
      node.when(after("1." + n).and(target("dry_run")), 200, "{'after':'1." + n + "'}");
      watches.add(
          client.watchKey(
              "k/" + n, new Revision(1, n), events -> seen.add(events.get(0).entry().key())));
    }
    node.then(200, start("2.9"));
    // Until then, a request for only some of the watches may meet a test's rules.
    await("all watches to share a stream")
        .until(() -> node.requests().stream().anyMatch(this::listsEveryKey));
  }

  private boolean listsEveryKey(FakeNode.Received request) {
    return IntStream.range(0, watches.size()).allMatch(n -> request.body().contains("k/" + n));
  }

  private static Predicate<FakeNode.Received> target(String part) {
    return request -> request.target().contains(part);
  }

  private static Predicate<FakeNode.Received> after(String revision) {
    return request -> request.header("Last-Event-ID").equals(revision);
  }

  private static String start(String revision) {
    return ": watching\nid: " + revision + "\n\n";
  }

  private static String put(String key, int version) {
    return "event: put\ndata: {'key':'"
        + key
        + "','value':'','epoch':2,'version':"
        + version
        + "}\n\n";
  }

  private void assertOnlyOneFails(int index, Class<? extends Throwable> cause) {
    Watch failing = watches.remove(index);
    await().until(() -> failing.done().isDone());
    assertThatThrownBy(failing.done()::join).hasCauseInstanceOf(cause);
    node.when(request -> true, 200, start("1.0") + start("1.9") + start("3.9"));
    await().until(() -> watches.stream().allMatch(watch -> watch.position().epoch() == 3));
  }

  @Test
  void missingHistoryEndsOnlyTheWatchThatNeedsIt() {
    node.when(after("1.0"), 410, REFUSED);
    assertOnlyOneFails(0, HistoryGoneException.class);
  }

  @Test
  void forbiddenKeyEndsOnlyItsWatch() {
    node.when(LIST.or(target("prefix=")).or(target("key=k%2F3")), 403, REFUSED);
    assertOnlyOneFails(3, RejectedException.class);
  }

  @Test
  void revisionLostInARestoreIsNoticedOnAStreamThatStartsBeforeIt() {
    node.when(after("1.5").and(target("dry_run")), 410, REFUSED);
    node.when(after("1.0"), 200, start("1.0") + put("k/5", 9));
    assertOnlyOneFails(5, HistoryGoneException.class);
    assertThat(seen).isEmpty();
  }

  @Test
  void nodeThatRefusesListsIsWatchedByTheCommonPrefixAndThenByKey() {
    node.when(target("prefix=k%2F&"), 200, start("1.0") + put("k/10", 8) + put("k/1", 9));
    node.when(LIST, 405, REFUSED);
    await().untilAsserted(() -> assertThat(seen).containsExactly("k/1"));
    await().until(() -> node.requests().stream().anyMatch(target("key=k%2F5").and(after("2.9"))));
  }
}
