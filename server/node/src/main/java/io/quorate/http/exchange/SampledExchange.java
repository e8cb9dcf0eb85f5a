package io.quorate.http.exchange;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.quorate.activity.ActivitySampler;
import io.quorate.activity.Interval;
import io.quorate.activity.RequestSummary;
import io.quorate.activity.Subject;
import io.quorate.activity.TrafficSamples;
import io.quorate.core.data.Key;
import io.quorate.core.kv.Change;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.QueryParameter;
import io.quorate.http.text.ValidationErrors;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request that has arrived while the node samples its activity. The state of the sampling is in a
 * subclass, so that other requests allocate nothing for it.
 */
public final class SampledExchange extends Exchange {
  private enum Handling {
    /** This node counts the request when it completes. */
    LOCAL,
    /** The items of the request have been counted. */
    ITEMIZED,
    /** The leader has counted and timed the request. */
    RELAYED,
    /** The leader has counted the request, but has not seen how long it waited here. */
    RELAYED_LATE
  }

  private final ActivitySampler sampler;
  private final long arrivalNanos = System.nanoTime();
  private Handling handling = Handling.LOCAL;

  /** The first key of a batch, a list or a watch. */
  private @Nullable Key firstItem;

  public SampledExchange(Connection connection, Request request, ActivitySampler sampler) {
    super(connection, request);
    this.sampler = sampler;
  }

  /** Counts the items of a batch or a list at once, so that the request need not retain them. */
  public void countItems(List<Change> items) {
    Interval interval = sampler.current();
    if (interval == null || handling == Handling.ITEMIZED || items.isEmpty()) {
      return;
    }
    handling = Handling.ITEMIZED;
    firstItem = items.get(0).key();
    for (Change item : items) {
      TrafficSamples samples = item.writes() ? interval.writes() : interval.reads();
      int weight = samples.rate().draw();
      if (weight > 0 && request().login().covers(item.key())) {
        samples.add(new Subject(item.key(), /* prefix= */ false), client(), weight);
      }
    }
  }

  /** Counts the opening of a watch as one read. Only its handler knows the keys in its body. */
  public void countWatch(Subject watched) {
    Interval interval = sampler.current();
    if (interval == null) {
      return;
    }
    handling = Handling.ITEMIZED;
    firstItem = watched.key();
    int weight = interval.reads().rate().draw();
    if (weight > 0) {
      interval.reads().add(watched, client(), weight);
    }
  }

  /**
   * Notes that the response is the leader's.
   *
   * @param waited whether this node has held the request, for example during an election
   */
  public void markRelayed(boolean waited) {
    handling = waited ? Handling.RELAYED_LATE : Handling.RELAYED;
  }

  /** Samples the completed request. A redirected one counts at the node that serves it. */
  public void sample(Response response) {
    Interval interval = sampler.current();
    String label = request().route().label();
    RequestOutcome outcome = response.outcome();
    if (interval == null
        || label == null
        || handling == Handling.RELAYED
        || outcome == RequestOutcome.REDIRECTED) {
      return;
    }
    if (handling != Handling.RELAYED_LATE && isFailure(response)) {
      int weight = interval.refusalRate().draw();
      if (weight > 0) {
        interval.addRefusal(summary(label, response), weight);
      }
    }
    boolean denied =
        outcome == RequestOutcome.UNAUTHENTICATED || outcome == RequestOutcome.FORBIDDEN;
    if (denied) {
      return;
    }
    boolean isWatch = request().route().streaming() == Route.Streaming.EVENTS;
    if (handling == Handling.LOCAL) {
      count(request().isWrite() && !isWatch ? interval.writes() : interval.reads());
    }
    if (!isWatch
        && interval.isSlow(System.nanoTime() - arrivalNanos)
        && !request().isWaitingWrite()) {
      interval.addSlow(summary(label, response));
    }
  }

  /** An absent key is a result, and so is the end of a wait for a lock. */
  private boolean isFailure(Response response) {
    return response.status().code() >= HttpResponseStatus.BAD_REQUEST.code()
        && response.outcome() != RequestOutcome.NOT_FOUND
        && !(response.outcome() == RequestOutcome.CONDITION_UNMET && request().isWaitingWrite());
  }

  private void count(TrafficSamples samples) {
    int weight = samples.rate().draw();
    if (weight > 0) {
      samples.add(subject(), client(), weight);
    }
  }

  /** Returns the key or prefix in the request's target; null if there is no valid one. */
  private @Nullable Subject subject() {
    ValidationErrors errors = new ValidationErrors();
    Subject subject =
        switch (request().route().permission().keys()) {
          case IN_PATH -> new Subject(request().key(errors), /* prefix= */ false);
          case IN_QUERY ->
              new Subject(
                  Parameters.keyOrPrefix(request().query(), QueryParameter.PREFIX, errors),
                  /* prefix= */ true);
          case NONE, FOUND, ALL -> null;
        };
    return errors.any() ? null : subject;
  }

  private RequestSummary summary(String label, Response response) {
    long nowNanos = System.nanoTime();
    Subject subject = subject();
    return new RequestSummary(
        label,
        subject == null ? firstItem : subject.key(),
        client(),
        response.status().code(),
        response.outcome().label(),
        nowNanos - arrivalNanos,
        nowNanos,
        /* node= */ "");
  }
}
