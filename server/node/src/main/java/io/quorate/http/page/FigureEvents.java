package io.quorate.http.page;

import com.fasterxml.jackson.core.JsonGenerator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoop;
import io.quorate.access.Credentials;
import io.quorate.http.admin.ConfigActions;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.status.ArrivalsAction;
import io.quorate.http.status.StatusJson;
import io.quorate.http.text.JsonText;
import io.quorate.http.watch.WatchLimiter;
import io.quorate.replication.api.BodyParts;
import io.quorate.replication.api.LeaderReplica;
import io.quorate.replication.api.LeaderReplica.Arrivals;
import io.quorate.replication.api.LeaderReplica.SampledWrite;
import io.quorate.replication.api.LeaderReplica.Samples;
import io.quorate.replication.api.NodeStatus;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sends one server-sent event twice a second:
 *
 * <pre>
 *  data: {"status":{as /v1/status},"config":{as /v1/config},"arrivals":{as /v1/arrivals},"writes":[
 *         {"token":"1.17","w":3,"ack_us":[412,null,530]}, ... ]}
 * </pre>
 *
 * {@code ack_us} has each follower's acknowledgement latency in microseconds, in the order of the
 * status. A null means no acknowledgement within three seconds.
 */
final class FigureEvents implements BodyParts {

  private static final long INTERVAL_MILLIS = 500;
  private static final long NANOS_PER_MICRO = 1_000;

  private final LeaderReplica leader;
  private final Credentials credentials;
  private final EventLoop loop;
  private final WatchLimiter.Permit permit;
  private boolean started;

  /** Cursor into the sampled writes. Negative before the first event, which contains no writes. */
  private long cursor = -1;

  /**
   * Requested one event ahead, so that a slow follower does not delay an event; null before the
   * first.
   */
  private @Nullable CompletableFuture<Arrivals> arrivals;

  /** Written by any thread. */
  private volatile boolean ended;

  /** Unregisters the callback that sets {@link #ended} when the client's token is revoked. */
  private final Runnable unregister;

  FigureEvents(
      LeaderReplica leader,
      Credentials credentials,
      Exchange exchange,
      WatchLimiter.Permit permit) {
    this.leader = leader;
    this.credentials = credentials;
    this.loop = exchange.loop();
    this.permit = permit;
    this.unregister = credentials.onRevocation(exchange.request().login(), () -> ended = true);
  }

  @Override
  public CompletionStage<@Nullable ByteBuf> next() {
    CompletableFuture<@Nullable ByteBuf> part = new CompletableFuture<>();
    loop.schedule(() -> produce(part), started ? INTERVAL_MILLIS : 0, TimeUnit.MILLISECONDS);
    return part;
  }

  private void produce(CompletableFuture<@Nullable ByteBuf> part) {
    if (ended || (started && !leader.servingState().isServing())) {
      part.complete(null);
      return;
    }
    started = true;
    Arrivals collected = takeArrivals();
    leader
        .status()
        .thenCombine(leader.samples(cursor), (status, samples) -> event(status, samples, collected))
        .whenCompleteAsync(
            (event, failure) -> {
              if (event == null) {
                part.completeExceptionally(failure);
              } else {
                part.complete(event);
              }
            },
            loop);
  }

  /** The arrivals if they have been collected since the last event. */
  private @Nullable Arrivals takeArrivals() {
    CompletableFuture<Arrivals> requested = arrivals;
    if (requested != null && !requested.isDone()) {
      return null;
    }
    arrivals = leader.arrivals().toCompletableFuture();
    return requested == null || requested.isCompletedExceptionally() ? null : requested.join();
  }

  private ByteBuf event(NodeStatus status, Samples samples, @Nullable Arrivals collected) {
    cursor = samples.through();
    byte[] json =
        JsonText.object(
            generator -> {
              generator.writeObjectFieldStart("status");
              StatusJson.write(generator, status, credentials.status());
              generator.writeEndObject();
              generator.writeObjectFieldStart("config");
              ConfigActions.write(generator, leader.settings(), leader.followerIds());
              generator.writeEndObject();
              if (collected != null) {
                generator.writeObjectFieldStart("arrivals");
                ArrivalsAction.write(generator, collected);
                generator.writeEndObject();
              }
              JsonText.array(generator, "writes", samples.writes(), FigureEvents::write);
            });
    return Unpooled.wrappedBuffer(bytes("data: "), json, bytes("\n\n"));
  }

  private static void write(JsonGenerator json, SampledWrite write) throws IOException {
    json.writeStringField("token", write.revision().toString());
    json.writeNumberField("w", write.required());
    if (write.zones() > 1) {
      json.writeNumberField("zones", write.zones());
    }
    json.writeArrayFieldStart("ack_us");
    for (long nanos : write.ackNanos()) {
      if (nanos == SampledWrite.NOT_YET) {
        json.writeNull();
      } else {
        json.writeNumber(nanos / NANOS_PER_MICRO);
      }
    }
    json.writeEndArray();
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public boolean isEndless() {
    return true;
  }

  @Override
  public void finish() {
    ended = true;
  }

  @Override
  public void readerMayBeGone() {
    permit.markEvictable(() -> ended = true);
  }

  @Override
  public void close() {
    ended = true;
    unregister.run();
    permit.release();
  }
}
