package io.quorate.core.story;

import io.quorate.core.data.Key;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Receipt;
import io.quorate.core.leader.Change;
import io.quorate.core.leader.Condition;
import io.quorate.core.leader.WriteRequest;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.TestLimits;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Replays a story: carries out its commands, which begin with {@code >}, and tells below each what
 * happens then, indented. All other lines stay. These are the commands, with examples:
 *
 * <pre>
 *  elect by themselves      from now on, nodes do not wait for a promotion
 *  use no disks             a crash loses all data, and a leader starts once one follower responds
 *  send no cluster IDs      as earlier releases do
 *  start n0 n1 n2           the first is the leader
 *  put a=1 w=2 at n0        also of several keys; with id=x, the client may repeat it
 *  put ttl=100 a=1 at n0    keys after the ttl expire in that many ms
 *  delete a w=2 at n0
 *  read a at n1             a confirmed read at the leader, a local read at a follower
 *  promote n1               also "promote n1 by force"
 *  hand over from n0 to n1
 *  remove n3 at n0          a membership change
 *  deliver                  all messages, and all that are sent in reply
 *  deliver n0 to n1 n2      what is under way now; without "to", from n0 to anyone
 *  delay n0 to n1           what is under way now arrives with "deliver late n0 to n1"
 *  cut n0 from n1 n2        loses all messages between them, until "heal"
 *  tick 100 ms              lets time go by, and the nodes do what is due
 *  run 100 ms               the same in small steps, with all messages delivered and not printed
 *  crash n1, restart n1
 *  set n1 to -5000 ms       how far its wall clock is off
 *  pause n1                 no timer of the node fires, until "resume n1"
 *  wipe n1                  crashes it, and takes its data away
 *  stall the disk of n1     persists nothing, until "repair the disk of n1"
 *  begin a snapshot at n1   on its own disk; "finish the snapshot at n1" writes the entries
 * </pre>
 */
final class Story {

  static final String SCHEME = "story://";

  /** The name of a node that never runs. */
  static final String GONE = "gone";

  private static final long MILLI = 1_000_000;
  private static final long STEP_MILLIS = 20;

  private final LeaderLimits limits =
      new TestLimits()
          .heartbeatNanos(100 * MILLI, 100 * MILLI)
          .linkTimeoutNanos(1_000 * MILLI)
          .make();
  final Network network = new Network(name -> node(name).isRunning(), this::tellMessage);
  private final Map<String, StoryNode> nodes = new LinkedHashMap<>();
  private final List<String> lines = new ArrayList<>();

  /** Whether requests say for which URL they are meant. */
  boolean namesReceivers = true;

  /** The nodes that run an earlier release, which knows no cluster header. */
  Predicate<String> withoutHeaders = name -> false;

  private boolean automatic;
  private boolean durable = true;
  private long nowNanos;
  private LongSupplier ids = new AtomicLong()::incrementAndGet;

  /** Whether messages are left out. */
  private boolean brief;

  /** Starts a cluster that elects its leaders, with this source of random numbers. */
  static Story ofCluster(List<String> names, LongSupplier ids) throws ReflectiveOperationException {
    Story story = new Story();
    story.automatic = true;
    story.ids = ids;
    story.start(names);
    return story;
  }

  static List<String> replay(List<String> script) throws ReflectiveOperationException {
    Story story = new Story();
    for (String line : script) {
      if (!line.startsWith(" ")) {
        story.lines.add(line);
      }
      if (line.startsWith("> ")) {
        story.carryOut(line.substring(2));
      }
    }
    return story.lines;
  }

  private void carryOut(String command) throws ReflectiveOperationException {
    List<String> words = List.of(command.split(" ", -1));
    List<String> rest = words.subList(1, words.size());
    String last = words.get(words.size() - 1);
    switch (words.get(0)) {
      case "elect" -> automatic = true;
      case "use" -> durable = false;
      case "send" -> withoutHeaders = name -> true;
      case "start" -> start(rest);
      case "put", "delete" -> write(rest);
      case "read" -> node(last).read(Key.of(rest.get(0)));
      case "promote" -> node(rest.get(0)).promote(last.equals("force"));
      case "hand" -> node(rest.get(2)).handOver(last);
      case "remove" -> node(last).remove(rest.get(0));
      case "tick" -> tick(Long.parseLong(rest.get(0)));
      case "run" -> run(Long.parseLong(rest.get(0)));
      case "deliver" -> {
        if (rest.isEmpty()) {
          network.deliverAll();
        } else if (rest.get(0).equals("late")) {
          network.deliverLate(between(rest.subList(1, rest.size())));
        } else {
          network.deliver(between(rest));
        }
      }
      case "delay" -> network.delay(between(rest));
      case "cut" -> network.cut(between(rest));
      case "heal" -> network.heal();
      case "crash" -> node(last).crash();
      case "set" -> node(rest.get(0)).wallOffsetMillis = Long.parseLong(rest.get(2));
      case "pause" -> node(last).paused = true;
      case "resume" -> node(last).paused = false;
      case "wipe" -> node(last).wipe();
      case "restart" -> node(last).start();
      case "begin" -> node(last).beginCheckpoint();
      case "finish" -> node(last).finishCheckpoint();
      case "stall" -> node(last).stallDisk(true);
      case "repair" -> node(last).stallDisk(false);
      default -> throw new IllegalArgumentException("no such command: " + command);
    }
  }

  private void start(List<String> names) throws ReflectiveOperationException {
    names.forEach(name -> nodes.put(name, new StoryNode(name, this, limits)));
    for (StoryNode node : nodes.values()) {
      node.start();
    }
    run(500);
  }

  private void write(List<String> words) {
    List<Change> changes = new ArrayList<>();
    int required = 1;
    long ttlMillis = 0;
    WriteRequest.Once once = null;
    for (String word : words.subList(0, words.size() - 2)) {
      int equals = word.indexOf('=');
      String name = equals < 0 ? word : word.substring(0, equals);
      String value = word.substring(equals + 1);
      switch (name) {
        case "w" -> required = Integer.parseInt(value);
        case "ttl" -> ttlMillis = Long.parseLong(value);
        case "id" -> once = new WriteRequest.Once(value, new Receipt.Payload(0, 0));
        default -> {
          byte[] bytes = equals < 0 ? null : value.getBytes(StandardCharsets.UTF_8);
          changes.add(new Change(Key.of(name), bytes, Condition.NONE, ttlMillis));
        }
      }
    }
    StoryNode node = node(words.get(words.size() - 1));
    long deadlineNanos = nowNanos + limits.linkTimeoutNanos();
    node.put(new WriteRequest(changes, once, required, deadlineNanos, node));
  }

  /** From the first node to one of those behind the second word; to anyone if there is none. */
  private static BiPredicate<String, String> between(List<String> words) {
    List<String> others = words.subList(Math.min(2, words.size()), words.size());
    return (from, to) -> from.equals(words.get(0)) && (others.isEmpty() || others.contains(to));
  }

  void tick(long millis) {
    nowNanos += millis * MILLI;
    nodes.values().forEach(StoryNode::tick);
  }

  void run(long millis) {
    brief = true;
    for (long gone = 0; gone < millis; gone += STEP_MILLIS) {
      tick(STEP_MILLIS);
      network.deliverAll();
    }
    brief = false;
  }

  private void tellMessage(String what) {
    if (!brief) {
      tell(what);
    }
  }

  void tell(String what) {
    lines.add("  " + what);
  }

  StoryNode node(String name) {
    if (name.equals(GONE)) {
      return new StoryNode(name, this, limits);
    }
    return Objects.requireNonNull(nodes.get(name), () -> "no node " + name);
  }

  /** The cluster as one of its nodes knows it. */
  Membership members(String self) {
    List<String> urls = nodes.keySet().stream().map(name -> SCHEME + name).toList();
    return new Membership(urls, urls.indexOf(SCHEME + self), 1, 0, 0);
  }

  boolean isAutomatic() {
    return automatic;
  }

  boolean isDurable() {
    return durable;
  }

  long nowNanos() {
    return nowNanos;
  }

  long nextId() {
    return ids.getAsLong();
  }
}
