package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Watches and listings, against scripted streams. */
final class WatchTest {
  private static final Logger LOG = Logger.getLogger("io.quorate.client");

  private final FakeNode node = new FakeNode();
  private final QuorateClient client = QuorateClient.connect(node.url());

  @AfterEach
  void close() {
    client.close();
    node.close();
    LOG.setFilter(null);
  }

  private static String start(int version) {
    return ": watching\nid: 1." + version + "\n\n";
  }

  private static String entry(String key, int version) {
    return "'key':'" + key + "','value':'v" + version + "','epoch':1,'version':" + version;
  }

  private static String event(String name, String key, int version, boolean more) {
    return "id: 1."
        + version
        + "\nevent: "
        + name
        + "\ndata: {"
        + entry(key, version)
        + ",'more':"
        + more
        + "}\n\n";
  }

  private static String page(String key, int version, String next, int revision) {
    return "{'keys':[{"
        + entry(key, version)
        + "}],'next':"
        + next
        + ",'revision':'1."
        + revision
        + "'}";
  }

  @Test
  void batchThatBreaksOffIsDeliveredOnceAndWhole() {
    node.then(
            200,
            start(0)
                + event("put", "a", 1, false)
                + event("put", "b", 2, true)
                + ": nothing new\nid: 1.2\n\n")
        .then(200, start(1) + event("put", "b", 2, true) + event("delete", "c", 3, false))
        .then(410, "{'detail':'gone'}");
    List<List<String>> seen = new CopyOnWriteArrayList<>();
    Watch watch =
        client.watch(
            "",
            events ->
                seen.add(
                    events.stream()
                        .map(event -> event.type() + " " + event.entry().key())
                        .toList()));

    assertThatThrownBy(() -> watch.done().join()).hasCauseInstanceOf(HistoryGoneException.class);
    assertThat(seen).containsExactly(List.of("PUT a"), List.of("PUT b", "DELETE c"));
    assertThat(node.requests())
        .extracting(request -> request.header("Last-Event-ID"))
        .startsWith("", "1.1", "1.3");
  }

  @Test
  void failingListenerIsLoggedAndEndsItsWatchBeforeTheEvent() {
    List<LogRecord> logged = new CopyOnWriteArrayList<>();
    LOG.setFilter(entry -> !logged.add(entry));
    node.then(200, start(4) + event("put", "a", 5, false));
    Watch watch =
        client.watch(
            "",
            events -> {
              throw new IllegalStateException("listener");
            });
    assertThatThrownBy(() -> watch.done().join()).hasRootCauseMessage("listener");
    assertThat(watch.position()).isEqualTo(new Revision(1, 4));
    assertThat(logged)
        .extracting(LogRecord::getThrown)
        .hasAtLeastOneElementOfType(IllegalStateException.class);
  }

  @Test
  void iteratorSkipsEmptyPages() {
    node.then(200, page("a", 1, "'a'", 2))
        .then(200, "{'keys':[],'next':'m'}")
        .then(200, page("z", 2, "null", 2));
    List<String> keys = new ArrayList<>();
    client.list("").forEach(entry -> keys.add(entry.key()));
    assertThat(keys).containsExactly("a", "z");
    assertThat(node.requests().get(2).target()).contains("after=m&");
  }

  @Test
  void fieldsNeedNoSpaceAfterTheColon() {
    node.then(200, start(0) + event("put", "a", 1, false).replace(": ", ":"));
    List<Event> seen = new CopyOnWriteArrayList<>();
    client.watch("", seen::addAll);
    await().until(() -> !seen.isEmpty());
    assertThat(seen.get(0).entry().text()).isEqualTo("v1");
  }

  @Test
  void watchFailsOnceItsTokenIsRevoked() {
    node.then(200, start(0));
    Watch watch = client.watch("", events -> {});
    node.statusCode = 401;
    assertThatThrownBy(() -> watch.done().join()).hasCauseInstanceOf(RejectedException.class);
  }
}
