package io.quorate.activity;

import io.quorate.access.Client;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The sampled reads, writes or bytes of watches of one {@link Interval}. Thread-safe. */
public final class TrafficSamples {
  private record Use(Subject subject, Client client) {}

  private final SampleRate rate = new SampleRate();

  /** Not derived from {@link #uses}, where a key with many clients has no frequent entry. */
  private final HeavyHitters<Subject> subjects;

  private final HeavyHitters<Client> clients;
  private final HeavyHitters<Use> uses;
  private long total;

  TrafficSamples(int capacity) {
    this.subjects = new HeavyHitters<>(capacity, Function.identity());
    this.clients = new HeavyHitters<>(capacity, Function.identity());
    this.uses = new HeavyHitters<>(capacity, Function.identity());
  }

  public SampleRate rate() {
    return rate;
  }

  /**
   * Adds an operation that {@link #rate} has selected.
   *
   * @param subject null if the request has no valid key
   */
  public synchronized void add(@Nullable Subject subject, Client client, long weight) {
    total += weight;
    clients.add(client, weight);
    if (subject != null) {
      subjects.add(subject, weight);
      uses.add(new Use(subject, client), weight);
    }
  }

  synchronized boolean isEstimated() {
    return rate.hasSkipped() || uses.hasEvicted() || clients.hasEvicted();
  }

  synchronized void addTo(TrafficRates rates, Viewer viewer, double seconds) {
    rates.addTotal(total / seconds);
    for (var subject : subjects.counts()) {
      if (viewer.sees(subject.latest().key())) {
        rates.addSubject(subject.latest(), subject.count() / seconds);
      }
    }
    for (var client : clients.counts()) {
      if (viewer.login().maySee(client.latest())) {
        rates.addClient(client.latest(), client.count() / seconds);
      }
    }
    for (var use : uses.counts()) {
      rates.addUse(use.latest().subject(), use.latest().client(), use.count() / seconds);
    }
  }
}
