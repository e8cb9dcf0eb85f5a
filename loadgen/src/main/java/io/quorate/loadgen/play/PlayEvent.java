package io.quorate.loadgen.play;

import io.quorate.charts.EnumNames;
import io.quorate.charts.json.Json;
import io.quorate.loadgen.history.Operation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The event that shows the node states, the faults and the checker's verdict to the page. */
final class PlayEvent {

  /** Every event repeats the marks, so only the latest are sent. */
  private static final int MAX_MARKS = 50;

  record Node(String name, String id, Playground.State state, List<String> cutFrom) {}

  /** A finding's operations, and the faults between them. Times count from the first operation. */
  record Timeline(
      SessionChecker.Kind kind, String what, List<Span> operations, List<Fault> events) {}

  record Span(
      String kind,
      String node,
      String key,
      @Nullable String value,
      @Nullable String token,
      double fromMs,
      double toMs) {}

  record Fault(String text, double atMs) {}

  /** A fault in the cluster's timeline, at a Unix time. */
  record Mark(
      long atMs,
      List<String> nodes,
      String text,
      Playground.@Nullable State state,
      boolean breaks) {}

  private PlayEvent() {}

  static String json(
      Playground playground, SessionChecker.Verdict verdict, PlayReset.Progress reset) {
    Map<String, Object> event = new LinkedHashMap<>();
    event.put("nodes", playground.nodes().stream().map(PlayEvent::node).toList());
    event.put("began_ms", playground.beganMillis());
    event.put("reset", reset);
    event.put("faults", marks(playground.events()));
    event.put("operations", verdict.operations());
    event.put("confirmed", verdict.confirmed());
    for (SessionChecker.Kind kind : SessionChecker.Kind.values()) {
      event.put(EnumNames.of(kind), verdict.count(kind));
    }
    event.put("shown", verdict.shown().stream().map(each -> timeline(each, playground)).toList());
    return Json.compact(event);
  }

  private static Node node(Playground.NodeInfo node) {
    return new Node(node.name(), node.url().authority(), node.state(), node.cutFrom());
  }

  private static List<Mark> marks(List<Playground.Event> events) {
    return events.stream()
        .skip(Math.max(0, events.size() - MAX_MARKS))
        .map(
            event ->
                new Mark(
                    event.unixMillis(), event.nodes(), event.text(), event.state(), event.breaks()))
        .toList();
  }

  private static Timeline timeline(SessionChecker.Finding finding, Playground playground) {
    List<Operation> operations = finding.violation().operations();
    long from = operations.stream().mapToLong(Operation::invokedNanos).min().orElse(0);
    long to = operations.stream().mapToLong(PlayEvent::end).max().orElse(-1);
    return new Timeline(
        finding.kind(),
        finding.violation().what(),
        operations.stream().map(operation -> span(operation, from)).toList(),
        playground.events().stream()
            .filter(event -> from <= event.nanos() && event.nanos() <= to)
            .map(event -> new Fault(event.describe(), (event.nanos() - from) / 1e6))
            .toList());
  }

  private static Span span(Operation operation, long from) {
    return new Span(
        operation.kind() == Operation.Kind.PUT ? "write" : "read",
        operation.node(),
        operation.key(),
        operation.value(),
        operation.revision() == null ? null : operation.revision().toString(),
        (operation.invokedNanos() - from) / 1e6,
        (end(operation) - from) / 1e6);
  }

  private static long end(Operation operation) {
    return operation.completedNanos() == Operation.NEVER
        ? operation.invokedNanos()
        : operation.completedNanos();
  }
}
