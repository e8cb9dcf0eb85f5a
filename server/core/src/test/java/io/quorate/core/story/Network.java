package io.quorate.core.story;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Delivers messages in the order in which they were sent, except those that are late. */
final class Network {

  /**
   * A request or a reply.
   *
   * @param text describes the message in the story
   * @param arrives hands the message to its receiver
   * @param lost notifies the requesting node that no reply will arrive
   */
  record Message(String from, String to, String text, Runnable arrives, Runnable lost) {}

  private static final int MAX_DELIVERIES = 10_000;

  private final List<Message> inFlight = new ArrayList<>();
  private final List<Message> late = new ArrayList<>();
  private final List<BiPredicate<String, String>> cuts = new ArrayList<>();
  private final Predicate<String> isRunning;
  private final Consumer<String> report;

  /**
   * @param isRunning whether the node of this name runs; messages to a stopped node are lost
   * @param report gets a line for each message that arrives or is lost
   */
  Network(Predicate<String> isRunning, Consumer<String> report) {
    this.isRunning = isRunning;
    this.report = report;
  }

  void send(Message message) {
    inFlight.add(message);
  }

  /** Drops the matching messages from now on, in both directions. */
  void cut(BiPredicate<String, String> filter) {
    cuts.add(filter);
  }

  void heal() {
    cuts.clear();
  }

  /** Holds back the matching messages in flight until {@link #deliverLate}. */
  void delay(BiPredicate<String, String> filter) {
    late.addAll(take(inFlight, filter));
  }

  void deliverLate(BiPredicate<String, String> filter) {
    take(late, filter).forEach(this::deliver);
  }

  /** Delivers the matching messages in flight. */
  void deliver(BiPredicate<String, String> filter) {
    take(inFlight, filter).forEach(this::deliver);
  }

  /** Delivers all messages, including those that they trigger. */
  void deliverAll() {
    for (int count = 0; !inFlight.isEmpty(); count++) {
      if (count == MAX_DELIVERIES) {
        throw new AssertionError("the nodes never stop sending messages");
      }
      deliver(inFlight.remove(0));
    }
  }

  private static List<Message> take(List<Message> from, BiPredicate<String, String> filter) {
    List<Message> taken =
        from.stream().filter(each -> filter.test(each.from(), each.to())).toList();
    from.removeAll(taken);
    return taken;
  }

  /** Removes the messages in flight, for a caller that delivers them itself. */
  List<Message> takeAll() {
    return take(inFlight, (from, to) -> true);
  }

  void deliver(Message message) {
    String from = message.from();
    String to = message.to();
    boolean isCut = cuts.stream().anyMatch(cut -> cut.test(from, to) || cut.test(to, from));
    boolean arrives = !isCut && isRunning.test(to);
    report.accept(from + " -> " + to + "  " + message.text() + (arrives ? "" : "  (lost)"));
    (arrives ? message.arrives() : message.lost()).run();
  }
}
