package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.client.call.Access;
import io.quorate.client.call.Attempts;
import io.quorate.client.call.Call;
import io.quorate.client.call.CallGroup;
import io.quorate.client.call.Caller;
import io.quorate.client.call.Calls;
import io.quorate.client.call.Dispatcher;
import io.quorate.client.call.Shutdown;
import io.quorate.client.cluster.Router;
import io.quorate.client.http.Credentials;
import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Request;
import io.quorate.client.http.Response;
import io.quorate.client.http.Transport;
import io.quorate.client.thread.ClientThreads;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An error on the event loop ends calls, but leaves none open, and the client usable. */
@Timeout(60)
final class LoopFailureTest {
  private enum Step {
    BEGIN,
    REQUEST,
    END,
    OUTCOME
  }

  /** Is refused before it sends anything, and throws an error at one step. */
  private record FaultyCall(Step faulty) implements Call<String> {
    @Override
    public CallGroup group() {
      return new CallGroup("faulty", true);
    }

    @Override
    public CallReport.Kind kind() {
      return CallReport.Kind.GET;
    }

    @Override
    public void begin() {
      at(Step.BEGIN);
    }

    @Override
    public Request request(Attempts attempts) {
      at(Step.REQUEST);
      throw new RejectedException(400, "refused");
    }

    @Override
    public String onResponse(Response response, Attempts attempts) {
      return response.text();
    }

    @Override
    public QuorateException outcome(QuorateException reason) {
      at(Step.OUTCOME);
      return reason;
    }

    @Override
    public void end() {
      at(Step.END);
    }

    private void at(Step step) {
      if (step == faulty) {
        throw new StackOverflowError("planted");
      }
    }
  }

  private final ManualNode node = new ManualNode();
  private final ClientThreads threads = new ClientThreads();
  private final Transport transport = new Transport(Credentials.NONE, null, threads);
  private final Router router =
      new Router(
          transport,
          List.of(Objects.requireNonNull(NodeUrl.parseWithPath(node.url()))),
          threads,
          null);
  private final Calls calls = new Calls(true, epoch -> {});
  private Dispatcher dispatcher = newDispatcher(Duration.ofMinutes(1));

  LoopFailureTest() throws IOException {
    Access.install(new PackageAccess());
  }

  private Dispatcher newDispatcher(Duration timeout) {
    return new Dispatcher(
        transport, router, new Caller(transport, router, threads, null), calls, timeout);
  }

  @AfterEach
  void close() throws IOException {
    node.close();
    dispatcher.close();
    new Shutdown(threads, transport, dispatcher).run();
  }

  private CompletableFuture<WriteResult> put(String value) {
    return dispatcher.submit(() -> calls.write(Operation.put("k", value), Quorum.DEFAULT));
  }

  @ParameterizedTest
  @EnumSource
  void openCallsEndAndLaterOnesWork(Step faulty) throws Exception {
    var sent = put("sent");
    var queued = put("queued");
    node.next();

    var failed = dispatcher.submit(() -> new FaultyCall(faulty));

    assertThatThrownBy(failed::get)
        .hasCauseInstanceOf(UnavailableException.class)
        .hasRootCauseMessage("planted");
    assertThatThrownBy(sent::get).hasCauseInstanceOf(UnknownOutcomeException.class);
    assertThatThrownBy(queued::get).hasCauseInstanceOf(UnknownOutcomeException.class);
    var later = put("later");
    ManualNode.Pending request = node.next();
    assertThat(request.body()).isEqualTo("later");
    request.confirm();
    later.get();
  }

  /** Without a route, the call goes on in the action of a future, which swallows the error. */
  @Test
  @Tag("slow")
  void callThatAnUnnoticedErrorHasLeftBehindEndsAfterItsDeadline() {
    dispatcher = newDispatcher(Duration.ofSeconds(1));
    assertThatThrownBy(dispatcher.submit(() -> new FaultyCall(Step.OUTCOME))::get)
        .hasCauseInstanceOf(UnavailableException.class)
        .hasRootCauseMessage("a call has not ended by its deadline");
  }
}
