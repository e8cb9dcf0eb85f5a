package io.quorate.loadgen.engine.workload;

import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.client.CommandContext;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.HttpConnection;
import io.quorate.loadgen.engine.client.LoadRequest;
import io.quorate.loadgen.engine.client.Response;
import io.quorate.loadgen.engine.client.StopSignal;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Finds keys that a load can write to without overwriting anybody's data. */
public final class FreeKeys {

  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(5);
  private static final int MAX_PREFIXES = 1_000;

  private FreeKeys() {}

  /**
   * The workload with the first prefix of {@code key-}, {@code key-2-}, {@code key-3-} and so on
   * under which each of its keys is absent or holds a value of an earlier load.
   *
   * @throws CommandException when the keys cannot be read
   */
  public static Workload choose(
      Workload workload, HttpClient client, NodeUrl leader, CommandContext context)
      throws CommandException {
    // A follower's own copy may lack a key.
    String query = client.isForwarding() ? "?consistency=confirmed" : "?consistency=local";
    try (HttpConnection connection = client.connection(leader, RESPONSE_TIMEOUT)) {
      for (int attempt = 1; attempt <= MAX_PREFIXES; attempt++) {
        Workload candidate =
            attempt == 1 ? workload : workload.withPrefix(workload.prefix() + attempt + "-");
        if (isFree(candidate, connection, query, context.stop())) {
          if (attempt > 1) {
            context
                .out()
                .println(
                    "other data is at "
                        + range(workload)
                        + "; writing to "
                        + range(candidate)
                        + " instead");
          }
          return candidate;
        }
      }
    }
    throw CommandException.failed(
        "found no free keys; delete those of earlier measurements, which begin with "
            + workload.prefix());
  }

  private static boolean isFree(
      Workload workload, HttpConnection leader, String query, StopSignal stop)
      throws CommandException {
    GeneratedValues values = new GeneratedValues();
    for (int key = 0; key < workload.keys().keys(); key++) {
      if (stop.isRequested()) {
        throw CommandException.failed(StopSignal.STOPPED);
      }
      Response response =
          leader.submit(LoadRequest.get("/v1/kv/" + workload.keyName(key) + query)).join();
      if (response.status() == Response.OK) {
        if (!values.add(response.body())) {
          return false;
        }
      } else if (response.status() != Response.NOT_FOUND) {
        throw CommandException.failed(
            "cannot check that "
                + workload.keyName(key)
                + " is free, so nothing was written: "
                + response.describe());
      }
    }
    return values.areAllProven();
  }

  /**
   * The line that tells the user which keys a load has left in the cluster; null if it wrote none.
   */
  public static @Nullable String remaining(WriteLog log) {
    List<Integer> used = log.usedKeys();
    if (used.isEmpty()) {
      return null;
    }
    String first = log.workload().keyName(used.get(0));
    return used.size() == 1
        ? "1 key of this measurement remains in the cluster: " + first
        : String.format(
            Locale.ROOT,
            "%,d keys of this measurement remain in the cluster, from %s to %s",
            used.size(),
            first,
            log.workload().keyName(used.get(used.size() - 1)));
  }

  private static String range(Workload workload) {
    int last = workload.keys().keys() - 1;
    return workload.keyName(0) + (last == 0 ? "" : " to " + workload.keyName(last));
  }
}
