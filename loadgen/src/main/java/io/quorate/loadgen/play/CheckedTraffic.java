package io.quorate.loadgen.play;

import io.quorate.client.http.Threads;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.StopSignal;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The playground's clients and their checker. Each start begins a new history. Thread-safe. */
final class CheckedTraffic {

  private static final Duration POLL = Duration.ofMillis(500);

  private record Session(PlayClients clients, SessionChecker checker) {}

  private final HttpClient client;
  private final Playground playground;
  private final StopSignal stop;

  /** Above all earlier rounds, so that their late writes cannot reach the keys of a new history. */
  private int firstRound = 1;

  /** Null while the clients are stopped. */
  private volatile @Nullable Session session;

  CheckedTraffic(HttpClient client, Playground playground, StopSignal stop) {
    this.client = client;
    this.playground = playground;
    this.stop = stop;
  }

  synchronized void start() {
    if (stop.isRequested()) {
      return;
    }
    SessionChecker checker = new SessionChecker(firstRound, playground::forced);
    Session started = new Session(new PlayClients(client, playground, checker::round), checker);
    session = started;
    started.clients().start();
    // The checker may be blocked on unresponsive nodes.
    Threads.daemon("checker", () -> check(started)).start();
  }

  private void check(Session checked) {
    while (!stop.await(POLL) && checked.equals(session)) {
      checked.checker().poll(checked.clients());
    }
  }

  /** What has been found since the last start. */
  SessionChecker.Verdict verdict() {
    Session current = session;
    return current == null ? SessionChecker.Verdict.NOTHING : current.checker().verdict();
  }

  synchronized void stop() {
    Session ended = session;
    session = null;
    if (ended != null) {
      ended.clients().close();
      firstRound = ended.checker().round().number + 1;
    }
  }
}
