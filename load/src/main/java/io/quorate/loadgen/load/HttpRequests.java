package io.quorate.loadgen.load;

import io.quorate.loadgen.client.HttpConnection;
import io.quorate.loadgen.client.LoadRequest;
import io.quorate.loadgen.client.Response;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The connection of one of the {@link RetryingClients} to a node.
 *
 * @param requests returns the request of each number
 */
public record HttpRequests(
    HttpConnection connection, LongFunction<LoadRequest> requests, Classifier classifier)
    implements RetryingClients.Connection {

  /** Decides whether a request has succeeded. */
  public interface Classifier {
    /** Returns the kind of failure, or null for success. */
    @Nullable String failureOf(long number, Response response);
  }

  @Override
  public void send(long number, Consumer<@Nullable String> onEnd) {
    connection.send(
        requests.apply(number),
        true,
        response -> onEnd.accept(classifier.failureOf(number, response)));
  }

  @Override
  public void close() {
    connection.close();
  }
}
