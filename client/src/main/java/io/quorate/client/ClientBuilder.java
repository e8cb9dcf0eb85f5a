package io.quorate.client;

import io.quorate.client.http.Credentials;
import io.quorate.client.http.NodeUrl;
import io.quorate.client.thread.ClientThreads;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The settings of a {@link QuorateClient}. */
public final class ClientBuilder {
  /**
   * Half the default of {@code IDEMPOTENCY_MS}, after which a retry would be applied a second time.
   */
  private static final Duration MAX_TIMEOUT = Duration.ofMinutes(5);

  private final List<NodeUrl> nodes;
  private Credentials credentials = Credentials.NONE;
  private Duration timeout = Duration.ofSeconds(10);
  private boolean idempotent = true;
  private @Nullable ClientListener listener;

  ClientBuilder(String... urls) {
    nodes = Arrays.stream(String.join(",", urls).split(",", -1)).map(ClientBuilder::parse).toList();
  }

  private static NodeUrl parse(String text) {
    NodeUrl url = NodeUrl.parseWithPath(text.strip());
    if (url == null) {
      throw new IllegalArgumentException("'" + text + "' is not " + NodeUrl.EXPECTED_FORMAT);
    }
    return url;
  }

  /** The token and the TLS settings for a secured cluster. */
  public ClientBuilder credentials(Credentials presented) {
    credentials = presented;
    return this;
  }

  /**
   * How long a call retries: 10 s by default, and at most 5 minutes. Keep it below half of the
   * cluster's {@code IDEMPOTENCY_MS}.
   */
  public ClientBuilder timeout(Duration limit) {
    if (limit.compareTo(MAX_TIMEOUT) > 0 || limit.compareTo(Duration.ofMillis(1)) < 0) {
      throw new IllegalArgumentException("a timeout is from 1 ms to 5 minutes, not " + limit);
    }
    timeout = limit;
    return this;
  }

  /**
   * Sends writes without idempotency keys, except those of locks. A write whose response is lost is
   * then not repeated, and has an unknown outcome.
   */
  public ClientBuilder withoutIdempotencyKeys() {
    idempotent = false;
    return this;
  }

  /** Reports each call and each change of the leader, for metrics and traces. */
  public ClientBuilder listener(ClientListener observer) {
    listener = Objects.requireNonNull(observer, "listener");
    return this;
  }

  /** The client's threads get the context class loader of the calling thread. */
  public QuorateClient build() {
    return new QuorateClient(
        nodes, credentials, timeout, idempotent, listener, new ClientThreads());
  }
}
