package io.quorate.core.story;

import io.quorate.core.TestRequests;
import io.quorate.core.data.Key;
import io.quorate.core.data.Membership;
import io.quorate.core.data.QuorumChange;
import io.quorate.core.data.Receipt;
import io.quorate.core.data.ZoneSettings;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Operation;
import io.quorate.core.kv.WriteRequest;
import io.quorate.core.state.AvailabilitySettings;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.TestLimits;
import io.quorate.core.store.EntityTags;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Replays a story: runs its commands, which begin with {@code >}, and prints the resulting events
 * below each, indented. All other lines are copied. These are the commands, with examples:
 *
 * <pre>
 * enable elections                  from now on, nodes do not wait for a promotion
 * use no disks                      a crash loses all data; the start quorum is one follower
 * choose automatic quorums          a lowered minimum rises after 3 s; read leases are short
 * label n0=a n1=a n2=b              the zones of these nodes from their next start on
 * start n0 n1 n2                    the first is the leader
 * put a=1 w=2 at n0                 accepts several keys; id=x adds an idempotency key
 * put ttl=100 a=1 at n0             keys after the ttl expire in that many ms
 * put lease=s a=1 at n0             keys after the lease belong to it
 * put if=absent a=1 at n0           keys after the condition must not exist
 * put a=1 timeout=60000 at n0       waits that many ms for its response, instead of 1000
 * delete a w=2 at n0
 * read a at n1                      a confirmed read at the leader, a local read at a follower
 * promote n1                        also "promote n1 by force"
 * transfer leadership from n0 to n1
 * provision n3                      starts an empty node that is not a member yet
 * add n3 at n0                      a membership change; also "remove n3 at n0"
 * replace n2 with n3 at n0
 * members at n0                     prints the configuration that the node has stored
 * minimum 2 at n0                   changes the minimum write quorum; also "minimum auto at n0"
 * default 2 at n0                   changes a fixed default write quorum
 * put a=1 zones=2 at n0             also waits for two zones
 * require 2 zones at n0             changes the default, which "put" does not use
 * prefer b at n0                    changes the leader's preferred zone
 * zones at n0                       prints the leader's zones
 * quorums at n0                     prints the leader's quorums, and how many nodes may fail
 * deliver                           all messages, including those that they trigger
 * deliver n0 to n1 n2               the messages in flight; without "to", all from n0
 * delay n0 to n1                    holds back messages in flight until "deliver late n0 to n1"
 * cut n0 from n1 n2                 drops all messages between them, until "heal"
 * tick 100 ms                       advances time and fires the nodes' timers
 * run 100 ms                        ticks in small steps, and delivers all messages silently
 * crash n1, restart n1
 * set n1 to -5000 ms                sets the offset of the node's wall clock
 * pause n1                          no timer of the node fires, until "resume n1"
 * wipe n1                           crashes the node and erases its data
 * stall the disk of n1              persists nothing, until "repair the disk of n1"
 * slow the disk of n1 to 900 ms     each fsync takes that long; until repaired
 * exhaust the log of n1             no capacity, though the disk is not full; until repaired
 * fill the disk of n1               no capacity; until repaired
 * nearly fill the disk of n1        refuses space, but the log has capacity; until repaired
 * lose the files of n1              deletes them under the running node
 * begin a snapshot at n1            on disk; "finish the snapshot at n1" writes the entries
 * </pre>
 */
final class Story {

  static final String SCHEME = "story://";

  /** The name of a node that never runs. */
  static final String GONE = "gone";

  private static final long MILLI = 1_000_000;
  private static final long STEP_MILLIS = 20;

  private final LeaderLimits limits;
  final Network network = new Network(name -> node(name).isRunning(), this::printMessage);
  private final Map<String, StoryNode> nodes = new LinkedHashMap<>();
  private final List<String> initialNodes = new ArrayList<>();
  private final List<String> lines = new ArrayList<>();

  /** Whether requests name the URL of their receiver. */
  boolean namesReceivers = true;

  /** The nodes whose heartbeats arrive, but not their appends. */
  Predicate<String> hasNarrowLinks = name -> false;

  final Map<String, String> zones = new HashMap<>();

  AvailabilitySettings availability = AvailabilitySettings.FIXED;

  private boolean automatic;
  private boolean durable = true;
  private long nowNanos;
  private LongSupplier ids = new AtomicLong()::incrementAndGet;

  /** Whether messages are omitted from the output. */
  private boolean quiet;

  Story() {
    this(
        new TestLimits()
            .heartbeatNanos(100 * MILLI, 100 * MILLI)
            .linkTimeoutNanos(1_000 * MILLI)
            .make());
  }

  Story(LeaderLimits limits) {
    this.limits = limits;
  }

  /** Starts a cluster that elects its leaders, with this source of random numbers. */
  static Story ofCluster(List<String> names, LongSupplier ids) throws ReflectiveOperationException {
    Story story = new Story();
    story.startCluster(names, ids);
    return story;
  }

  void startCluster(List<String> names, LongSupplier random) throws ReflectiveOperationException {
    automatic = true;
    ids = random;
    start(names);
  }

  static List<String> replay(List<String> script) throws ReflectiveOperationException {
    Story story = new Story();
    for (String line : script) {
      if (!line.startsWith(" ")) {
        story.lines.add(line);
      }
      if (line.startsWith("> ")) {
        story.execute(line.substring(2));
      }
    }
    return story.lines;
  }

  void execute(String command) throws ReflectiveOperationException {
    List<String> arguments = List.of(command.split(" ", -1));
    List<String> rest = arguments.subList(1, arguments.size());
    String last = arguments.get(arguments.size() - 1);
    switch (arguments.get(0)) {
      case "enable" -> automatic = true;
      case "use" -> durable = false;
      case "choose" ->
          availability = new AvailabilitySettings(true, true, 3_000 * MILLI, 250 * MILLI);
      case "start" -> start(rest);
      case "put", "delete" -> write(rest);
      case "read" -> node(last).read(Key.of(rest.get(0)));
      case "promote" -> node(rest.get(0)).promote(last.equals("force"));
      case "transfer" -> node(rest.get(2)).transferLeadership(last);
      case "provision" -> provision(last);
      case "add" -> node(last).changeMembers(rest.get(0), null);
      case "remove" -> node(last).changeMembers(null, rest.get(0));
      case "replace" -> node(last).changeMembers(rest.get(2), rest.get(0));
      case "members" -> node(last).printMembers();
      case "minimum" ->
          node(last)
              .changeMinimum(
                  rest.get(0).equals("auto")
                      ? QuorumChange.AUTOMATIC
                      : Integer.parseInt(rest.get(0)));
      case "default" -> node(last).changeDefault(Integer.parseInt(rest.get(0)));
      case "label" ->
          rest.stream()
              .map(pair -> pair.split("=", 2))
              .forEach(pair -> zones.put(pair[0], pair[1]));
      case "require" -> node(last).changeZones(new ZoneSettings(Integer.parseInt(rest.get(0)), ""));
      case "prefer" -> node(last).changeZones(new ZoneSettings(1, rest.get(0)));
      case "zones" -> node(last).printZones();
      case "quorums" -> node(last).printQuorums();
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
      case "pause" -> node(last).pause();
      case "resume" -> node(last).resume();
      case "wipe" -> node(last).wipe();
      case "restart" -> node(last).start();
      case "begin" -> node(last).beginCheckpoint();
      case "finish" -> node(last).finishCheckpoint();
      case "lose" -> node(last).deleteFiles();
      case "stall" -> node(last).stallDisk(true);
      case "slow" -> node(rest.get(3)).slowDisk(Long.parseLong(rest.get(5)) * MILLI);
      case "exhaust" -> node(last).exhaustLog();
      case "fill" -> node(last).fillDisk();
      case "nearly" -> node(last).nearlyFillDisk();
      case "repair" -> node(last).stallDisk(false);
      default -> throw new IllegalArgumentException("no such command: " + command);
    }
  }

  private void start(List<String> names) throws ReflectiveOperationException {
    initialNodes.addAll(names);
    names.forEach(name -> nodes.put(name, new StoryNode(name, this, limits)));
    for (StoryNode node : nodes.values()) {
      node.start();
    }
    run(500);
  }

  private void provision(String name) throws ReflectiveOperationException {
    nodes.put(name, new StoryNode(name, this, limits));
    node(name).start();
  }

  private void write(List<String> arguments) {
    List<Change> changes = new ArrayList<>();
    int required = 1;
    int requiredZones = 1;
    long ttlMillis = 0;
    long timeoutNanos = limits.linkTimeoutNanos();
    Key lease = null;
    Condition condition = Condition.NONE;
    WriteRequest.Idempotency once = null;
    for (String argument : arguments.subList(0, arguments.size() - 2)) {
      int equals = argument.indexOf('=');
      String name = equals < 0 ? argument : argument.substring(0, equals);
      String value = argument.substring(equals + 1);
      switch (name) {
        case "w" -> required = Integer.parseInt(value);
        case "zones" -> requiredZones = Integer.parseInt(value);
        case "if" -> condition = new Condition(null, EntityTags.ANY);
        case "timeout" -> timeoutNanos = Long.parseLong(value) * MILLI;
        case "ttl" -> ttlMillis = Long.parseLong(value);
        case "lease" -> lease = Key.of(value);
        case "id" -> once = TestRequests.idempotency(value, new Receipt.Fingerprint(0, 0));
        default -> {
          byte[] bytes = equals < 0 ? null : value.getBytes(StandardCharsets.UTF_8);
          changes.add(
              new Change(
                  Key.of(name), bytes, condition, ttlMillis, lease, Operation.Basic.WRITE, 0));
        }
      }
    }
    StoryNode node = node(arguments.get(arguments.size() - 1));
    long deadlineNanos = nowNanos + timeoutNanos;
    node.put(
        new WriteRequest(
            changes, once, required, required == 0, deadlineNanos, node, requiredZones, null));
  }

  /** Parses "n0 to n1 n2" into a filter of senders and receivers. No receivers means all. */
  private static BiPredicate<String, String> between(List<String> arguments) {
    List<String> others = arguments.subList(Math.min(2, arguments.size()), arguments.size());
    return (from, to) -> from.equals(arguments.get(0)) && (others.isEmpty() || others.contains(to));
  }

  void tick(long millis) {
    nowNanos += millis * MILLI;
    nodes.values().forEach(StoryNode::tick);
  }

  void run(long millis) {
    quiet = true;
    for (long elapsed = 0; elapsed < millis; elapsed += STEP_MILLIS) {
      tick(STEP_MILLIS);
      network.deliverAll();
    }
    quiet = false;
  }

  private void printMessage(String line) {
    if (!quiet) {
      print(line);
    }
  }

  void print(String line) {
    lines.add("  " + line);
  }

  StoryNode node(String name) {
    if (name.equals(GONE)) {
      return new StoryNode(name, this, limits);
    }
    return Objects.requireNonNull(nodes.get(name), () -> "no node " + name);
  }

  /** The initial membership, as this node sees it. */
  Membership initialMembers(String self) {
    List<String> urls = initialNodes.stream().map(name -> SCHEME + name).toList();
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
