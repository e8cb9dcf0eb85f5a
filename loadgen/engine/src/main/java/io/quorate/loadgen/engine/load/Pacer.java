package io.quorate.loadgen.engine.load;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Decides when the requests of a load are sent. Runs on the event loop only. */
interface Pacer {
  /** Starts to send on these workers. */
  void start(List<Worker> workers);

  /** Called when the request of a worker has completed. */
  void onIdle(Worker worker, boolean succeeded);

  /** No further request may start, whether the run has ended or not. */
  void stopped();

  /** Completes, on the event loop, when the last request has completed. */
  CompletableFuture<RunResult> done();
}
