package io.quorate.activity;

import io.quorate.access.Client;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Adds up the reads or writes per second of several intervals and nodes. Not thread-safe. */
public final class TrafficRates {
  /** The operations per second of a key or a client. */
  public record Rate<T>(T of, double perSecond) {}

  private static final Comparator<Client> CLIENT_ORDER =
      Comparator.comparing(Client::name).thenComparing(Client::address);

  private final Map<Subject, Double> subjects = new HashMap<>();
  private final Map<Client, Double> clients = new HashMap<>();
  private final Map<Subject, Map<Client, Double>> uses = new HashMap<>();
  private double total;

  public void addTotal(double perSecond) {
    total += perSecond;
  }

  public void addSubject(Subject subject, double perSecond) {
    subjects.merge(subject, perSecond, Double::sum);
  }

  public void addClient(Client client, double perSecond) {
    clients.merge(client, perSecond, Double::sum);
  }

  /** Attributes a part of a subject's rate to a client. */
  public void addUse(Subject subject, Client client, double perSecond) {
    uses.computeIfAbsent(subject, first -> new HashMap<>()).merge(client, perSecond, Double::sum);
  }

  public double total() {
    return total;
  }

  public List<Rate<Subject>> busiestSubjects(int limit) {
    return busiest(subjects, Comparator.comparing(Subject::key), limit);
  }

  public List<Rate<Client>> busiestClients(int limit) {
    return busiest(clients, CLIENT_ORDER, limit);
  }

  public Optional<Rate<Client>> busiestClientOf(Subject subject) {
    return busiest(uses.getOrDefault(subject, Map.of()), CLIENT_ORDER, 1).stream().findFirst();
  }

  /** Equal rates have a fixed order, so that their rows stay in place from report to report. */
  private static <T> List<Rate<T>> busiest(Map<T, Double> rates, Comparator<T> ties, int limit) {
    return rates.entrySet().stream()
        .sorted(
            Map.Entry.<T, Double>comparingByValue()
                .reversed()
                .thenComparing(Map.Entry.comparingByKey(ties)))
        .limit(limit)
        .map(rate -> new Rate<>(rate.getKey(), rate.getValue()))
        .toList();
  }
}
