package io.quorate.bench.peers;

import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.Plan;
import io.quorate.loadgen.engine.client.CommandContext;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.StopSignal;
import java.nio.file.Path;
import java.util.List;

/** What loads need of a bench, without any nodes. */
record TestBench(HttpClient client, StopSignal stop, Path directory) implements AutoCloseable {
  TestBench(Path directory) {
    this(new HttpClient(), new StopSignal(), directory);
  }

  Bench bench() {
    CommandContext context = new CommandContext(System.out, false, stop, List.of("false"));
    return new Bench(Plan.quick(1), client, context, directory, directory);
  }

  @Override
  public void close() {
    client.close();
  }
}
