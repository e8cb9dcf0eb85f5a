package io.quorate.http.forward;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.replication.api.BodyParts;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A body that is in flight when the node stops. */
final class StreamedBodyTest {

  private final EmbeddedChannel leader = new EmbeddedChannel();
  private final List<String> closed = new ArrayList<>();

  private StreamedBody body(boolean endless) {
    return new StreamedBody(leader, BodyParts.UNKNOWN_LENGTH, endless, closed::add);
  }

  @Test
  void longResponseIsRelayedCompletely() {
    StreamedBody body = body(false);
    CompletableFuture<@Nullable ByteBuf> rest = body.next().toCompletableFuture();

    body.finish();

    assertThat(rest).isNotDone();
    body.add(Unpooled.copiedBuffer("rest", StandardCharsets.US_ASCII));
    assertThat(rest.join()).isNotNull().matches(part -> part.readableBytes() == 4);
    assertThat(closed).isEmpty();
  }

  @Test
  void endlessResponseEnds() {
    StreamedBody body = body(true);
    CompletableFuture<@Nullable ByteBuf> rest = body.next().toCompletableFuture();

    body.finish();

    assertThat(rest).isCompletedWithValue(null);
    assertThat(closed).hasSize(1);
  }
}
